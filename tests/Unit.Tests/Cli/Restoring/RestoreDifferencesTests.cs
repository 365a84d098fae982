using Daytwo.Cli.Restoring;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Unit.Tests.Cli.Restoring;

public sealed class RestoreDifferencesTests
{
    private static readonly DateTimeOffset Restored = new(2026, 12, 22, 4, 31, 7, TimeSpan.Zero);

    [Fact]
    public void Cluster_that_is_as_its_data_says_has_none() =>
        Assert.Empty(Of(new HeldWork(), [Machine("c0", HostRole.Controller), Machine("w0", HostRole.Worker)], Node("w0")));

    [Fact]
    public void Machines_that_came_or_went_and_work_that_would_go_on_are_named_with_what_to_do()
    {
        var gone = Machine("w1", HostRole.Worker);
        gone = gone with { Status = gone.Status with { ReportedAt = Restored.AddMinutes(-10) } };
        var upgrade = new NodeUpgrade { Metadata = new ObjectMeta { Name = "next" }, Spec = new NodeUpgradeSpec { Version = "v1.37.1" } };
        var rotation = new CertRotation { Metadata = new ObjectMeta { Name = "all" }, Status = new CertRotationStatus { Due = 3 } };

        Assert.Equal(
            [
                "w1 has not reported since the restore: only if the machine is gone, run 'daytwo cluster remove w1 --gone -f cluster.yaml'",
                "w2 has no Node: 'systemctl restart kubelet' there registers it",
                "Node w9 has no machine with an agent: if it is gone, 'kubectl delete node w9'",
                "NodeUpgrade next will continue to v1.37.1: delete it if you no longer want that",
                "CertRotation all will continue: 3 certificates are due",
            ],
            Of(new HeldWork { Upgrades = [upgrade], Rotations = [rotation] }, [gone, Machine("w2", HostRole.Worker)], Node("w1"), Node("w9")));
    }

    [Theory]
    [InlineData("v1.37.1", "^w0 has kubelet v1.37.1, .* to v1.36.3 takes it back$"), InlineData("v1.36.9", "^$")]
    public void Kubelet_of_a_newer_minor_release_is_named(string kubelet, string expected)
    {
        var c0 = Machine("c0", HostRole.Controller);
        c0 = c0 with { Status = c0.Status with { Programs = [new() { Name = "kube-apiserver", Version = "1.36.3" }] } };
        var node = Node("w0") with { Status = new() { NodeInfo = new() { KubeletVersion = kubelet } } };

        Assert.Matches(expected, string.Concat(Of(new HeldWork(), [c0, Machine("w0", HostRole.Worker)], node)));
    }

    [Fact]
    public void Replacement_of_a_CA_that_the_restored_data_does_not_know_is_named()
    {
        var begun = new HostAuthority { Name = AuthorityName.Cluster, Certificates = ["old", "new"], Successor = new() };
        var host = Machine("c0", HostRole.Controller);
        host = host with { Status = host.Status with { Authorities = [begun] } };
        var known = new CertRotation { Spec = new CertRotationSpec { Authority = AuthorityName.Cluster } };

        var difference = Assert.Single(Of(new HeldWork(), [host]));

        Assert.EndsWith("a CertRotation with spec.authority: Cluster continues it", difference, StringComparison.Ordinal);
        Assert.StartsWith("CertRotation ", Assert.Single(Of(new HeldWork { Rotations = [known] }, [host])), StringComparison.Ordinal);
    }

    [Fact]
    public void Rotation_of_a_key_that_the_restored_data_does_not_know_is_named_although_an_earlier_one_is_complete()
    {
        var host = Machine("c0", HostRole.Controller);
        host = host with { Status = host.Status with { Keys = [new HostKey { Name = KeyName.Encryption, Next = "new" }] } };
        var earlier = Rotation("earlier", new CertRotationSpec { Key = KeyName.Encryption }, AuthorityPhase.Complete);

        var difference = Assert.Single(Of(new HeldWork { Rotations = [earlier] }, [host]));

        Assert.EndsWith("a CertRotation with spec.key: Encryption continues it", difference, StringComparison.Ordinal);
    }

    [Fact]
    public void Rotations_are_named_although_no_certificate_is_due()
    {
        CertRotation[] rotations =
        [
            Rotation("secrets", new CertRotationSpec { Key = KeyName.Encryption }, null),
            Rotation("ca", new CertRotationSpec { Authority = AuthorityName.Etcd, Paused = true }, AuthorityPhase.Trusting),
            Rotation("done", new CertRotationSpec { Key = KeyName.ServiceAccounts }, AuthorityPhase.Complete),
            new() { Metadata = Named("old"), Status = new CertRotationStatus { Due = 0, NextRenewalAt = Restored.AddDays(-1) } },
            new() { Metadata = Named("fresh"), Status = new CertRotationStatus { Due = 0, NextRenewalAt = Restored.AddDays(1) } },
        ];

        Assert.Equal(
            [
                "CertRotation secrets will continue: it replaces the Encryption key",
                "CertRotation ca will continue once spec.paused is false: it replaces the Etcd CA (phase Trusting)",
                "CertRotation old will continue: certificates may have become due since the snapshot",
            ],
            Of(new HeldWork { Rotations = rotations }, []).Select(line => line.Split(", which")[0]));
    }

    [Fact]
    public void Tasks_since_the_restore_defragmentations_pools_and_pruning_are_named()
    {
        var (c0, c1) = (Machine("c0", HostRole.Controller), Machine("c1", HostRole.Controller));
        c0 = c0 with { Status = c0.Status with { RestoreEpoch = 7, Defragmentation = new() { Waiting = "restored" } } };
        c1 = c1 with { Status = c1.Status with { RestoreEpoch = 7 } };
        var held = new HeldWork
        {
            Tasks = [new() { Metadata = Named("c0"), Spec = new() { RestoreEpoch = 7 } }, new() { Metadata = Named("c1") }],
            Pools = [new() { Metadata = Named("spot") }],
            Backups =
            [
                new() { Metadata = Named("prod"), Spec = new() { Retention = new(), Drill = new() } },
                new() { Metadata = Named("changes"), Spec = new() { Continuous = new() } },
                new(),
            ],
        };

        Assert.Equal(
            [
                "HostTask c0 will run: delete it if you no longer want that",
                "the etcd member of c0 will be defragmented",
                "NodePool spot will start and terminate workers",
                "EtcdBackup prod will delete the snapshots that spec.retention does not keep, and run restore tests",
                "EtcdBackup changes will delete the stored changes that are older than spec.continuous.keep",
            ],
            Of(held, [c0, c1]));
    }

    private static IReadOnlyList<string> Of(HeldWork held, Host[] hosts, params Node[] nodes) =>
        RestoreDifferences.Of(new(hosts, null), nodes, held, Restored, Restored.AddMinutes(2));

    private static ObjectMeta Named(string name) => new() { Name = name };

    private static CertRotation Rotation(string name, CertRotationSpec spec, AuthorityPhase? phase) =>
        new() { Metadata = Named(name), Spec = spec, Status = new() { Authority = new AuthorityProgress { Phase = phase } } };

    private static Host Machine(string name, HostRole role) => new()
    {
        Metadata = new ObjectMeta { Name = name },
        Status = new HostStatus { Role = role, ReportedAt = Restored.AddMinutes(1) },
    };

    private static Node Node(string name) => new() { Metadata = new ObjectMeta { Name = name } };
}
