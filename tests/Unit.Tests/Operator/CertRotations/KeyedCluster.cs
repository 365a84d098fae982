using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.CertRotations;
using Daytwo.Operator.Hosts;
using Daytwo.Unit.Tests.Operator.Hosts;

namespace Daytwo.Unit.Tests.Operator.CertRotations;

/// <summary>
/// Three apiservers that do what they are told, without any guard of their own. Reports are late, effects get lost and tasks fail half-way.
/// After every step, each running apiserver must be able to read everything.
/// </summary>
internal sealed class KeyedCluster
{
    private readonly Random _random;
    private readonly Server[] _servers;
    private readonly HashSet<string> _stored = ["old"];
    private DateTimeOffset _now = DateTimeOffset.UnixEpoch;
    private HostTask? _task;

    public KeyedCluster(KeyName name, int seed = 0)
    {
        (_random, Spec) = (new Random(seed), new CertRotationSpec { Key = name });
        var key = new HostKey { Name = name, Active = "old", Trusted = ["old"] };
        _servers = [.. Enumerable.Range(0, 3).Select(index => new Server($"c{index}") { Files = key, Running = key })];
    }

    public CertRotationSpec Spec { get; set; }

    public CertRotationStatus Status { get; private set; } = new();

    /// <summary>Adds to what machines report.</summary>
    public Func<HostKey, HostKey> Reported { get; set; } = key => key;

    /// <summary>What the worker a0 reports at a time; null when there is no worker.</summary>
    public Func<DateTimeOffset, HostStatus>? Worker { get; set; }

    /// <summary>Null when the cluster has no sealed copy.</summary>
    public SealedKeyStore? Copies { get; init; }

    /// <summary>The phase, the new key and the order of every decision that gave one.</summary>
    public List<string> Story { get; } = [];

    /// <summary>The machines whose etcd was defragmented after the last old key had gone.</summary>
    public HashSet<string> Defragmented { get; } = [];

    /// <summary>What machines report as status.rotations.</summary>
    public IReadOnlyList<string>? Rotations { get; set; }

    public AuthorityPhase? Phase => Status.Authority?.Phase;

    public string? Message => Status.Conditions!.Single(condition => condition.Type == ConditionTypes.Ready).Message;

    public IEnumerable<string> Trusted => _servers.SelectMany(server => server.Running.Trusted!).Distinct();

    public void Run(int steps = 1500)
    {
        for (var step = 0; step < steps && Phase != AuthorityPhase.Complete; step++)
        {
            _now += TimeSpan.FromSeconds(30);
            Array.ForEach(Array.FindAll(_servers, server => server.Report is null || _random.Next(3) > 0), Report);
            Copies?.Store([.. _servers.Select(server => server.Report!)]);
            Decide();
            _now += TimeSpan.FromSeconds(1);
            Work();
            _stored.UnionWith(_servers.Select(server => server.Running.Active!));
            var needed = Spec.Key == KeyName.Encryption ? _stored : _servers.Select(server => server.Running.Active!);
            Assert.All(_servers, server => Assert.Empty(needed.Except(server.Running.Trusted!)));
            if (Copies is { } copies && !Spec.Undo)
            {
                var isReadable = _stored.All(key => key == "old" || copies.Trusts(key));
                Assert.True(Spec.Key != KeyName.Encryption || isReadable, "no stored copy reads etcd");
                Assert.True(_servers.All(server => server.Files.Trusted!.Contains("old")) || copies.Uses("new"), "the old key went first");
            }
        }
    }

    /// <summary>The object is deleted, and created with the same name.</summary>
    public void Recreate() => (Status, _task) = (new CertRotationStatus(), null);

    private void Report(Server server)
    {
        var status = new HostStatus
        {
            Role = HostRole.Controller,
            ReportedAt = _now,
            Keys = [Reported(server.Files)],
            Rotations = Rotations,
            Etcd = new HostEtcdMember { MemberID = server.Name, Role = server == _servers[0] ? "Leader" : "Follower" },
            Programs = [new HostProgram { Name = "kube-apiserver", Unit = "api.service" }],
        };
        var isChanging = _task is { Status.State: HostTaskState.Running } && _task.Metadata.Name == server.Name;
        status = Copies?.Report(server.Name, status, server.Files, isChanging) ?? status;
        server.Report = new Host { Metadata = new ObjectMeta { Name = server.Name }, Status = status };
    }

    private void Decide()
    {
        var rotation = new CertRotation { Metadata = new ObjectMeta { Name = "keys" }, Spec = Spec, Status = Status };
        var reports = _servers.Select(one => one.Report!).ToList();
        if (Worker is not null)
        {
            reports.Add(new Host { Metadata = new ObjectMeta { Name = "a0" }, Status = Worker(_now) });
        }

        var hosts = HostFilter.Apply(reports, Described.Cluster("c0", "c1", "c2")).All;
        var seen = new RotationSeen(rotation, hosts, _task, true) { Backups = Copies is null ? [] : [Copies.Backup] };
        var decision = RotationDecisions.Decide(seen, _now);
        Status = decision.Status;
        if (decision.Effect is MachineEffect.Order { Host.Metadata.Name: var host, Spec.Key: var key })
        {
            Story.Add($"{Phase} {Status.Authority?.Signer}: {host} {key?.Step} {key?.Id} {string.Join(',', key?.Receivers?.Keys ?? [])}");
        }

        _task = (_random.Next(4) == 0 ? null : decision.Effect) switch
        {
            MachineEffect.Order order => new HostTask { Metadata = order.Host.Metadata, Spec = order.Spec },
            MachineEffect.Clear => null,
            _ => _task,
        };
    }

    /// <summary>First the files change, and a step later the apiserver restarts.</summary>
    private void Work()
    {
        if (_task is { Status.State: null, Spec.Defragment: { } member })
        {
            var works = _random.Next(4) > 0;
            Defragmented.UnionWith(works && Trusted.Count() == 1 ? [member.MemberID] : []);
            _task = _task with { Status = new() { State = works ? HostTaskState.Succeeded : HostTaskState.Failed, CompletedAt = _now } };
        }

        if (_task is not { Status.State: null or HostTaskState.Running, Spec.Key: { } order })
        {
            return;
        }

        var server = _servers.Single(one => one.Name == _task.Metadata.Name);
        var status = new HostTaskStatus { State = HostTaskState.Failed, CompletedAt = _now };
        if (_task.Status.State is null)
        {
            (server.Files, status) = (Change(server.Files, order), new HostTaskStatus { State = HostTaskState.Running });
        }
        else if (_random.Next(12) > 0)
        {
            server.Running = server.Files = server.Files with { RestartPending = null };
            var left = order.Step == KeyStep.Rewrite ? _random.Next(2) : 1;
            _stored.RemoveWhere(_ => left == 0);
            status = status with
            {
                State = HostTaskState.Succeeded,
                Sealed = order.Receivers,
                Rewrite = new RewriteProgress { Left = left, Revision = 7 },
            };
        }

        _task = _task with { Status = status };
    }

    private static HostKey Change(HostKey key, KeyOrder order) => order.Step switch
    {
        KeyStep.Prepare or KeyStep.Receive => key with { Previous = "old", Next = "new" },
        KeyStep.Trust => key with { Trusted = [.. key.Trusted!.Union([order.Id!])], RestartPending = true },
        KeyStep.Use => key with { Active = order.Id, RestartPending = true },
        KeyStep.Drop => key with { Trusted = [.. key.Trusted!.Except([order.Id!])], Previous = null, Next = null, RestartPending = true },
        _ => key,
    };

    private sealed class Server(string name)
    {
        public string Name => name;

        public required HostKey Files { get; set; }

        public required HostKey Running { get; set; }

        public Host? Report { get; set; }
    }
}
