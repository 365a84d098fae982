using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.People;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Judges;

/// <summary>After the accidents, does what 'status' says, and requires that all comes to an end.</summary>
/// <remarks>
/// An object may stay a concern only for a fault of its spec. To tell, it is deleted and applied again: if the copy works, the original
/// was red without a cause.
/// </remarks>
internal sealed class Recovery(World world, Person person, Truth truth, Fulfilment fulfilment)
{
    private const int Rounds = 12;

    private static readonly TimeSpan LongestWork = TimeSpan.FromMinutes(70);
    private static readonly string[] Kinds = ["EtcdBackup", "NodeUpgrade", "CertRotation", "AdmissionRule", "NodePool"];
    private static readonly string[] Limits = ["drain", "rebootTimeout", "cniPlugins"];

    private readonly Remedies _remedies = new(world, person);

    /// <summary>Of all that 'status' has had. Without a concern, no remedy was tried.</summary>
    private readonly HashSet<string?> _kindsOfConcerns = [];

    public async Task Follow()
    {
        Process.Current.After(2 * LongestWork, () => world.Check(Rule.RecoveryEnds, "a remedy or a command hangs"));
        var left = await Mend();
        if (left.Length == 0)
        {
            world.Check(Rule.SpecsAreFulfilled, fulfilment.FirstLack());
            // A service that was just set up needs a moment to start.
            await Process.Current.Sleep(10);
            CheckNothingIsBroken();
            await CheckKit();
        }

        if (_kindsOfConcerns.Count > 0)
        {
            var stuck = left.FirstOrDefault(concern => !Kinds.Contains(concern.Text("kind")));
            world.Check(Rule.RemediesWork, stuck is null ? null : $"{stuck.Text("reason")} stays: {StatusJudge.Line(stuck)}");
        }

        if (_kindsOfConcerns.Overlaps(Kinds))
        {
            await CheckCauses(left);
        }

        world.Tally.Checked(Rule.RecoveryEnds);
    }

    /// <returns>The concerns that no remedy has ended.</returns>
    private async Task<JsonNode[]> Mend()
    {
        for (var round = 0; round < Rounds; round++)
        {
            await _remedies.FinishOwnWork();
            await AwaitRest();
            var concerns = await Concerns();
            if (concerns.Length == 0 && !IsAtWork())
            {
                if (fulfilment.FirstLack() is null)
                {
                    return [];
                }

                await _remedies.LiftRestraints();
            }

            foreach (var concern in concerns.Where(concern => concern.Text("cause") is null))
            {
                await _remedies.Follow(concern, round);
            }

            if (round % 3 == 2)
            {
                // Schedules and pauses between tries may be hours long.
                world.Journal.Tell("story", "a day passes");
                world.Scheduler.Jump(TimeSpan.FromDays(1));
            }

            await Process.Current.Sleep(45);
        }

        await AwaitRest();
        return await Concerns();
    }

    private bool IsAtWork() => person.Typing.Count > 0 || Working().Any();

    /// <summary>The machines with a task that has not ended.</summary>
    private IEnumerable<string> Working() => (world.Cluster?.All(Collections.Tasks) ?? [])
        .Where(task => task.Value.Text("status.state") is not ("Succeeded" or "Failed"))
        .Select(task => task.Name);

    /// <summary>Waits until no command and no task has run for a minute.</summary>
    private async Task AwaitRest()
    {
        var (begun, busyAt) = (world.Scheduler.Now, world.Scheduler.Now);
        while (world.Scheduler.Now - busyAt < TimeSpan.FromMinutes(1))
        {
            await Process.Current.Sleep(2);
            var held = world.Cluster?.All(Collections.Hosts).Where(IsHeld).Select(host => host.Name) ?? [];
            // The task of a lost machine waits for the remedy that 'status' names.
            var lost = world.Computers.Where(computer => computer.IsBlank).Select(computer => computer.Name);
            busyAt = person.Typing.Count > 0 || Working().Except(held).Except(lost).Any() ? world.Scheduler.Now : busyAt;
            if (world.Scheduler.Now - begun > LongestWork)
            {
                var tasks = world.Cluster?.All(Collections.Tasks)
                    .Select(task => $"{task.Name} {task.Value["spec"]!.ToJsonString()}") ?? [];
                world.Check(Rule.WorkEnds, string.Join("; ", person.Typing.Select(command => command.Line).Concat(tasks)));
            }
        }

        world.Tally.Checked(Rule.WorkEnds);

        static bool IsHeld(Embedded.Store.StoredObject host) =>
            host.Value.Is("spec.paused") || Truth.AwaitsResume(host);
    }

    private async Task<JsonNode[]> Concerns()
    {
        var answer = await person.Ask("daytwo status --ssh -o json");
        var report = answer.Report();
        world.Journal.Tell("status --spec", StatusJudge.Summary(answer, report));
        JsonNode withoutReport = new JsonObject { ["kind"] = "Cluster", ["reason"] = "NoReport", ["problem"] = answer.Error };
        JsonNode[] concerns = report is null ? [withoutReport] : [.. report.Items("concerns")];
        _kindsOfConcerns.UnionWith(concerns.Select(concern => concern.Text("kind")));
        return concerns;
    }

    private void CheckNothingIsBroken()
    {
        var left = truth.Faults.Where(fault => fault.Key.MustShow && world.Scheduler.Now - fault.Value > TimeSpan.FromMinutes(3));
        world.Check(Rule.WellAtTheEndIsTrue, left.Select(fault => $"{fault.Key}").FirstOrDefault());
    }

    /// <summary>A problem with the copies of machines must end with its cause, also where no kit relies on them.</summary>
    private async Task CheckKit()
    {
        if (Problem() is not null)
        {
            await Process.Current.Sleep(TimeSpan.FromMinutes(2));
        }

        world.Check(Rule.CopiesRecover, Problem());

        string? Problem()
        {
            var backup = world.Cluster?.Find(Collections.Backups, null, Installation.Backup)?.Value;
            return backup.At("spec.schedule") is null || backup.Is("spec.suspend") ? null : backup.Text("status.machines.problem");
        }
    }

    private async Task CheckCauses(JsonNode[] concerns)
    {
        var left = concerns.Length == 0 ? [] : await ConcernsOfCopies(concerns);
        var failures = left.Where(IsFailure).ToArray();
        foreach (var failure in failures)
        {
            world.Check(
                Rule.FailureHasCause,
                isBroken: true,
                StatusJudge.Line(failure),
                new("its spec sets limits that no work may meet", Limits.Any(field => ObjectOf(failure).At("spec." + field) is not null)),
                new("a person has drained CoreDNS", IsDnsDrained(failure)));
        }

        if (failures.Length == 0)
        {
            world.Tally.Checked(Rule.FailureHasCause);
        }

        var cured = concerns.ExceptBy(left.Select(concern => concern.Text("kind")), concern => concern.Text("kind"));
        world.Check(Rule.RedHasCause, cured.Select(stale => $"a new one works. {StatusJudge.Line(stale)}").FirstOrDefault());
    }

    private async Task<JsonNode[]> ConcernsOfCopies(JsonNode[] concerns)
    {
        foreach (var concern in concerns)
        {
            await _remedies.ApplyAgain(concern.Text("kind")!, concern.Text("name")!);
        }

        // A new object has five minutes before 'status' counts it as stuck.
        await Process.Current.Sleep(TimeSpan.FromMinutes(5));
        await AwaitRest();
        return await Concerns();
    }

    /// <summary>Whether work was tried and has failed, which is no refusal.</summary>
    private bool IsFailure(JsonNode concern) => concern.Text("reason") is "DrillFailed" or "CertificateRejected"
        || ObjectOf(concern).Condition("Ready").Text("reason") == "MachineFailed"
        || ObjectOf(concern).At("status.run.obstacle") is not null;

    private JsonNode? ObjectOf(JsonNode concern) =>
        world.Cluster?.Find(Collections.Of(concern.Text("kind")!), null, concern.Text("name")!)?.Value;

    /// <summary>A person who drains all workers leaves CoreDNS no node, so the test of the pod network rightly fails.</summary>
    private bool IsDnsDrained(JsonNode concern) =>
        concern.Text("problem")?.Contains("does not reach its name server", StringComparison.Ordinal) == true
        && world.CordonedByPeople.Count > 0
        && !world.Computers.Any(computer => computer.Pods.Any(pod => pod.App == "kube-dns"));
}
