using System.Globalization;
using Daytwo.Embedded.Store;
using Daytwo.Simulation.Etcd;
using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.Services;

namespace Daytwo.Simulation.Judges;

/// <summary>Sees that operations take their stages in the order that the manual and Kubernetes demand.</summary>
internal sealed class CourseJudge
{
    private readonly World _world;

    /// <summary>The CAs whose old certificate a person has allowed to be dropped.</summary>
    private readonly HashSet<string?> _mayDistrust = [];

    /// <summary>The data from which the Hosts were last deleted, and the newest restore that machines knew of then.</summary>
    private (ApiObjects? Data, long Epoch) _uninstall;

    public CourseJudge(World world)
    {
        _world = world;
        world.Changed += Follow;
    }

    private static int Minor(Daemon daemon) => Version.Parse(daemon.Version).Minor;

    private static long EpochOf(Computer computer) =>
        long.Parse(computer.Disk.Read("/var/lib/daytwo/restore-epoch") ?? "0", CultureInfo.InvariantCulture);

    private void Follow(Change change)
    {
        switch (change.Collection)
        {
            case Collections.Tasks when change.Type == ChangeType.Deleted:
                CheckSkew();
                break;
            case Collections.Upgrades:
                CheckBackupAge(change);
                break;
            case Collections.Rotations:
                CheckDistrust(change.Object);
                break;
            case Collections.Hosts when change.Type == ChangeType.Deleted && _world.Cluster?.All(Collections.Hosts) is []:
                _uninstall = (_world.Cluster, _world.Computers.Max(EpochOf));
                break;
            case Collections.Hosts when change.Type != ChangeType.Deleted && _uninstall.Data is { } data && data == _world.Cluster:
                var waits = Truth.AwaitsResume(change.Object) && change.Object.Value.Number("status.restoreEpoch") <= _uninstall.Epoch;
                _world.Check(Rule.UninstallEndsHold, waits, $"the new Host {change.Object.Name} waits for an earlier restore");
                break;
        }
    }

    private void CheckBackupAge(Change upgrade)
    {
        var value = upgrade.Object.Value;
        var begins = value.At("status.startedAt") is not null && upgrade.Previous?.Value.At("status.startedAt") is null;
        var isOfThisSpec = value.Number("status.observedGeneration") == value.Number("metadata.generation");
        var isWaived = value.Items("spec.acknowledge").Any(name => name.ToString() == "Backup");
        if (!begins || !isOfThisSpec || isWaived || IsUnderWayOrBack(value) || AllowedAge(value) is not { } allowed)
        {
            return;
        }

        var age = _world.Scheduler.Date - _world.Store.LastCompleted;
        _world.Check(
            Rule.UpgradeNeedsBackup,
            age > allowed + TimeSpan.FromMinutes(1),
            $"the last snapshot is {age.TotalMinutes:0} min old; allowed: {allowed}",
            new Excuse("the operator's clock is wrong", _world.Writer?.Computer?.ClockError is { Ticks: not 0 }));
    }

    private static TimeSpan? AllowedAge(JsonNode upgrade) => upgrade.Text("spec.maxBackupAge") switch
    {
        "2m" when upgrade.At("status.postponed") is null => TimeSpan.FromMinutes(2),
        null when upgrade.Text("status.phase") == "ControlPlane" => TimeSpan.FromHours(1),
        _ => null,
    };

    /// <summary>Whether a program of the control plane has the release of an upgrade already, or a later one.</summary>
    private bool IsUnderWayOrBack(JsonNode upgrade)
    {
        var release = upgrade.Text("status.target") ?? upgrade.Text("status.run.version") ?? upgrade.Text("spec.version");
        return HasReached(_world.Running<ApiServer>(), release) || HasReached(_world.Running<EtcdServer>(), upgrade.Text("spec.etcd"));

        static bool HasReached(IEnumerable<Daemon> daemons, string? release) =>
            Version.TryParse(release?.TrimStart('v'), out var goal) && goal.Build >= 0
            && daemons.Any(one => Version.Parse(one.Version) >= goal);
    }

    private void CheckDistrust(StoredObject rotation)
    {
        // A new object may finish what an earlier one has begun.
        var authority = rotation.Value.Text("spec.authority");
        if (rotation.Value.Is("spec.distrustOld") || rotation.Value.Is("spec.undo"))
        {
            _mayDistrust.Add(authority);
        }

        if (rotation.Value.Text("status.authority.phase") is { } phase)
        {
            var isUnasked = phase == "Distrusting" && !_mayDistrust.Contains(authority);
            _world.Check(Rule.DistrustNeedsConsent, isUnasked, $"CertRotation {rotation.Name} drops a CA unasked");
        }
    }

    /// <summary>A worker may reach any apiserver. The controllers and the scheduler use the one beside them.</summary>
    private void CheckSkew()
    {
        var ahead =
            from client in _world.Running<ApiClientDaemon>()
            from server in _world.Running<ApiServer>()
            where server.Computer.IsSetUp
                && (client is Kubelet || client.Computer.Role == Role.Worker || client.Computer == server.Computer)
            where Minor(client) > Minor(server)
            select $"{client.Process} runs {client.Version}, and {server.Process} {server.Version}";
        _world.Check(Rule.ApiServersGoFirst, ahead.FirstOrDefault());
    }
}
