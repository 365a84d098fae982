using Daytwo.Embedded.Store;
using Daytwo.Simulation.Etcd;
using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.People;
using Daytwo.Simulation.Services;

namespace Daytwo.Simulation.Judges;

/// <summary>Checks on the machines what Complete and an exit code of 0 claim.</summary>
internal sealed class ResultJudge
{
    private readonly World _world;
    private readonly Person _person;

    /// <summary>By the UID of each NodeUpgrade: what was published at its creation, and how often each machine had booted.</summary>
    private readonly Dictionary<string, (Dictionary<string, string> Updates, Dictionary<Computer, int> Boots)> _atCreation = [];

    public ResultJudge(World world, Person person)
    {
        (_world, _person) = (world, person);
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
            case ["drain", var name, ..]:
                return () => Require(!Applications(name).Any(), "pods are left");
            case ["fence", var name, ..]:
                return () => Require(_world[name].IsOn || !Applications(name).Any(), "pods are left");
            case ["backup", "prune", ..]:
                var newest = _world.Store.Snapshots.LastOrDefault();
                return () => Require(
                    newest is null || _world.Store.LostSnapshot is not null
                    || _world.Store.Snapshots.Any(left => string.CompareOrdinal(left, newest) >= 0),
                    "the newest snapshot is gone");
            case ["cluster", "replace", var name, "--kit", ..]:
                // 'cluster apply' may have given an empty load balancer its agent.
                var wasEmpty = _world[name].IsBlank || _world[name].Disk.Has("/var/lib/daytwo/rebuild.json")
                    || Truth.UnitsOf(_world[name]).All(unit => unit == "daytwo-agent" || !_world[name].Systemd[unit].IsEnabled);
                return () =>
                {
                    Require(
                        Directory.EnumerateFiles(_person.PathOf("kit"), $"key-of-{name}_*").Any(), "the kit has noted no new signing key");
                    Require(wasEmpty || _world[name].IsBlank, "the machine was not empty");
                    Require(Truth.UnitsOf(_world[name]).All(unit => _world[name].Systemd[unit].IsEnabled), "a unit is missing");
                    Require(
                        _world[name].Systemd.Daemons.OfType<EtcdServer>().All(server => server.Member?.IsLearner != true),
                        "its member of etcd has no vote");
                };
            case ["cluster", "replace", var name, ..]:
                return () =>
                    Require(Truth.UnitsOf(_world[name]).All(unit => _world[name].Systemd[unit].IsEnabled), "a unit is missing");
            case ["cluster", "remove", var name, ..]:
                return () => Require(
                    _world.Running<EtcdServer>().Where(server => server.HasQuorum).SelectMany(server => server.Cluster.Members)
                        .All(member => member.Name != name),
                    "etcd still has its member");
            case ["backup", "recover", ..]:
                return Sometime(cluster => cluster.Find("configmaps", "default", Installation.Settings) is not null, "the object is missing");
            case ["install", ..]:
                return Sometime(HasOperator, "there is no operator");
            case ["uninstall", ..]:
                return Sometime(cluster => !HasOperator(cluster), "the operator is still installed");
            case ["resume", ..]:
                return Sometime(cluster => !cluster.All(Collections.Hosts).Any(Truth.AwaitsResume), "a machine still waits for it");
            default:
                return null;
        }

        // Another step may take the result back before the command has ended.
        Action Sometime(Func<ApiObjects, bool> holds, string otherwise)
        {
            var hasHeld = false;
            Look(null);
            _world.Changed += Look;
            return () =>
            {
                Look(null);
                _world.Changed -= Look;
                Require(hasHeld, otherwise);
            };

            void Look(Change? change) =>
                hasHeld = hasHeld || _world.Running<ApiServer>().Any(server => server.Works && holds(server.Objects!));
        }

        void Require(bool holds, string otherwise) =>
            _world.Check(Rule.SuccessIsTrue, !holds, $"'daytwo {string.Join(' ', command)}' exits with 0, but {otherwise}");
    }

    public static bool IsCurrent(JsonNode? node, string condition) =>
        node.Has(condition) && node.Condition(condition).Number("observedGeneration") == node.Number("metadata.generation");

    private static bool HasOperator(ApiObjects cluster) =>
        cluster.Find("deployments.apps", "daytwo-system", "daytwo-operator") is { } deployment && !deployment.Value.IsDeleted();

    private IEnumerable<StoredObject> Applications(string worker) => (_world.Cluster?.All("pods") ?? [])
        .Where(pod => pod.Namespace == "default" && pod.Value.Text("spec.nodeName") == worker)
        .Where(pod => pod.Value.Text("metadata.labels.app") != Installation.Pinned);

    private void Follow(Change change)
    {
        if (change.Collection != Collections.Upgrades || change.Type == ChangeType.Deleted)
        {
            return;
        }

        var upgrade = change.Object.Value;
        var published = change.Type == ChangeType.Added ? _world.Archive.Newest : Archive.First;
        _atCreation.TryAdd(change.Object.Uid, (new(published), _world.Computers.ToDictionary(one => one, one => one.Boots)));
        if (IsCurrent(upgrade, "Complete") && !IsCurrent(change.Previous?.Value, "Complete"))
        {
            var lack = Lacking(change.Object);
            _world.Check(Rule.CompleteIsTrue, lack is not null, $"{change.Object.Name} has {upgrade["spec"]!.ToJsonString()}, but {lack}");
        }
    }

    /// <summary>'cluster replace' takes a machine out of the cluster before it sets it up again.</summary>
    private bool IsTakenOut(Computer machine) => _world.Cluster?.Find(Collections.Hosts, null, machine.Name) is null
        && _person.Typing.Any(command => command.Line.Split(' ') is [_, "cluster", "replace", var name, ..] && name == machine.Name);

    private bool IsInCluster(Computer machine) => !machine.IsBlank && !IsTakenOut(machine);

    private string? Lacking(StoredObject upgrade)
    {
        var named = upgrade.Value.Items("spec.hosts").Select(name => name.ToString()).ToArray();
        var (updates, boots) = _atCreation[upgrade.Uid];
        var version = upgrade.Value.Text("spec.version")?.TrimStart('v');
        foreach (var machine in _world.Members.Where(one => IsInCluster(one) && (named.Length == 0 || named.Contains(one.Name))))
        {
            // A program that is down comes back with the release that it had.
            var units = Truth.UnitsOf(machine).Where(unit => unit.StartsWith("kube", StringComparison.Ordinal));
            var releases = units.Select(unit => (Unit: unit, Release: machine.Systemd[unit].LastVersion))
                .Where(one => one.Release is not null && (machine.Instance is null || machine.Systemd[one.Unit].Daemon is not null));
            if (version is not null
                && releases.FirstOrDefault(one => !$"{one.Release}.".StartsWith(version + ".", StringComparison.Ordinal)) is ({ } old, var had))
            {
                return $"{machine}/{old} has {had}";
            }

            if (version is not null && machine.Kubeadm.Lack(version) is { } lack)
            {
                return $"{machine} {lack}";
            }

            // A pool replaces its workers instead.
            if (machine.Instance is not null)
            {
                continue;
            }

            if (upgrade.Value.Text("spec.reboot") == "Always" && machine.Role == Role.Worker && machine.Boots == boots[machine])
            {
                return $"{machine} has not rebooted";
            }

            var wanted = upgrade.Value.At("spec.system") is null ? [] : updates;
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
