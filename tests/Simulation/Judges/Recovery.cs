using System.Text.RegularExpressions;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.People;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Judges;

/// <summary>After the accidents, does what 'status' says, and requires that all comes to an end.</summary>
/// <remarks>
/// An object may stay a concern only for a fault of its spec. To tell, it is deleted and applied again: if the copy works, the original
/// was red without a cause.
/// </remarks>
internal sealed partial class Recovery(World world, Person person, Truth truth)
{
    private const int Rounds = 12;

    private static readonly TimeSpan LongestWork = TimeSpan.FromMinutes(70);
    private static readonly string[] Kinds = ["EtcdBackup", "NodeUpgrade", "CertRotation"];

    public async Task Follow()
    {
        var concerns = Array.Empty<JsonNode>();
        for (var round = 0; round < Rounds; round++)
        {
            await AwaitRest();
            concerns = await Concerns();
            if (concerns.Length == 0 && !IsAtWork())
            {
                CheckNothingIsBroken();
                return;
            }

            foreach (var concern in concerns.Where(concern => concern.Text("cause") is null))
            {
                await Remedy(concern, round);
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
        await CheckCauses(await Concerns());
    }

    [GeneratedRegex("""(?<=^|')(daytwo [^']+|kubectl (uncordon|delete) [^']+|ssh \S+ '\$\(command -v sudo\) systemctl restart [^']+)""")]
    private static partial Regex Command();

    [GeneratedRegex("(?<=^printf ')[^']+(?=' . kubectl create)")]
    private static partial Regex Manifest();

    private bool IsAtWork() => person.Typing.Count > 0
        || world.Cluster is { } cluster && cluster.All("hosttasks.daytwo.dev")
            .Any(task => task.Value.Text("status.state") is not ("Succeeded" or "Failed"));

    /// <summary>Waits until no command and no task has run for a minute.</summary>
    private async Task AwaitRest()
    {
        var (begun, busyAt) = (world.Scheduler.Now, world.Scheduler.Now);
        while (world.Scheduler.Now - busyAt < TimeSpan.FromMinutes(1))
        {
            await Process.Current.Sleep(2);
            var isHeld = world.Cluster?.All("hosts.daytwo.dev").Any(IsHeld) == true && person.Typing.Count == 0;
            busyAt = IsAtWork() && !isHeld ? world.Scheduler.Now : busyAt;
            if (world.Scheduler.Now - begun > LongestWork)
            {
                var tasks = world.Cluster?.All("hosttasks.daytwo.dev")
                    .Select(task => $"{task.Name} {task.Value["spec"]!.ToJsonString()}") ?? [];
                world.Fail("work does not end", string.Join("; ", person.Typing.Select(command => command.Line).Concat(tasks)));
            }
        }

        static bool IsHeld(Embedded.Store.StoredObject host) =>
            host.Value.Is("spec.paused")
                || (host.Value.Number("status.restoreEpoch") ?? 0) != (host.Value.Number("spec.restoreEpoch") ?? 0);
    }

    private async Task<JsonNode[]> Concerns()
    {
        var answer = await person.Ask("daytwo status --ssh -o json");
        world.Journal.Tell("status --spec", StatusJudge.Summary(answer));
        JsonNode withoutReport = new JsonObject { ["kind"] = "Cluster", ["reason"] = "NoReport", ["problem"] = answer.Error };
        return answer.Output.Length == 0 ? [withoutReport] : [.. JsonNode.Parse(answer.Output).Items("concerns")];
    }

    private async Task Remedy(JsonNode concern, int round)
    {
        var (kind, name) = (concern.Text("kind")!, concern.Text("name")!);
        var advised = Command().Matches($"{concern.Text("command")}' {concern.Text("problem")}").Select(command => command.Value)
            .Distinct();
        foreach (var words in advised.Select(command => command.Split(' ')))
        {
            await Type(words);
        }

        if (Manifest().Match(concern.Text("command") ?? "") is { Success: true } manifest)
        {
            var created = YamlReader.ReadAll(manifest.Value.Replace("\\n", "\n", StringComparison.Ordinal), "the remedy").Single();
            world.Journal.Tell("remedy", concern.Text("command")!);
            person.Kubectl("apply", created.Text("kind")!, created.Text("metadata.generateName") + round, created!["spec"]!.ToJsonString());
        }
        else if (concern.Text("reason") == "NoBackup")
        {
            person.Kubectl("apply", "EtcdBackup", Installation.Backup, Installation.BackupSpec);
        }
        else if (kind == "NodeUpgrade" && round % 2 == 1)
        {
            // docs/upgrades.md: after a failure, any change of the spec starts the next try.
            world.Journal.Tell("remedy", $"edit NodeUpgrade {name}");
            person.Kubectl("patch", kind, name, $$"""{"paused": false, "maxFailedRequests": {{100_000 + round}} }""");
        }
    }

    /// <summary>Leaves out what only shows something, and what is advised for a machine that is lost.</summary>
    private async Task Type(string[] words)
    {
        string[] bare = [.. words.TakeWhile(word => word is not ("--spec" or "-f" or "--from" or "…"))];
        switch (bare)
        {
            case ["daytwo", "resume", ..] or ["daytwo", "restore", "apply" or "undo", ..]:
                await person.Type($"{string.Join(' ', bare.Except(["--yes"]))} --yes");
                break;
            case ["daytwo", "restart" or "install", ..] or ["daytwo", "backup", "now", ..]:
            case ["daytwo", "certs", "rescue"] or ["daytwo", "cluster", "apply", ..]:
                await person.Type(string.Join(' ', bare));
                break;
            case ["kubectl", "uncordon", .. var nodes]:
                world.Journal.Tell("remedy", string.Join(' ', bare));
                Array.ForEach(nodes, node => person.Kubectl("patch", "Node", node, """{"unschedulable": false}"""));
                break;
            case ["ssh", var machine, .., "restart", var unit]:
                world.Journal.Tell("remedy", string.Join(' ', bare));
                await world[machine].Systemd.Control(Process.Current, ["restart", unit]);
                break;
        }
    }

    private void CheckNothingIsBroken()
    {
        if (truth.Faults.FirstOrDefault(fault => fault.Key.MustShow && world.Scheduler.Now - fault.Value > TimeSpan.FromMinutes(3))
            .Key is { } left)
        {
            world.Fail($"well although {left.What}", $"'status' says that all is well at the end: {left}");
        }
    }

    private async Task CheckCauses(JsonNode[] concerns)
    {
        if (concerns.FirstOrDefault(concern => !Kinds.Contains(concern.Text("kind"))) is { } stuck)
        {
            world.Fail($"the remedies do not end a concern ({stuck.Text("kind")} {stuck.Text("reason")})", StatusJudge.Line(stuck));
            return;
        }

        foreach (var concern in concerns)
        {
            await ApplyAgain(concern.Text("kind")!, concern.Text("name")!);
        }

        await Process.Current.Sleep(120);
        await AwaitRest();
        var left = (await Concerns()).Select(concern => concern.Text("kind")).ToArray();
        if (concerns.FirstOrDefault(concern => !left.Contains(concern.Text("kind"))) is { } stale)
        {
            world.Fail(
                $"a {stale.Text("kind")} stays red without a cause", $"A new one with the same spec works. {StatusJudge.Line(stale)}");
        }
    }

    private async Task ApplyAgain(string kind, string name)
    {
        var collection = kind.ToLowerInvariant() + "s.daytwo.dev";
        if (world.Cluster?.Find(collection, null, name) is not { } original)
        {
            return;
        }

        world.Journal.Tell("story", $"delete {kind} {name}, and apply it again");
        person.Kubectl("delete", kind, name);
        for (var waited = 0; world.Cluster?.Find(collection, null, name) is not null && waited < 60; waited++)
        {
            await Process.Current.Sleep(5);
        }

        person.Kubectl("apply", kind, name, original.Value["spec"]!.ToJsonString());
    }
}
