using Daytwo.Cli.Restoring;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Cli.Tests.Restoring;

public sealed class RestoreDifferencesTests
{
    private static readonly DateTimeOffset Restored = new(2026, 12, 22, 4, 31, 7, TimeSpan.Zero);

    [Fact]
    public void Cluster_that_is_as_its_data_says_has_none() =>
        Assert.Empty(RestoreDifferences.Of([Machine("c0", HostRole.Controller), Machine("w0", HostRole.Worker)], [Node("w0")], [], [], Restored));

    [Fact]
    public void Machines_that_came_or_went_and_work_that_would_go_on_are_named_with_what_to_do()
    {
        var gone = Machine("w1", HostRole.Worker);
        gone = gone with { Status = gone.Status with { ReportedAt = Restored.AddMinutes(-10) } };
        var upgrade = new NodeUpgrade { Metadata = new ObjectMeta { Name = "next" }, Spec = new NodeUpgradeSpec { Version = "v1.37.1" } };
        var rotation = new CertRotation { Metadata = new ObjectMeta { Name = "all" }, Status = new CertRotationStatus { Due = 3 } };

        Assert.Equal(
            [
                "w1 has not reported since the restore, which can take some minutes: only if the machine is gone, take it out with 'daytwo cluster remove w1 --gone'",
                "w2 has no Node: 'systemctl restart kubelet' there registers it",
                "Node w9 has no machine with an agent: if it is gone, 'kubectl delete node w9'",
                "NodeUpgrade next will continue to v1.37.1: delete it if you no longer want that",
                "CertRotation all will continue: 3 certificates are due",
            ],
            RestoreDifferences.Of([gone, Machine("w2", HostRole.Worker)], [Node("w1"), Node("w9")], [upgrade], [rotation], Restored));
    }

    [Fact]
    public void Replacement_of_a_CA_that_the_restored_data_does_not_know_is_named()
    {
        var begun = new HostAuthority { Name = AuthorityName.Cluster, Certificates = ["old", "new"], Successor = new() };
        var host = Machine("c0", HostRole.Controller);
        host = host with { Status = host.Status with { Authorities = [begun] } };
        var known = new CertRotation { Spec = new CertRotationSpec { Authority = AuthorityName.Cluster } };

        var difference = Assert.Single(RestoreDifferences.Of([host], [], [], [], Restored));

        Assert.EndsWith("a CertRotation with spec.authority: Cluster continues it", difference, StringComparison.Ordinal);
        Assert.Empty(RestoreDifferences.Of([host], [], [], [known], Restored));
    }

    private static Host Machine(string name, HostRole role) => new()
    {
        Metadata = new ObjectMeta { Name = name },
        Status = new HostStatus { Role = role, ReportedAt = Restored.AddMinutes(1) },
    };

    private static Node Node(string name) => new() { Metadata = new ObjectMeta { Name = name } };
}
