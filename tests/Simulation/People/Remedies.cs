using System.Text.RegularExpressions;
using Daytwo.Embedded.Store;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Simulation.Judges;
using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.People;

/// <summary>What the person does about the concerns that 'status' prints.</summary>
internal sealed partial class Remedies(World world, Person person)
{
    /// <summary>Only the person knows that a disk is lost, or that they had begun to remove a machine or Daytwo.</summary>
    public async Task FinishOwnWork()
    {
        if (person.HasUninstalled)
        {
            await person.Type("daytwo install");
        }

        if (world.HasKit)
        {
            await FollowRunbook();
            return;
        }

        foreach (var machine in world.Computers.Where(one => one.Instance is null))
        {
            if (machine.Service == Service.Leaving)
            {
                await person.Type($"daytwo cluster remove {machine}{(machine.IsBlank ? " --gone" : " --delete-emptydir-data")}");
            }
            else if (machine is { Service: Service.Member, IsBlank: true })
            {
                await person.Type($"daytwo cluster replace {machine} --api-down");
            }
        }
    }

    public async Task Follow(JsonNode concern, int round)
    {
        var (kind, name) = (concern.Text("kind")!, concern.Text("name")!);
        // The concern says to repeat the command, or to undo it. Machines that were empty have nothing to go back to.
        if (world.HasKit && concern.Text("reason") == "RestoreUnfinished" && round % 2 == 1)
        {
            await person.Type("daytwo restore apply --kit --yes");
            return;
        }

        if (concern.Text("reason") == "RebuildUnfinished")
        {
            var answer = await person.Type($"daytwo cluster replace {name} --kit --yes");
            if (answer.Error.Contains("'daytwo restore apply' with the same --kit", StringComparison.Ordinal))
            {
                await person.Type("daytwo restore apply --kit --yes");
            }

            return;
        }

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
        else if (concern.Text("problem")!.Contains("is not installed in this cluster", StringComparison.Ordinal))
        {
            // A restore may bring back the time after an 'uninstall'.
            await person.Type("daytwo install");
        }
        else if (concern.Text("problem")!.Contains("does not accept the client certificate", StringComparison.Ordinal))
        {
            // docs/reference/certificates.md: people renew their own logins for a new CA.
            await person.Type("daytwo certs rescue");
        }
        else if (concern.Text("problem")!.Contains("may have no more machines", StringComparison.Ordinal))
        {
            world.Journal.Tell("remedy", "give the pool room for more workers");
            person.Kubectl("patch", "NodePool", Installation.Pool, """{"max": 5, "limits": null}""");
        }
        else if (concern.Text("command")!.EndsWith("dpkg --configure -a'", StringComparison.Ordinal))
        {
            world.Journal.Tell("remedy", concern.Text("command")!);
            await world[name].Packages.Change([], () => Process.Current.Sleep(1));
        }
        else if (concern.Text("problem")!.Contains("set spec.drain.deleteLocalData to true", StringComparison.Ordinal))
        {
            // The concern of a worker names its pool.
            var (owner, ownerName) = kind == "NodeUpgrade" ? (kind, name) : ("NodePool", Installation.Pool);
            world.Journal.Tell("remedy", $"accept the loss of local data in {owner} {ownerName}");
            person.Kubectl("patch", owner, ownerName, """{"drain": {"deleteLocalData": true, "keepLocalData": null}}""");
        }
        else if (concern.Text("problem")!.Contains("emptyDir volumes: delete these pods", StringComparison.Ordinal))
        {
            world.Journal.Tell("remedy", "delete the pods with local data");
            Installation.Scale(world, Installation.Cache, "0");
        }
        else if (concern.Text("reason") is "NoBackup" or "NoSchedule" or "Kit")
        {
            // The person's kit fits that store, so they make no new one.
            person.Kubectl("apply", "EtcdBackup", Installation.Backup, Installation.BackupSpec);
        }
        else if (concern.Text("problem")!.EndsWith($"create this {kind} again", StringComparison.Ordinal))
        {
            await ApplyAgain(kind, name);
        }
        else if (kind == "CertRotation" && concern.Text("problem")!.Contains("Delete it, also from Git", StringComparison.Ordinal))
        {
            world.Journal.Tell("remedy", $"delete CertRotation {name}");
            person.Kubectl("delete", kind, name);
        }
        else if (PausedHost().Match(concern.Text("problem")!) is { Success: true } paused)
        {
            world.Journal.Tell("remedy", $"resume Host {paused.Value}");
            person.Kubectl("patch", "Host", paused.Value, """{"paused": false}""");
        }
        else if (concern.Text("command")!.StartsWith($"kubectl patch etcdbackup {name} ", StringComparison.Ordinal))
        {
            world.Journal.Tell("remedy", $"resume EtcdBackup {name}");
            person.Kubectl("patch", kind, name, """{"suspend": false}""");
        }
        else if (concern.Text("reason") == "DrillFailed")
        {
            // The concern says that a change of the spec starts the next try.
            world.Journal.Tell("remedy", $"edit EtcdBackup {name}");
            person.Kubectl("patch", kind, name, $$"""{"timeZone": "{{(round % 2 == 0 ? "Etc/UTC" : "UTC")}}"}""");
        }
        else if (kind == "NodeUpgrade" && concern.Text("problem")!.Contains("'Downtime/", StringComparison.Ordinal))
        {
            world.Journal.Tell("remedy", $"acknowledge the downtime in NodeUpgrade {name}");
            var all = new JsonArray([.. world.Computers.Select(machine => (JsonNode)$"Downtime/{machine}")]);
            person.Kubectl("patch", kind, name, new JsonObject { ["acknowledge"] = all }.ToJsonString());
        }
        else if (kind == "CertRotation" && round == 1)
        {
            // A failure stays for as long as a pause keeps off the next try.
            person.Kubectl("patch", kind, name, """{"paused": false}""");
        }
        else if (kind == "NodeUpgrade" && round % 2 == 1)
        {
            // docs/reference/upgrades.md: after a failure, any change of the spec starts the next try.
            world.Journal.Tell("remedy", $"edit NodeUpgrade {name}");
            person.Kubectl("patch", kind, name, $$"""{"paused": false, "maxFailedRequests": {{100_000 + round}} }""");
        }
    }

    /// <summary>Takes back each pause, cordon, window, canary and trial by which the person lets work wait.</summary>
    public async Task LiftRestraints()
    {
        foreach (var node in All("Node").Where(node => world.CordonedByPeople.Contains(node.Name)))
        {
            Lift("Node", node, "unschedulable");
        }

        foreach (var kind in (string[])["Host", "NodeUpgrade", "CertRotation", "NodePool"])
        {
            Array.ForEach(All(kind), stored => Lift(kind, stored, "paused", "window", "repeat", "canary"));
        }

        if (All("NodeUpgrade").Any(upgrade => upgrade.Value.Text("status.phase") == "Trial"))
        {
            await person.Type("daytwo upgrade commit");
        }

        StoredObject[] All(string kind) => world.Cluster?.All(Collections.Of(kind)) ?? [];

        void Lift(string kind, StoredObject stored, params string[] fields)
        {
            var set = fields.Where(field => stored.Value.Text("spec." + field) is not (null or "false")).ToArray();
            if (set.Length > 0)
            {
                world.Journal.Tell("remedy", $"remove {string.Join(" and ", set)} from {kind} {stored.Name}");
                person.Kubectl("patch", kind, stored.Name, $"{{{string.Join(',', set.Select(field => $"\"{field}\": null"))}}}");
            }
        }
    }

    public async Task ApplyAgain(string kind, string name)
    {
        var collection = Collections.Of(kind);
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

    [GeneratedRegex("""(?<=^|')(daytwo [^']+|kubectl (uncordon|delete|patch) [^']+|ssh \S+ '\$\(command -v sudo\) (systemctl (re)?start|pkill) [^']+)""")]
    private static partial Regex Command();

    [GeneratedRegex(@"(?<machine>\S+) needs the packages .*'apt-get install (?<packages>.+) &&")]
    private static partial Regex NeededPackages();

    [GeneratedRegex(@"(?<=spec\.paused of Host )\S+(?= is true)")]
    private static partial Regex PausedHost();

    [GeneratedRegex("(?<=^printf ')[^']+(?=' . kubectl create)")]
    private static partial Regex Manifest();

    /// <summary>That of the kit: one lost machine is replaced, and several are restored.</summary>
    private async Task FollowRunbook()
    {
        var controllers = world.Members.Where(one => one.Role == Role.Controller).ToArray();
        if (controllers.Count(one => one.IsBlank) > controllers.Length / 2)
        {
            await RestoreFromKit();
        }

        foreach (var machine in world.Members.Where(one => one.IsBlank))
        {
            var command = $"daytwo cluster replace {machine} --kit --yes";
            if (NeededPackages().IsMatch((await Rebuild(command)).Error))
            {
                await Rebuild(command);
            }
        }
    }

    /// <summary>The accidents have ended, so the runbook must need no other remedy. It says to repeat an interrupted command.</summary>
    private async Task RestoreFromKit()
    {
        const string command = "daytwo restore apply --kit --yes";
        var isAlone = person.Typing.Count == 0;
        var answer = await Rebuild(command);
        if (isAlone)
        {
            answer = answer.Code == 0 ? answer : await Rebuild(command);
            world.Check(Rule.RunbookWorks, answer.Code != 0, answer.Error);
        }
    }

    /// <summary>Afterwards the person installs the packages that the command has asked for.</summary>
    private async Task<Answer> Rebuild(string command)
    {
        var answer = await person.Type(command);
        foreach (var advice in NeededPackages().Matches(answer.Error).Select(found => found.Groups))
        {
            var words = advice["packages"].Value.Split(' ');
            await world[advice["machine"].Value].Packages.Change(["--", .. words], () => Task.CompletedTask);
            world[advice["machine"].Value].Kubeadm.InstallAgain();
        }

        return answer;
    }

    /// <summary>Leaves out what only shows something, and what is advised for a machine that is lost.</summary>
    private async Task Type(string[] words)
    {
        string[] bare = [.. words.TakeWhile(word => word is not ("--spec" or "-f" or "--from" or "…"))];
        switch (bare)
        {
            case ["daytwo", "restore", "apply", ..] when world.HasKit && !bare.Contains("--from-host"):
                await person.Type("daytwo restore apply --kit --yes");
                break;
            case ["daytwo", "resume", ..] or ["daytwo", "restore", "apply" or "undo", ..]:
                await person.Type($"{string.Join(' ', bare.Except(["--yes"]))} --yes");
                break;
            case ["daytwo", "restart" or "install", ..] or ["daytwo", "backup", "now", ..]:
            case ["daytwo", "cluster", "replace", _, "--start-anew"]:
            case ["daytwo", "certs", "rescue"] or ["daytwo", "cluster", "apply", ..] or ["daytwo", "cluster", "keys", "backup"]:
                await person.Type(string.Join(' ', bare));
                break;
            case ["kubectl", "uncordon", .. var nodes]:
                world.Journal.Tell("remedy", string.Join(' ', bare));
                Array.ForEach(nodes, node => person.Kubectl("patch", "Node", node, """{"unschedulable": false}"""));
                break;
            case ["kubectl", "patch", "host" or "certrotation", var name, ..]:
                // The only patch that 'status' prints ends a pause.
                world.Journal.Tell("remedy", string.Join(' ', bare));
                person.Kubectl("patch", bare[2] == "host" ? "Host" : "CertRotation", name, """{"paused": false}""");
                break;
            case ["kubectl", "delete", "etcdbackup", var name]:
                world.Journal.Tell("remedy", string.Join(' ', bare));
                person.Kubectl("delete", "EtcdBackup", name);
                break;
            case ["kubectl", "delete", "node", var name] when world[name].Service is Service.Retired or Service.Leaving:
                world.Journal.Tell("remedy", string.Join(' ', bare));
                person.Kubectl("delete", "Node", name);
                break;
            case ["ssh", var target, .., "restart" or "start" or "--full", var unit]
                when world.Computers.Last(one => one.Name == target || one.Address == target) is { IsOn: true } machine:
                world.Journal.Tell("remedy", string.Join(' ', bare));
                if (unit is ['^', .. var program])
                {
                    machine.Systemd[program].Daemon?.Exit("terminated");
                    break;
                }

                await machine.Systemd.Control(Process.Current, ["restart", unit]);
                break;
        }
    }
}
