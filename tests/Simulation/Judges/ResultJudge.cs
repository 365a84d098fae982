using Daytwo.Embedded.Store;
using Daytwo.Simulation.Etcd;
using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Machines;

namespace Daytwo.Simulation.Judges;

/// <summary>Checks on the machines what Complete and an exit code of 0 claim.</summary>
internal sealed class ResultJudge
{
    private readonly World _world;

    /// <summary>What was published when each NodeUpgrade was created.</summary>
    private readonly Dictionary<string, Dictionary<string, string>> _updates = [];

    public ResultJudge(World world)
    {
        _world = world;
        world.Changed += Follow;
    }

    /// <summary>Notes the state before a command, and returns what checks it after a success.</summary>
    public Action? ExpectationOf(string[] command)
    {
        switch (command)
        {
            case ["reboot", var name, ..]:
                var boots = _world[name].Boots;
                return () => Require(_world[name].Boots > boots, "the machine has not rebooted");
            case ["restart", var name, var service]:
                var starts = _world[name].Systemd[service].Starts;
                return () => Require(_world[name].Systemd[service].Starts > starts, "the service was not started");
            case ["backup", "now", ..]:
                var snapshots = _world.Store.Completed;
                return () => Require(_world.Store.Completed > snapshots, "the store got no snapshot");
            case ["restore", "apply", ..]:
                var first = _world.EtcdClusters.Values.First();
                return () => Require(_world.Running<EtcdServer>().All(member => member.Cluster != first), "a member has its old data");
            default:
                return null;
        }

        void Require(bool holds, string otherwise)
        {
            if (!holds)
            {
                _world.Fail($"'{command[0]}' succeeds in vain", $"'daytwo {string.Join(' ', command)}' exits with 0, but {otherwise}");
            }
        }
    }

    private static bool IsCurrent(JsonNode? node, string condition) =>
        node.Has(condition) && node.Condition(condition).Number("observedGeneration") == node.Number("metadata.generation");

    private void Follow(Change change)
    {
        if (change.Collection != "nodeupgrades.daytwo.dev" || change.Type == ChangeType.Deleted)
        {
            return;
        }

        var upgrade = change.Object.Value;
        _updates.TryAdd(change.Object.Uid, new(change.Type == ChangeType.Added ? _world.Archive.Newest : Archive.First));
        if (IsCurrent(upgrade, "Complete") && !IsCurrent(change.Previous?.Value, "Complete") && Lacking(change.Object) is { } lack)
        {
            _world.Fail(
                "Complete is not true", $"NodeUpgrade {change.Object.Name} is Complete with {upgrade["spec"]!.ToJsonString()}, but {lack}");
        }
    }

    private string? Lacking(StoredObject upgrade)
    {
        var named = upgrade.Value.Items("spec.hosts").Select(name => name.ToString()).ToArray();
        var version = upgrade.Value.Text("spec.version")?.TrimStart('v');
        foreach (var machine in _world.Computers.Where(one => named.Length == 0 || named.Contains(one.Name)))
        {
            var programs = machine.Systemd.Daemons.Where(daemon => daemon.Program.StartsWith("kube", StringComparison.Ordinal));
            if (version is not null
                && programs.FirstOrDefault(one => !$"{one.Version}.".StartsWith(version + ".", StringComparison.Ordinal)) is { } old)
            {
                return $"{old.Process} runs {old.Version}";
            }

            var wanted = upgrade.Value.At("spec.system") is null ? [] : _updates[upgrade.Uid];
            if (wanted.FirstOrDefault(one => Version.Parse(machine.Packages.Installed[one.Key]) < Version.Parse(one.Value))
                .Key is { } package)
            {
                return $"{machine} lacks the update of {package}";
            }

            if (wanted.Count > 0 && machine.Packages.HalfConfigured.Count > 0)
            {
                return $"{machine} has packages that are half configured";
            }
        }

        return null;
    }
}
