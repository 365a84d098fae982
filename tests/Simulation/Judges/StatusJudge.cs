using System.Globalization;
using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.People;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Judges;

/// <summary>Asks 'daytwo status' again and again, and compares its answer with the truth.</summary>
internal sealed class StatusJudge(World world, Person person, Truth truth, Deadlines deadlines)
{
    private static readonly TimeSpan ToForgive = TimeSpan.FromMinutes(3);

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
            if (answer.Code == 0)
            {
                CheckWell(asked);
            }
            else if (report is not null)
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

    private void CheckWell(TimeSpan asked)
    {
        foreach (var machine in _failures.Forgotten(asked))
        {
            world.Fail("well although an upgrade has failed", $"{machine} has failed its upgrade, and the next try waits");
        }

        foreach (var (fault, age) in deadlines.Overdue(asked))
        {
            world.Fail($"well although {fault.What}", $"'status' says that all is well, {age.TotalSeconds:0} s after this began: {fault}");
        }
    }

    /// <summary>One concern must not hide another. While nobody is heard, no machine can be named.</summary>
    private void CheckNamed(TimeSpan asked, JsonNode[] concerns)
    {
        if (concerns.Any(concern => concern.Text("kind") is "Cluster" or "Operator"
            && concern.Text("reason") is not ("Expiring" or "NoSchedule" or "Kit")))
        {
            return;
        }

        foreach (var (fault, age) in deadlines.Overdue(asked).Where(overdue => IsUnnamed(overdue.Fault)))
        {
            world.Fail($"no concern says that {fault.What}", $"{age.TotalSeconds:0} s after this began: {fault}");
        }

        // A concern of an operation names its machines in its text.
        bool IsUnnamed(Fault fault) => fault.Machine is { Name: var name }
            ? !IsBeingReplaced(name)
                && !concerns.Any(concern => concern.Text("name") == name || concern.Text("kind") is "NodeUpgrade" or "CertRotation")
            : fault.What == Truth.NoOperator;

        // Its new Host has some time for its first report.
        bool IsBeingReplaced(string name) =>
            person.Typing.Any(command => command.Line.Contains($"cluster replace {name}", StringComparison.Ordinal));
    }

    private void CheckBlame(JsonNode concern)
    {
        if (concern.Text("kind") is not ("Host" or "Node") || concern.Text("reason") is not { } reason
            || world.Computers.LastOrDefault(one => one.Name == concern.Text("name")) is not { } machine)
        {
            return;
        }

        // These are about what people or Daytwo have done, and the recovery sees that they end.
        var isAboutHealth = reason is not
            ("Cordoned" or "Fenced" or "VersionSkew" or "Expiring" or "Restored" or "RestoreUnfinished" or "RotationUnfinished");
        var isBeingRebuilt = reason == "RebuildUnfinished" && machine.Disk.Has("/var/lib/daytwo/rebuild.json");
        if (isBeingRebuilt || machine.Service != Service.Member || world.Scheduler.SinceJump < Deadlines.ToNotice)
        {
            return;
        }

        var healthyFor = truth.FreeOf(fault => fault.Machine == machine);
        var apiFor = truth.FreeOf(fault => fault.Machine is { Role: not Role.Worker });
        if (isAboutHealth && healthyFor > ToForgive && apiFor > ToForgive && !truth.HadTask(machine, world.Scheduler.Now - ToForgive))
        {
            world.Fail($"a healthy machine is blamed ({reason})", Line(concern));
        }
    }

    /// <summary>A task that a restore has brought back is refused. It was never tried, so nothing has failed.</summary>
    private void CheckIsNotOfOldTask(JsonNode concern)
    {
        if (concern.Text("problem")?.Contains("was restored from a backup since", StringComparison.Ordinal) == true)
        {
            world.Fail("a task from before a restore counts as a failure", Line(concern));
        }
    }

    /// <summary>A fault cannot have begun in the future, nor long before anything was broken.</summary>
    private void CheckBegin(JsonNode concern)
    {
        var areClocksRight = truth.FreeOf(fault => fault.What == Truth.WrongClock) > world.Scheduler.Now
            && world.Scheduler.SinceJump >= world.Scheduler.Now;
        // Restored data has the last report that its snapshot had.
        var isFromSnapshot = truth.RestoredAt > TimeSpan.Zero && concern.Text("reason") == "Silent";
        if (concern.Text("since") is not { } text || !areClocksRight || isFromSnapshot)
        {
            return;
        }

        var age = world.Scheduler.Date - DateTimeOffset.Parse(text, CultureInfo.InvariantCulture);
        var isOfMachine = concern.Text("kind") is "Host" or "Node";
        if (age < TimeSpan.Zero || (isOfMachine && age > world.Scheduler.Now - truth.FirstFaultAt + Deadlines.ToNotice))
        {
            world.Fail("a wrong begin is given", $"since {text}: {Line(concern)}");
        }
    }

    /// <summary>A backup needs the store, etcd and the operator. A worker can stop it only by taking the operator with it.</summary>
    private void CheckCause(JsonNode concern)
    {
        var worker = world.Computers.LastOrDefault(one => one.Role == Role.Worker && concern.Text("cause")?.Split(' ')[^1] == one.Name);
        if (worker is not null && concern.Text("kind") == "EtcdBackup" && !world.Store.Works
            && truth.FreeOf(fault => fault.What == Truth.NoOperator) > ToForgive)
        {
            world.Fail("a wrong cause is given", Line(concern));
        }
    }
}
