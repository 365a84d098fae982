using System.Globalization;
using System.Text.Json;
using Daytwo.AgentApi.Upgrades;
using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Yaml;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades;

/// <summary>
/// A file of testdata holds stories about a <see cref="RunWorld"/>. Behind '|' stands what machines did during a wait, without their
/// checks, and what the upgrade says at its end.
/// </summary>
[Trait("clock", "virtual")]
public sealed class RunStoryTests
{
    private static readonly StoryFiles Files = new("Operator/NodeUpgrades/testdata");

    public static TheoryData<string> Stories() => Files.Names();

    [Theory, MemberData(nameof(Stories))]
    public void Run_goes_as_the_story_says(string name) => Files.Check(name, all => string.Join('\n', all.Split("\n\n").Select(Tell)));

    [Fact]
    public void Lost_effects_and_edits_of_the_spec_neither_repeat_a_reboot_nor_get_past_a_broken_canary()
    {
        var random = new Random(52);
        for (var round = 0; round < 200; round++)
        {
            var world = new RunWorld { Offered = Any("2", "2", "breaks-network", "breaks-boot"), LosesEffect = () => random.Next(5) == 0 };
            world.Machines.AddRange(Any("lb0 lb1 c0 c1 c2 w0 w1 w2 w3", "a0 a1 a2 w0", "a0 a1 a2").Split(' ').Select(name => new ModelMachine(name)));
            var canary = Any([.. world.Machines.Select(machine => machine.Name)]);
            var spec = $"{{system: {{updates: All}}, reboot: {Any("Always", "IfRequired")}, maxUnavailable: {Any("1", "3")}, canary: {{hosts: [{canary}]}} }}";
            for (var edit = 0; edit < 5; edit++)
            {
                world.Apply(Spec(spec));
                world.Pass(TimeSpan.FromSeconds(edit < 4 ? random.Next(100) : 3600));
            }

            var isGood = world.Offered == "2";
            Assert.Equal(isGood, world.Upgrade.IsComplete());
            Assert.Equal(canary, world.Happened[0].Machine);
            Assert.All(world.Machines, machine =>
            {
                var isBroken = !isGood && machine.Name == canary;
                Assert.Equal(isGood || isBroken ? world.Offered : "1", machine.Version);
                Assert.Equal((isBroken && machine.Programs.ContainsKey("kubelet"), false), (machine.IsCordoned, machine.IsMarked));
                Assert.True(isBroken || machine.Boots == (isGood ? 1 : 0), $"round {round}: {string.Join(' ', world.Happened)}");
            });
        }

        string Any(params string[] words) => words[random.Next(words.Length)];
    }

    [Fact]
    public void Every_run_patches_all_machines_without_local_data_whatever_becomes_of_the_backup()
    {
        var random = new Random(54);
        for (var round = 0; round < 20; round++)
        {
            var world = new RunWorld { Patch = "v1.36.4", LosesEffect = () => random.Next(8) == 0 };
            world.Machines.AddRange("lb0 lb1 a0 a1 a2 w0 w1 w2".Split(' ').Select(name => new ModelMachine(name)));
            world.Backup.State = random.GetItems(["idle", "missing", "failing", "hanging"], 1)[0];
            world.Apply(Spec(
                $$"""
                {version: v1.36, system: {updates: Security}, reboot: IfRequired, repeat: true, maxUnavailable: {{random.Next(1, 4)}},
                 window: {schedule: "30 */2 * * *", duration: 1h}, canary: {hosts: [w0], soak: 10m}, drain: {keepLocalData: false} }
                """));
            for (var run = 2; run < 5; run++)
            {
                world.Offered = $"{run}";
                world.Machines.ForEach(machine => machine.HasLocalData = machine.Name[0] != 'l' && random.Next(4) == 0);
                world.Pass(TimeSpan.FromHours(2));

                var told = $"round {round}, run {run}: {string.Join(' ', world.Happened)}";
                string[] kept = [.. world.Machines.Where(machine => machine.HasLocalData).Select(machine => machine.Name)];
                Assert.True(world.Machines.All(machine => machine.HasLocalData == (machine.Version != world.Offered)), told);
                Assert.True(world.Machines.All(machine => !machine.IsCordoned), told);
                Assert.DoesNotContain(world.Happened, step => step.Step == "lose data");
                Assert.Equal(kept, (world.Upgrade.Status.Held ?? []).Select(machine => machine.Name));
                Assert.Equal(world.Backup.State == "idle" ? "1.36.4" : "1.36.3", world.Named("a0").Programs["kube-apiserver"]);
                Assert.Equal(kept.Length > 0 || world.Backup.State != "idle", world.IsOverdue);
            }
        }
    }

    [Fact]
    public void Trial_ends_with_one_release_on_all_machines_whatever_happens_during_it()
    {
        string[] events =
            ["undo", "commit", "c1 keeps crashing", "c2 is down", "c2 is up", "spec edited", "backed up", "restored", "c0 keeps crashing"];
        var (random, outcomes) = (new Random(53), new HashSet<UpgradePhase?>());
        for (var round = 0; round < 300; round++)
        {
            var world = new RunWorld { LosesEffect = () => random.Next(5) == 0 };
            List<string> lines =
                ["machines c0 c1 c2 w0", "c0 runs kube-scheduler 1.36.3", "spec {version: v1.37.1, trial: 1m}", "backed up"];
            lines.ForEach(line => Apply(world, line.Split(' ')));
            foreach (var line in random.GetItems(events, 6).Append("c2 is up"))
            {
                world.Pass(TimeSpan.FromSeconds(random.Next(1, 80)));
                Apply(world, line.Split(' '));
                lines.Add(line);
            }

            world.Pass(TimeSpan.FromMinutes(15));

            var phase = world.Upgrade.Status.Phase;
            outcomes.Add(phase);
            var expected = phase == UpgradePhase.Complete ? "1.37.1" : "1.36.3";
            Assert.True(
                world.Machines.All(machine => machine.Trial?.Programs is null && machine.Programs.Values.All(expected.Equals)),
                $"round {round}, {phase}: {string.Join("; ", lines)}\n{string.Join(' ', world.Happened)}");
        }

        Assert.Equal([UpgradePhase.Complete, UpgradePhase.Undone], outcomes.Order());
    }

    private static string Tell(string story)
    {
        var (world, told) = (new RunWorld(), new List<string>());
        foreach (var line in story.Split('\n', StringSplitOptions.RemoveEmptyEntries).Where(line => line[0] != '|'))
        {
            told.Add(line);
            if (line.Split(' ') is ["wait", var time])
            {
                world.Pass(Spec($"{{minReleaseAge: {time}}}").MinReleaseAge!.Value);
                Report(world, told);
            }
            else if (line[0] != '#')
            {
                Apply(world, line.Split(' '));
            }
        }

        return string.Concat(told.Select(line => line + "\n"));
    }

    private static void Report(RunWorld world, List<string> told)
    {
        foreach (var (machine, step) in world.Happened)
        {
            if (told[^1].StartsWith($"| {machine}:", StringComparison.Ordinal))
            {
                told[^1] += $", {step}";
            }
            else
            {
                told.Add($"| {machine}: {step}");
            }
        }

        world.Happened.Clear();
        if (world.Upgrade is { Metadata.DeletionTimestamp: null, Status: var status })
        {
            told.Add($"| {status.Phase}{(world.IsOverdue ? ", overdue" : "")}: {status.Conditions!.Single(one => one.Type == "Ready").Message}");
            told.AddRange((status.Held ?? []).Select(machine => $"| held: {machine.Name} by {machine.Pods}"));
        }
    }

    private static void Apply(RunWorld world, string[] words)
    {
        switch (words)
        {
            case ["machines", .. var names]:
                world.Machines.RemoveAll(machine => names.Contains(machine.Name));
                world.Machines.AddRange(names.Select(name => new ModelMachine(name)));
                break;
            case ["spec", .. var yaml]:
                world.Apply(yaml is ["edited"] ? world.Upgrade.Spec : Spec(string.Join(' ', yaml)));
                break;
            case ["another", "upgrade"]:
                world.BeginAnother();
                break;
            case [var name, "loses", "its", "pod", "network"]:
                world.Named(name).Version = "breaks-network";
                break;
            case ["undo" or "commit"]:
                world.Ask(words[0]);
                break;
            case ["backed", "up"]:
                world.Saved = world.Upgrade;
                break;
            case ["restored"]:
                world.Restore();
                break;
            case ["all", "run", var version]:
                world.Machines.ForEach(machine => machine.Programs.Keys.ToList().ForEach(program => machine.Programs[program] = version));
                break;
            case [var count, "requests", "fail"]:
                world.FailedRequests = int.Parse(count, CultureInfo.InvariantCulture);
                break;
            case [var name, "keeps", "crashing"]:
                ModelTrial.Crash(world.Named(name));
                break;
            case [var name, "has", "edited", var program]:
                world.Named(name).Edited = program;
                break;
            case [var name, "has", "alpha", var gate]:
                world.Named(name).Alpha = [gate];
                break;
            case ["deleted"]:
                world.Delete();
                break;
            case ["stored", "by", "an", "earlier", "release"]:
                world.Upgrade = world.Upgrade with { Status = world.Upgrade.Status with { BegunFor = null } };
                break;
            case ["backup", "is", var backup]:
                world.Backup.State = backup;
                break;
            case [var name, "has" or "lacks", "local", "data"]:
                world.Named(name).HasLocalData = words[1] == "has";
                break;
            case ["archive", "has", var version]:
                world.Offered = version;
                break;
            case ["snapshot", var id]:
                world.Snapshot = id;
                break;
            case ["patch", var release]:
                world.Patch = release;
                break;
            case [var name, "sees", var version]:
                world.Named(name).Offered = version;
                break;
            case [var name, "runs", var program, var version]:
                world.Named(name).Programs[program] = version;
                break;
            case [var name, "needs", "a", "reboot"]:
                world.Named(name).NeedsReboot = true;
                break;
            case [var name, "drains", "in", var minutes, "minutes"]:
                world.Named(name).DrainTime = TimeSpan.FromMinutes(int.Parse(minutes, CultureInfo.InvariantCulture));
                break;
            case [var name, "has", "unfinished", var package]:
                world.Named(name).Unfinished = [package];
                break;
            case [var name, "has", "a", "stale", "node"]:
                world.Named(name).HasStaleNode = true;
                break;
            case [var name, "is", "uncordoned"]:
                (world.Named(name).IsUncordonedByHand, world.Named(name).HasPod) = (true, true);
                break;
            case [var name, "is", var state]:
                world.Named(name).IsDown = state == "down";
                break;
            default:
                throw new InvalidOperationException(string.Join(' ', words));
        }
    }

    private static NodeUpgradeSpec Spec(string yaml) =>
        YamlReader.ReadAll(yaml, "the story").Single().Deserialize(CrdsJson.Default.NodeUpgradeSpec)!;
}
