using Daytwo.AgentApi.Joining;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator;
using Daytwo.Runtime;
using Daytwo.Runtime.Informers;
using Daytwo.Status.Notifications;

namespace Daytwo.Status.Dashboard.Serving;

/// <summary>Keeps what the page shows as the API has it, with the rights of the user.</summary>
internal sealed class ClusterFeed
{
    private readonly string _name;
    private readonly TimeProvider _time;
    private readonly Followed<EtcdBackup> _backups;
    private readonly Followed<EtcdSnapshot> _snapshots;
    private readonly Followed<Host> _hosts;
    private readonly Followed<NodePool> _pools;
    private readonly Followed<NodeUpgrade> _upgrades;
    private readonly Followed<CertRotation> _rotations;
    private readonly Followed<AdmissionRule> _rules;
    private readonly Followed<ConfigMap> _description;
    private readonly Followed<Node> _nodes;
    private readonly Followed<NodeClaim> _claims;
    private readonly Followed<HostTask> _tasks;
    private readonly Followed<Lease> _leases;
    private readonly Followed<Lease> _heartbeats;
    private readonly Followed<OperatorDeployment> _deployments;
    private readonly Followed<ConfigMap> _ledgers;
    private readonly Followed<ClusterEvent> _events;
    private long _version;

    /// <param name="name">What the reader calls the cluster.</param>
    public ClusterFeed(string name, KubernetesClient client, RuntimeServices services)
    {
        (_name, _time) = (name, services.Time);
        _backups = new(client, Kinds.EtcdBackups, services, Changed);
        _snapshots = new(client, Kinds.EtcdSnapshots, services, Changed);
        _hosts = new(client, Kinds.Hosts, services, Changed);
        _pools = new(client, Kinds.NodePools, services, Changed);
        _upgrades = new(client, Kinds.NodeUpgrades, services, Changed);
        _rotations = new(client, Kinds.CertRotations, services, Changed);
        _rules = new(client, Kinds.AdmissionRules, services, Changed);
        var description = new InformerOptions { Namespace = JoinOrder.Namespace, FieldSelector = "metadata.name=" + JoinOrder.Cluster };
        _description = new(client, ConfigMap.Resource, services, Changed, description);
        _nodes = new(client, Node.Resource, services, Changed);
        _claims = new(client, Kinds.NodeClaims, services, Changed);
        _tasks = new(client, Kinds.HostTasks, services, Changed);
        _events = new(client, ClusterEvent.Resource, services, Changed, new InformerOptions { Namespace = ClusterEvent.Namespace });
        var own = new InformerOptions { Namespace = Kinds.SecretsNamespace };
        var deployment = own with { FieldSelector = "metadata.name=" + OperatorState.Name };
        _deployments = new(client, OperatorDeployment.Resource, services, Changed, deployment);
        _ledgers = new(client, ConfigMap.Resource, services, Changed, own with { FieldSelector = "metadata.name=" + LedgerStore.Name });
        // Leases are renewed all the time, and matter only by the clock. The page is rendered anew for that anyway.
        _leases = new(client, Lease.Resource, services, () => { }, own);
        _heartbeats = new(client, Lease.Resource, services, () => { }, new InformerOptions { Namespace = Kinds.HeartbeatNamespace });
    }

    /// <summary>Grows with every change.</summary>
    public long Version => Interlocked.Read(ref _version);

    /// <summary>Whether everything has been read once.</summary>
    public bool IsKnown =>
        _backups.IsKnown && _snapshots.IsKnown && _hosts.IsKnown && _pools.IsKnown
        && _upgrades.IsKnown && _rotations.IsKnown && _rules.IsKnown && _description.IsKnown && _events.IsKnown && _ledgers.IsKnown
        && _nodes.IsKnown && _claims.IsKnown && _tasks.IsKnown && _leases.IsKnown && _heartbeats.IsKnown && _deployments.IsKnown;

    /// <summary>Follows the cluster until cancelled, which is no exception.</summary>
    public async Task Run(CancellationToken ct) =>
        await Task.WhenAll(
            _backups.Run(ct), _snapshots.Run(ct), _hosts.Run(ct), _pools.Run(ct),
            _upgrades.Run(ct), _rotations.Run(ct), _rules.Run(ct), _description.Run(ct), _events.Run(ct), _ledgers.Run(ct),
            _nodes.Run(ct), _claims.Run(ct), _tasks.Run(ct), _leases.Run(ct), _heartbeats.Run(ct), _deployments.Run(ct))
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    public PageInput Read() =>
        new(
            _name,
            new ClusterObjects
            {
                EtcdBackups = _backups.Now,
                Hosts = _hosts.Now,
                NodePools = _pools.Now,
                NodeUpgrades = _upgrades.Now,
                CertRotations = _rotations.Now,
                AdmissionRules = _rules.Now,
                Nodes = _nodes.Now,
                NodeClaims = _claims.Now,
                HostTasks = _tasks.Now,
                Leases = _leases.Now,
                Heartbeats = _heartbeats.Now,
                Deployments = _deployments.Now,
                Ledgers = _ledgers.Now,
            }.DescribedBy(_description.Now),
            _snapshots.Now,
            _time.GetUtcNow())
        {
            Events = _events.Now,
            Failure = _backups.Failure ?? _hosts.Failure ?? _rules.Failure,
        };

    private void Changed() => Interlocked.Increment(ref _version);
}
