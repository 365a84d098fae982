using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator;
using Daytwo.Status;

namespace Daytwo.Unit.Tests.Cli.Status;

/// <summary>"Well" needs evidence. The judge knows how each machine was drawn, and nothing of the assessment.</summary>
public sealed class WellTests
{
    private static readonly DateTimeOffset Now = new(2027, 1, 3, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public void Cluster_is_well_exactly_when_every_machine_shows_that_it_works()
    {
        var (random, well) = (new Random(81), 0);
        for (var round = 0; round < 3000; round++)
        {
            Drawn[] machines = [.. Enumerable.Range(0, random.Next(1, 4)).Select(number => Drawn.From(random, $"w{number}"))];
            var seen = new ClusterObjects
            {
                EtcdBackups = Listed<EtcdBackup>.Nothing with { IsRead = false },
                Hosts = new([.. machines.Where(machine => machine.HasHost).Select(machine => machine.Host)]),
                Nodes = new([.. machines.Where(machine => machine.NodeIsReady is not null).Select(machine => machine.Node)]),
                Heartbeats = new([.. machines.Where(machine => machine.BeatAge is not null).Select(machine => machine.Beat)]),
                Expected = new([.. machines.Select(machine => machine.Name)], Now.AddDays(-1)),
            };

            var report = StatusReport.Of(seen, Now);

            var story = string.Join<object>('\n', [.. machines, .. report.Concerns]);
            Assert.True(report.Good == machines.All(machine => machine.Works), story);
            Assert.True(!report.Good || report.Hosts.All(host => $"{host.State}" == "Working"), story);
            well += report.Good ? 1 : 0;
        }

        Assert.InRange(well, 300, 2700);
    }

    [Theory]
    [InlineData("EtcdBackup", true), InlineData("EtcdBackup,NodeUpgrade", false)]
    public void Machines_are_expected_only_where_agents_are_installed(string kinds, bool isWell)
    {
        var pod = new OperatorPod([new OperatorContainer([$"--kinds={kinds}"])]);
        var seen = new ClusterObjects
        {
            EtcdBackups = Listed<EtcdBackup>.Nothing with { IsRead = false },
            Deployments = new([new OperatorDeployment { Spec = new OperatorSpec(2, new OperatorTemplate(pod)) }]),
            Expected = new(["w0"], Now.AddDays(-1)),
        };

        Assert.Equal(isWell, StatusReport.Of(seen, Now).Good);
    }

    /// <param name="BeatAge">In seconds; null for an agent of an earlier release, which has no checkup either.</param>
    private sealed record Drawn(string Name, bool HasHost, int? ReportAge, int? BeatAge, string Ready, bool HasFault, bool? NodeIsReady)
    {
        public bool Works => HasHost && ReportAge < 180 && NodeIsReady == true
            && (BeatAge is null ? Ready == "True" : BeatAge < 40 && !HasFault && Ready != "False");

        public Host Host => new()
        {
            Metadata = Meta,
            Status = new HostStatus
            {
                Role = HostRole.Worker,
                ReportedAt = ReportAge is { } age ? Now.AddSeconds(-age) : null,
                Conditions = [new Condition { Type = "Ready", Status = Ready }],
                Health = BeatAge is null ? null : new() { Faults = HasFault ? [new() { Program = "kubelet", Reason = "Stopped" }] : null },
            },
        };

        public Node Node => new() { Metadata = Meta, Status = new NodeStatus { Ready = NodeIsReady == true } };

        public Lease Beat => new() { Metadata = Meta, Spec = new LeaseSpec { RenewTime = Now.AddSeconds(-BeatAge!.Value) } };

        private ObjectMeta Meta => new() { Name = Name, CreationTimestamp = Now.AddDays(-1) };

        public static Drawn From(Random random, string name)
        {
            return new Drawn(
                name,
                Mostly(true, false),
                Mostly<int?>(50, null, 200),
                Mostly<int?>(random.Next(2) == 0 ? 5 : null, 100, 1000),
                Mostly("True", "False", "Unknown"),
                Mostly(false, true),
                Mostly<bool?>(true, false, null));

            T Mostly<T>(T usual, params T[] others) => random.Next(10) > 0 ? usual : others[random.Next(others.Length)];
        }

        public override string ToString() => $"{(Name, HasHost, ReportAge, BeatAge, Ready, HasFault, NodeIsReady)}";
    }
}
