using Daytwo.AgentApi.Joining;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;

namespace Daytwo.Unit.Tests.Operator.Hosts;

public sealed class MissingHostsTests
{
    private static readonly RecordedCluster Cluster = new()
    {
        Balancer = new RecordedMachine("lb", "10.240.0.5"),
        Controllers = [new RecordedMachine("c0", "10.240.0.10")],
        Workers = [new RecordedMachine("w1", "10.240.0.21")],
        Network = new RecordedNetwork("10.200.0.0/16", "10.32.0.0/24", null),
    };

    [Fact]
    public void Described_machines_get_their_hosts()
    {
        Assert.Equal(["lb", "w1"], Names(MissingHosts.Of(Cluster, [], [], [Host("c0")])));
        Assert.Empty(MissingHosts.Of(Cluster, [], [], [Host("lb"), Host("c0"), Host("w1")]));
        Assert.Empty(MissingHosts.Of(null, [], [], []));
    }

    /// <summary>Controllers take a machine that has a Host for one that is in the cluster, and sign no first certificates for it.</summary>
    [Fact]
    public void Machine_of_a_pool_gets_its_host_when_it_has_joined()
    {
        var claim = new NodeClaim { Metadata = new ObjectMeta { Name = "pool-1", Uid = "1" } };
        var node = new Node { Metadata = new ObjectMeta { Name = "pool-1" } };
        var ending = claim with { Metadata = claim.Metadata with { DeletionTimestamp = DateTimeOffset.UnixEpoch } };

        Assert.Empty(MissingHosts.Of(null, [claim], [], []));
        Assert.Empty(MissingHosts.Of(null, [ending], [node], []));
        var owner = Assert.Single(Assert.Single(MissingHosts.Of(null, [claim], [node], [])).Metadata!.OwnerReferences!);
        Assert.Equal(("NodeClaim", "pool-1", "1"), (owner.Kind, owner.Name, owner.Uid));
    }

    /// <summary>The restored description may list machines that are gone.</summary>
    [Fact]
    public void After_a_restore_nobody_comes_back_until_a_person_has_looked()
    {
        Assert.Empty(MissingHosts.Of(Cluster, [], [], [Host("c0", restored: 7, looked: 0)]));
        Assert.All(MissingHosts.Of(Cluster, [], [], [Host("c0", restored: 7, looked: 7)]), host => Assert.Equal(7, host.Spec!.RestoreEpoch));
    }

    private static IEnumerable<string?> Names(IEnumerable<Daytwo.Crds.Writes.HostWrite> hosts) => hosts.Select(host => host.Metadata!.Name);

    private static Host Host(string name, long restored = 0, long looked = 0) => new()
    {
        Metadata = new ObjectMeta { Name = name },
        Spec = new HostSpec { RestoreEpoch = looked },
        Status = new HostStatus { RestoreEpoch = restored },
    };
}
