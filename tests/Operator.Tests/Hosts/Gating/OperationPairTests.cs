using Daytwo.Operator.Hosts.Gating;
using Daytwo.Operator.Tests.Hosts.Gating.Model;
using Xunit.Sdk;

namespace Daytwo.Operator.Tests.Hosts.Gating;

/// <summary>
/// Every long operation meets every other one, in both orders, while steps fail, machines lose power and the operator restarts. The
/// cluster itself refuses two members of etcd that are away, a key that is used before it is trusted, and operations that must not overlap.
/// </summary>
public sealed class OperationPairTests
{
    /// <summary>A defragmentation that fails is tried again after an hour.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromHours(8);

    public static TheoryData<string> Jobs => [.. Enum.GetNames<Job>()];

    [Theory]
    [MemberData(nameof(Jobs))]
    public void Operation_and_any_other_one_both_end_safely(string first) =>
        RunAll(Enum.Parse<Job>(first), firstRound: 0, rounds: 3);

    /// <summary>DAYTWO_SEEDS asks for another number of seeds.</summary>
    [Theory]
    [MemberData(nameof(Jobs))]
    [Trait("tier", "long")]
    public void Operation_and_any_other_one_both_end_safely_with_many_seeds(string first)
    {
        var count = int.TryParse(Environment.GetEnvironmentVariable("DAYTWO_SEEDS"), out var seeds) ? seeds : 100;
        RunAll(Enum.Parse<Job>(first), firstRound: 3, count);
    }

    [Fact]
    public void Seed_repeats_its_run() => Assert.Equal(
        Run(new SimulatedCluster(7), Job.Upgrade, Job.EncryptionKey), Run(new SimulatedCluster(7), Job.Upgrade, Job.EncryptionKey));

    [Fact]
    public void Without_the_table_operations_overlap()
    {
        var open = new OverlapTable(Enum.GetValues<OperationKind>().ToDictionary(kind => kind, _ => Array.Empty<OperationKind>()));

        AssertSomeRunFails("overlaps", seed => Run(new SimulatedCluster(seed) { Table = open }, Job.Upgrade, Job.Authority));
    }

    [Fact]
    public void Without_the_health_of_machines_two_members_are_away() => AssertSomeRunFails(
        "two members of etcd are away", seed => Run(new SimulatedCluster(seed) { HidesFaults = true }, Job.Defragmentation, Job.Upgrade));

    private static void AssertSomeRunFails(string message, Action<int> run) => Assert.Contains(
        Enumerable.Range(0, 200), seed => Record.Exception(() => run(seed))?.Message.Contains(message, StringComparison.Ordinal) == true);

    private static void RunAll(Job first, int firstRound, int rounds)
    {
        foreach (var second in Enum.GetValues<Job>().Where(second => second != first))
        {
            // The plan for a CA reads real certificates, which takes ten times as long as all the rest.
            var count = first == Job.Authority || second == Job.Authority ? (rounds + 4) / 5 : rounds;
            foreach (var round in Enumerable.Range(firstRound, count))
            {
                var seed = (round * 10_000) + ((int)first * 100) + (int)second;
                var cluster = new SimulatedCluster(seed);
                if (Record.Exception(() => Run(cluster, first, second)) is { } failure)
                {
                    var story = string.Join('\n', cluster.Story.TakeLast(40));
                    throw new XunitException($"{first}, then {second}, with seed {seed}: {failure.Message}\n{story}", failure);
                }
            }
        }
    }

    /// <returns>What happened.</returns>
    private static List<string> Run(SimulatedCluster cluster, Job first, Job second)
    {
        var person = new Administrator(cluster);
        var delay = cluster.Random.Next(4) == 0 ? TimeSpan.Zero : cluster.Some(0, cluster.Any([120, 900]));
        List<IEnumerator<Func<bool>>> jobs = [person.Do(first, TimeSpan.Zero).GetEnumerator(), person.Do(second, delay).GetEnumerator()];
        jobs.ForEach(job => job.MoveNext());
        while (jobs.Count > 0 || Leftovers(cluster).Any())
        {
            if (cluster.Now > SimulatedCluster.Start + Limit)
            {
                Assert.Fail($"it does not end: {string.Join("; ", Leftovers(cluster))}");
            }

            jobs.RemoveAll(job => job.Current() && !job.MoveNext());
            cluster.Tick();
        }

        return cluster.Story;
    }

    private static IEnumerable<string> Leftovers(SimulatedCluster cluster) =>
    [
        .. cluster.Api.UnderWay(cluster.Now).Select(operation => $"{operation.Name}: {operation.Detail}"),
        .. cluster.Api.Tasks.Keys.Select(machine => $"{machine} has a task"),
        .. cluster.Api.Cordoned.Select(node => $"{node} is cordoned"),
        .. cluster.Api.LeaseHolder is { } holder ? [$"{holder} has the Lease"] : Array.Empty<string>(),
    ];
}
