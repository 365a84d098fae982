using System.Globalization;
using System.Text.Json;
using Daytwo.AgentApi.Joining;
using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Crds.Backups.Status;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Operator;
using Daytwo.Operator.Fencing;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Status;

namespace Daytwo.Unit.Tests.Cli.Status;

/// <summary>A healthy cluster of a load balancer, three controllers and two workers, and the lines of a story that change it.</summary>
internal sealed class StoryCluster
{
    public static readonly string[] Machines = ["c0", "c1", "c2", "lb", "w0", "w1"];

    private static readonly RecordedMachine[] Controllers = [new("c0", "10.0.0.10"), new("c1", "10.0.0.11"), new("c2", "10.0.0.12")];

    private readonly Dictionary<string, HostStatus> _hosts = Machines.ToDictionary(name => name, Healthy);
    private readonly Dictionary<string, DateTimeOffset> _beats = Machines.ToDictionary(name => name, _ => Ago("5s"));
    private readonly Dictionary<string, bool> _nodes = new() { ["w0"] = true, ["w1"] = true };
    private readonly Dictionary<string, LeaseSpec> _leases = new() { [OperatorState.Name] = Held("operator-a", "1s") };
    private readonly Dictionary<string, string?> _ssh = [];
    private readonly Dictionary<string, DateTimeOffset?> _beatsSince = [];
    private readonly Dictionary<string, DateTimeOffset> _created = [];
    private readonly HashSet<string> _cordoned = [];
    private readonly HashSet<string> _fenced = [];
    private readonly Dictionary<string, string?> _ranges = [];
    private readonly List<HostTask> _tasks = [];
    private readonly List<NodeClaim> _claims = [];
    private readonly List<CertRotation> _rotations = [];
    private readonly List<NodeUpgrade> _upgrades = [];
    private readonly List<UpgradingHost> _upgrading = [];
    private string[] _withoutHost = [];
    private RecordedMachine[] _described = Controllers;
    private DateTimeOffset _stored = Ago("20s");
    private Condition _backupReady = new() { Type = ConditionTypes.Ready, Status = "True" };
    private int _replicas = 2;
    private string? _apiFailure;

    public static DateTimeOffset Now { get; } = new(2026, 12, 23, 9, 0, 0, TimeSpan.Zero);

    public ClusterObjects Objects
    {
        get
        {
            AskedMachine[] asked = [.. Machines.Where(name => _ssh.ContainsKey(name) || _apiFailure is not null).Select(Asked)];
            return _apiFailure is not null ? ClusterObjects.WithoutApi(_apiFailure, asked) : new ClusterObjects
            {
                EtcdBackups = new([Backup()]),
                Hosts = new([.. _hosts.Select(host => new Host { Metadata = HostMeta(host.Key), Status = host.Value })]),
                Heartbeats = new([.. _beats.Keys.Select(Heartbeat)]),
                Leases = new([.. _leases.Select(lease => new Lease { Metadata = Meta(lease.Key), Spec = lease.Value })]),
                Nodes = new([.. _nodes.Select(node => NodeOf(node.Key, node.Value))]),
                Deployments = new([new OperatorDeployment { Metadata = Meta(OperatorState.Name), Spec = new(_replicas) }]),
                HostTasks = new(_tasks),
                NodeClaims = new(_claims),
                CertRotations = new(_rotations),
                NodeUpgrades = new(_upgrading.Count == 0 ? _upgrades : [new() { Metadata = Meta("next"), Status = new() { Working = _upgrading } }]),
                DescribedEtcd = _described,
                Expected = new ExpectedMachines([.. Machines, .. _withoutHost], Ago("60m")),
                Asked = asked,
            };
        }
    }

    /// <summary>Lines begin with a machine, with 'all' for each, or with what else they are about.</summary>
    public void Apply(string line)
    {
        switch (line.Split(' '))
        {
            case ["all", .. var rest]:
                Array.ForEach(Machines, name => Change(name, rest));
                break;
            case ["operator", "renewed", var age]:
                _leases[OperatorState.Name] = Held("operator-a", age);
                break;
            case ["operator", "replicas", var count]:
                _replicas = int.Parse(count, CultureInfo.InvariantCulture);
                break;
            case ["operator", "never", "ran"]:
                _leases.Remove(OperatorState.Name);
                break;
            case ["command", .. var words]:
                _leases[Kinds.ControlPlaneLease] = Held(string.Join(' ', words), "1s");
                break;
            case ["backup", "stored", var age]:
                _stored = Ago(age);
                break;
            case ["backup", "fails", var reason, .. var words]:
                _backupReady = False(ConditionTypes.Ready, reason, words);
                break;
            case ["api", .. var words]:
                _apiFailure = string.Join(' ', words);
                break;
            case ["no", "Host", "for", .. var names]:
                _withoutHost = names;
                break;
            case ["described", .. var names]:
                _described = [.. Controllers.Where(machine => names.Contains(machine.Name))];
                break;
            case ["weekly", .. var status]:
                const string Spec = "{system: {updates: All}, repeat: true, window: {schedule: '0 1 * * 6', duration: 5h}}";
                var yaml = $"{{metadata: {{name: weekly}}, spec: {Spec}, status: {string.Join(' ', status)}}}";
                _upgrades.Add(JsonSerializer.Deserialize(YamlReader.ReadAll(yaml, "the story")[0], CrdsJson.Default.NodeUpgrade)!);
                break;
            case ["rotation", "key", var key]:
                _rotations.Add(new CertRotation { Metadata = Meta("keys"), Spec = new() { Key = Enum.Parse<KeyName>(key) } });
                break;
            case ["rotation", "fails", "on", var host, .. var words]:
                _rotations.Add(new CertRotation
                {
                    Metadata = Meta("all"),
                    Status = new() { Conditions = [False("Ready", "MachineFailed", words)], LastFailure = new() { Host = host } },
                });
                break;
            case [var name, .. var rest]:
                Change(name, rest);
                break;
        }
    }

    private void Change(string name, string[] words)
    {
        var host = _hosts[name];
        switch (words)
        {
            case ["heard", var age]:
                (_beats[name], host) = (Ago(age), host with { ReportedAt = Ago(age) });
                break;
            case ["back", "since", var age]:
                _beatsSince[name] = Ago(age);
                break;
            case ["unchanged", "since", var age]:
                host = host with { Health = host.Health! with { ChangedAt = Ago(age) } };
                break;
            case ["restoring", "since", var age]:
                host = host with { Health = host.Health! with { RestoreStepAt = Ago(age) } };
                break;
            case ["misses", .. var names]:
                var servers = names.Select(server => new HostBalancedServer { Name = server });
                host = host with { Health = host.Health! with { UnreachedApiServers = [.. servers] } };
                break;
            case ["old-agent", "reported", var age]:
                _beats.Remove(name);
                host = host with { Health = null, ReportedAt = Ago(age) };
                break;
            case ["never", "reported"]:
                _beats.Remove(name);
                host = new HostStatus { Role = host.Role };
                break;
            case ["has", "no", "heartbeat"]:
                _beats.Remove(name);
                break;
            case ["created", var age]:
                _created[name] = Ago(age);
                break;
            case ["beat", var age]:
                _beats[name] = Ago(age);
                break;
            case ["is", "of", "a", "pool"]:
                _claims.Add(new NodeClaim { Metadata = Meta(name) });
                break;
            case ["leaves", "its", "pool", "since", var age]:
                _claims.Add(new NodeClaim { Metadata = Meta(name) with { DeletionTimestamp = Ago(age) } });
                break;
            case ["task", "waits"]:
                _tasks[^1] = _tasks[^1] with { Status = new() { State = HostTaskState.Waiting } };
                break;
            case ["cannot", var job, .. var cause]:
                host = host with { Obstacles = [new HostObstacle { Job = job, Message = string.Join(' ', cause) }] };
                break;
            case ["node", "cordoned"]:
                _cordoned.Add(name);
                break;
            case ["node", "range", var range]:
                _ranges[name] = range == "none" ? null : range;
                host = host with { Conditions = [.. host.Conditions ?? [], new() { Type = ConditionTypes.PodNetwork, Status = "True" }] };
                break;
            case ["node", "fenced"]:
                _fenced.Add(name);
                break;
            case ["repair", "says", .. var message]:
                var labels = new Dictionary<string, string> { [Operations.RepairLabel] = name };
                _tasks[^1] = _tasks[^1] with { Metadata = _tasks[^1].Metadata with { Labels = labels } };
                RepairAttempt[] attempts = [new() { At = Now }];
                host = host with { Repair = new() { UnhealthySince = Now, Attempts = attempts, Message = string.Join(' ', message) } };
                break;
            case ["node", "deleted"]:
                _nodes.Remove(name);
                break;
            case ["node", "named", var other]:
                _nodes.Remove(name);
                _nodes[other] = true;
                break;
            case ["node", "NotReady"]:
                _nodes[name] = false;
                break;
            case ["task", var order, var age]:
                _tasks.Add(new HostTask
                {
                    Metadata = new ObjectMeta { Name = name, CreationTimestamp = Ago(age) },
                    Spec = order == "reboot" ? new() { Reboot = new() } : new() { Restart = new() },
                    Status = new() { State = HostTaskState.Running },
                });
                break;
            case ["is", "drained", "since", var age]:
                _upgrading.Add(new UpgradingHost { Name = name, StartedAt = Ago(age) });
                break;
            case ["was", "upgraded", var age]:
                _upgrading.Add(new UpgradingHost { Name = name, StartedAt = Ago("1h"), UpdatedAt = Ago(age) });
                break;
            case ["ssh", .. var failure]:
                _ssh[name] = failure is ["answers"] ? null : string.Join(' ', failure);
                break;
            case ["condition", var type, var reason, .. var message]:
                host = host with { Conditions = [.. host.Conditions ?? [], False(type, reason, message)] };
                break;
            case ["needs", "a", "reboot"]:
                host = host with { RebootRequired = true };
                break;
            case ["has", "unfinished", .. var packages]:
                host = host with { UnfinishedPackages = packages };
                break;
            case ["lacks", "the", "fix", "of", .. var package]:
                host = host with { MissingFixes = [string.Join(' ', package)] };
                break;
            case ["updates", "itself"]:
                host = host with { UpdatesItself = true };
                break;
            case ["runs", var release]:
                host = host with { KubernetesVersion = release };
                break;
            case ["members", .. var names]:
                host = host with { Health = host.Health! with { EtcdMembers = Peers(names) } };
                break;
            case ["holds", "next", "key", var key]:
                host = host with { Keys = [new HostKey { Name = Enum.Parse<KeyName>(key), Next = "key2" }] };
                break;
            case ["holds", "next", "CA", var authority]:
                host = host with { Authorities = [new HostAuthority { Name = Enum.Parse<AuthorityName>(authority), Successor = new() }] };
                break;
            default:
                host = WithFault(host, words);
                break;
        }

        _hosts[name] = host;
    }

    private static HostStatus WithFault(HostStatus host, string[] words)
    {
        var fault = new HostFault { Program = words[0], Unit = words[0] + ".service", Reason = words[1], Since = Ago("10s") };
        fault = words[2..] switch
        {
            [] => fault,
            ["planned", var age] => fault with { Planned = true, Since = Ago(age) },
            ["in", var folder] => fault with { Folder = folder, Detail = "3 of 260 MiB are free" },
            ["unit", .. var unit] => fault with { Unit = string.Join(' ', unit) },
            _ => throw new FormatException($"unknown line: {string.Join(' ', words)}"),
        };
        var members = fault is { Program: "etcd", Folder: null } ? null : host.Health!.EtcdMembers;
        return host with { Health = host.Health! with { Faults = [.. host.Health.Faults ?? [], fault], EtcdMembers = members } };
    }

    private Node NodeOf(string name, bool isReady) => new()
    {
        Metadata = Meta(name),
        Spec = new()
        {
            Unschedulable = _cordoned.Contains(name),
            Taints = _fenced.Contains(name) ? [FenceTaints.OutOfService] : null,
            PodCidr = _ranges.GetValueOrDefault(name),
        },
        Status = new() { Ready = isReady },
    };

    private ObjectMeta HostMeta(string name) =>
        _created.TryGetValue(name, out var created) ? Meta(name) with { CreationTimestamp = created } : Meta(name);

    private Lease Heartbeat(string name) =>
        new() { Metadata = Meta(name), Spec = new() { RenewTime = _beats[name], AcquireTime = _beatsSince.GetValueOrDefault(name) } };

    private AskedMachine Asked(string name)
    {
        var failure = _ssh.GetValueOrDefault(name);
        return new AskedMachine(name, _hosts[name].Role!.Value, $"ssh admin@{name}", failure is null ? _hosts[name].Health : null, failure)
        {
            User = "admin",
        };
    }

    private EtcdBackup Backup() => new()
    {
        Metadata = Meta("nightly"),
        Spec = new EtcdBackupSpec { Schedule = "0 2 * * *", Rpo = TimeSpan.FromMinutes(2) },
        Status = new EtcdBackupStatus
        {
            Conditions = [_backupReady, new() { Type = ConditionTypes.RpoMet, Status = "True" }],
            LastSuccess = new LastSuccess { StartedAt = Now.AddHours(-7), CompletedAt = Now.AddHours(-7), Revision = 7 },
            Continuous = new ContinuousStatus { Since = Now.AddHours(-7), Through = _stored },
            NextRunTime = Now.AddHours(17),
        },
    };

    private static HostStatus Healthy(string name)
    {
        var role = name[0] switch { 'c' => HostRole.Controller, 'w' => HostRole.Worker, _ => HostRole.Balancer };
        var isController = role == HostRole.Controller;
        return new HostStatus
        {
            Role = role,
            ReportedAt = Ago("30s"),
            KubernetesVersion = role == HostRole.Balancer ? null : "v1.36.3",
            Programs = isController ? [new HostProgram { Name = "etcd", Version = "3.6.16" }] : null,
            Etcd = isController ? new HostEtcdMember { Role = name == "c0" ? "Leader" : "Follower", DatabaseBytes = 20 << 20 } : null,
            Certificates = [new HostCertificate { Path = "/etc/pki/own.crt", ExpiresAt = Now.AddDays(name == "w1" ? 200 : 300) }],
            Health = new HostHealth { ChangedAt = Now, EtcdMembers = isController ? Peers(["c0", "c1", "c2"]) : null },
        };
    }

    private static HostEtcdPeer[] Peers(string[] names) =>
        [.. Controllers.Where(one => names.Contains(one.Name)).Select(one => new HostEtcdPeer { Address = $"https://{one.Address}:2380" })];

    private static Condition False(string type, string reason, string[] message) =>
        new() { Type = type, Status = "False", Reason = reason, Message = string.Join(' ', message), LastTransitionTime = Now };

    private static LeaseSpec Held(string holder, string age) =>
        new() { HolderIdentity = holder, RenewTime = Ago(age), LeaseDurationSeconds = 15 };

    private static ObjectMeta Meta(string name) => new() { Name = name, CreationTimestamp = Now.AddDays(-30) };

    /// <param name="age">Such as 5s or 4m; negative for the future.</param>
    private static DateTimeOffset Ago(string age) =>
        Now.AddSeconds(-int.Parse(age[..^1], CultureInfo.InvariantCulture) * (age[^1] == 'm' ? 60 : 1));
}
