using Daytwo.Embedded.Store;
using Daytwo.Simulation.Kubernetes;

namespace Daytwo.Simulation.Judges;

/// <summary>Remembers the machines on which an upgrade has stopped, until they get their next task. An edit must not hide them.</summary>
internal sealed class FailedUpgrades
{
    private readonly World _world;
    private readonly Dictionary<string, (string Upgrade, string Witness)> _failed = [];
    private TimeSpan _changedAt;

    public FailedUpgrades(World world)
    {
        _world = world;
        world.Changed += Follow;
    }

    /// <summary>Those that still lack the release, while their upgrade has been waiting for a minute.</summary>
    public IEnumerable<(string Machine, bool IsOnTrial)> Waiting(TimeSpan asked) =>
        from failure in _failed
        let upgrade = _world.Cluster?.Find(Collections.Upgrades, null, failure.Value.Upgrade)
        where upgrade is not null && WitnessOf(upgrade, failure.Key) == failure.Value.Witness
        where asked - _changedAt > TimeSpan.FromMinutes(1)
        where upgrade.Value.Condition("Ready").Text("status") == "False"
        let version = upgrade.Value.Text("spec.version")?.TrimStart('v')
        where version?.Count(letter => letter == '.') == 2
        where _world.Members.Where(one => one.Name == failure.Key).SelectMany(one => one.Systemd.Daemons)
            .Any(daemon => daemon.Program.StartsWith("kube", StringComparison.Ordinal) && $"{daemon.Version}" != version)
        select (failure.Key, upgrade.Value.At("spec.trial") is not null);

    private static string? ReadyOf(StoredObject? upgrade) => upgrade?.Value.Condition("Ready").Text("reason");

    /// <summary>Another object, another goal, another machine or a restore each begin anew.</summary>
    private string WitnessOf(StoredObject upgrade, string machine) => string.Join(
        ' ',
        upgrade.Uid,
        upgrade.Value.Text("spec.version"),
        upgrade.Value.At("spec.hosts")?.ToJsonString(),
        upgrade.Value.At("spec.via")?.ToJsonString(),
        _world.Cluster?.Find(Collections.Hosts, null, machine)?.Uid,
        _world.EtcdClusters.Count);

    private void Follow(Change change)
    {
        if (change is { Collection: Collections.Tasks, Type: ChangeType.Added })
        {
            _failed.Remove(change.Object.Name);
        }

        if (change.Collection == Collections.Upgrades)
        {
            // The counts of its probe change all the time.
            var hasChanged = ReadyOf(change.Object) != ReadyOf(change.Previous);
            _changedAt = hasChanged ? _world.Scheduler.Now : _changedAt;
            if (change.Object.Value.Text("status.failure.host") is { } machine)
            {
                _failed[machine] = (change.Object.Name, WitnessOf(change.Object, machine));
            }
        }
    }
}
