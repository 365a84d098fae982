using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.People;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Judges;

/// <summary>Asks 'daytwo status' again and again, and compares its answer with the truth.</summary>
internal sealed class StatusJudge(World world, Person person, Truth truth, Deadlines deadlines)
{
    private static readonly TimeSpan ToForgive = TimeSpan.FromMinutes(3);

    /// <summary>What the manual gives the machines of a new installation for their first report.</summary>
    private static readonly TimeSpan ToInstall = TimeSpan.FromMinutes(3);

    private readonly FailedUpgrades _failures = new(world);
    private string _said = "";

    /// <summary>The concerns of 'status -o json' as lines. An answer without a report is one line.</summary>
    public static string Summary(Answer answer, JsonNode? report) => report is null
        ? answer.Error.Split('\n')[0]
        : string.Join('\n', report.Items("concerns").Select(Line).DefaultIfEmpty("All is well."));

    public static string Line(JsonNode concern) =>
        $"{concern.Text("kind")} {concern.Text("name")}: {concern.Text("problem")} ({concern.Text("cause") ?? concern.Text("command")})";

    public async Task Watch()
    {
        while (true)
        {
            var asked = world.Scheduler.Now;
            var answer = await person.Ask("daytwo status -o json");
            var report = answer.Report();
            Tell(answer, report);
            truth.Refresh();
            CheckWell(asked, saysWell: answer.Code == 0);
            if (answer.Code != 0 && report is not null)
            {
                CheckNamed(asked, [.. report.Items("concerns")]);
            }

            foreach (var concern in report.Items("concerns"))
            {
                CheckBlame(concern);
                CheckCause(concern);
                CheckBegin(concern);
                CheckIsNotOfOldTask(concern);
            }

            await Process.Current.Sleep(30);
        }
    }

    private void Tell(Answer answer, JsonNode? report)
    {
        var subjects = $"{answer.Code} {string.Join(' ', report.Items("concerns").Select(one => one.Text("name") + one.Text("reason")))}";
        if (subjects != _said)
        {
            _said = subjects;
            world.Journal.Tell("status", Summary(answer, report));
        }
    }

    private void CheckWell(TimeSpan asked, bool saysWell)
    {
        foreach (var (machine, isOnTrial) in _failures.Waiting(asked))
        {
            world.Check(
                Rule.FailedUpgradeShows,
                saysWell,
                $"'status' says that all is well, but {machine} has failed its upgrade",
                new Excuse("its NodeUpgrade asks for a trial", isOnTrial));
        }

        foreach (var overdue in deadlines.At(asked))
        {
            world.Check(Rule.WellIsTrue, saysWell, $"'status' says that all is well, {overdue}", overdue.Excuses);
        }
    }

    /// <summary>One concern must not hide another.</summary>
    private void CheckNamed(TimeSpan asked, JsonNode[] concerns)
    {
        foreach (var overdue in deadlines.At(asked))
        {
            var offence = $"no concern tells of it, {overdue}\n{string.Join('\n', concerns.Select(Line))}";
            if (overdue.Fault.Machine is { Name: var name })
            {
                var isBeingReplaced =
                    person.Typing.Any(command => command.Line.Contains($"cluster replace {name}", StringComparison.Ordinal));
                var host = world.Cluster?.Find(Collections.Hosts, null, name)?.Value;
                var isNew = AgeOf(host) < Deadlines.ToNotice || IsInstallationNew();
                // A machine that is away shows in its Node, too.
                var awaitsReport = isBeingReplaced || (isNew && overdue.Fault.What != Truth.Away);
                world.Check(
                    Rule.FaultsAreNamed,
                    !concerns.Any(concern => Names(concern, name)),
                    offence,
                    [
                        .. overdue.Excuses, deadlines.AgentWasHindered(overdue.Fault.Machine, Deadlines.ToNotice),
                        deadlines.DateHasJumped,
                        new("its new Host has time for a first report", awaitsReport),
                        new("it has no Host", host is null),
                    ]);
            }
            else if (overdue.Fault.What == Truth.NoOperator)
            {
                world.Check(
                    Rule.FaultsAreNamed,
                    concerns.All(concern => concern.Text("kind") != "Operator"),
                    offence,
                    [.. overdue.Excuses, new("a person has uninstalled the operator", person.HasUninstalled)]);
            }
        }

        // A concern of the cluster or of an operation names its machines in its text.
        static bool Names(JsonNode concern, string machine) => concern.Text("kind") is "Host" or "Node" or "NodeClaim"
            ? concern.Text("name") == machine
            : concern.Text("problem")!.Split([' ', ',', ':', '.', ';', '/', '(', ')', '\'']).Contains(machine);
    }

    /// <summary>So it is after a restore to a snapshot without Hosts, too.</summary>
    private bool IsInstallationNew() => world.Cluster?.All(Collections.Hosts).All(host => AgeOf(host.Value) < ToInstall) == true;

    private TimeSpan? AgeOf(JsonNode? host) => world.Scheduler.Date - host.Time("metadata.creationTimestamp");

    private void CheckBlame(JsonNode concern)
    {
        // These are about what people or Daytwo have done, and the recovery sees that they end.
        var isAboutHealth = concern.Text("reason") is not
            (null or "Cordoned" or "Fenced" or "VersionSkew" or "Expiring" or "Restored" or "RestoreUnfinished" or "RotationUnfinished");
        if (concern.Text("kind") is not ("Host" or "Node") || !isAboutHealth
            || world.Computers.LastOrDefault(one => one.Name == concern.Text("name")) is not { Service: Service.Member } machine)
        {
            return;
        }

        var isBeingRebuilt = concern.Text("reason") == "RebuildUnfinished" && machine.Disk.Has("/var/lib/daytwo/rebuild.json");
        if (isBeingRebuilt || truth.FreeOf(fault => fault.Machine == machine) <= ToForgive)
        {
            world.Tally.Checked(Rule.BlameIsTrue);
            return;
        }

        world.Check(
            Rule.BlameIsTrue,
            isBroken: true,
            Line(concern),
            deadlines.DateHasJumped,
            deadlines.AgentWasHindered(machine, ToForgive),
            new("its machine has a task", truth.HadTask(machine, world.Scheduler.Now - ToForgive)),
            new("it passes on the fault of a controller", machine.Role != Role.Worker && truth.FreeOf(IsOfController) <= ToForgive));

        static bool IsOfController(Fault fault) => fault.Machine?.Role == Role.Controller;
    }

    /// <summary>A task that a restore has brought back is refused. It was never tried, so nothing has failed.</summary>
    private void CheckIsNotOfOldTask(JsonNode concern)
    {
        var isOfOldTask = concern.Text("problem")?.Contains("was restored from a backup since", StringComparison.Ordinal) == true;
        if (isOfOldTask || truth.RestoredAt > TimeSpan.Zero)
        {
            world.Check(Rule.RestoredTaskIsNoFailure, isOfOldTask, Line(concern));
        }
    }

    /// <summary>A fault cannot have begun in the future, nor long before anything was broken.</summary>
    private void CheckBegin(JsonNode concern)
    {
        if (concern.Time("since") is not { } since)
        {
            return;
        }

        var machine = concern.Text("kind") is "Host" or "Node" ? concern.Text("name") : null;
        var earliest = machine is null ? since : Scheduler.Start + truth.FirstFaultAt - Deadlines.ToNotice;
        var error = since > world.Scheduler.Date ? since - world.Scheduler.Date : earliest - since;
        var isOfWrongClock = world.Computers.Any(one => MayHaveWrittenDate(one) && one.WorstClockError >= error);
        // Restored data has the last report that its snapshot had.
        var isFromSnapshot = truth.RestoredAt > TimeSpan.Zero && concern.Text("reason") == "Silent";
        world.Check(
            Rule.SinceIsTrue,
            error > TimeSpan.Zero,
            $"since {since.Stamp()}: {Line(concern)}",
            new("a clock was off by as much", error > TimeSpan.Zero && isOfWrongClock),
            new("its last report is that of the restored snapshot", isFromSnapshot));

        // The operator may have run on any node, and the controller manager marks Nodes.
        bool MayHaveWrittenDate(Computer one) =>
            one.Name == machine || one.IsNode || (one.Role == Role.Controller && concern.Text("kind") == "Node");
    }

    /// <summary>A backup needs the store, etcd and the operator. A worker can stop it only by taking the operator with it.</summary>
    private void CheckCause(JsonNode concern)
    {
        if (concern.Text("kind") == "EtcdBackup" && !world.Store.Works)
        {
            var blamesWorker = world.Computers.Any(one => one.Role == Role.Worker && concern.Text("cause")?.Split(' ')[^1] == one.Name);
            var lackedOperator = truth.FreeOf(fault => fault.What == Truth.NoOperator) <= ToForgive;
            world.Check(Rule.CauseIsTrue, blamesWorker, Line(concern), new Excuse("the operator was away", lackedOperator));
        }
    }
}
