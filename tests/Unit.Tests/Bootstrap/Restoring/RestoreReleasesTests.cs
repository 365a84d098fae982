using Daytwo.Agent.Procedures.Restoring;
using Daytwo.AgentApi.Restoring;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Restoring;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Unit.Tests.Bootstrap.Restoring;

/// <summary>Releases of several machines are separated by spaces.</summary>
public sealed class RestoreReleasesTests
{
    private const string Line = "versions: {kubernetes: v1.36.3, etcd: v3.6.16, containerd: v2.4.2}";

    private readonly ClusterSpec _spec = SpecReader.Read(SpecSample.Text, "the sample") with
    {
        Versions = new VersionsSpec { Kubernetes = "v1.35.4", Etcd = "v3.5.35", Containerd = "v2.4.2" },
    };

    /// <summary>The manifest knows it, or only the Hosts do; a moment comes after the upgrade; the Hosts have not reported since.</summary>
    [Theory]
    [InlineData("v1.36.3+build", "")]
    [InlineData(null, "1.36.3 1.36.3")]
    [InlineData("v1.36", "1.36.3 1.36.3")]
    [InlineData("v1.35.4", "1.36.3 1.36.3")]
    [InlineData("v1.36.3", "1.35.4 1.35.4")]
    public void Newer_minor_release_is_refused_with_the_line_for_the_spec(string? manifest, string hosts)
    {
        var found = Compare(manifest, hosts, "1.35.4 1.35.4");

        Assert.Contains("v1.36.3, and the control plane machines have v1.35.4", found.Problems[0], StringComparison.Ordinal);
        Assert.Contains(Line, found.Problems[1].Split('\n'));
        Assert.Contains("daytwo cluster destroy", found.Problems[1], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("v1.36.3", "1.36.0 1.36.0")]
    [InlineData("v1.35.4", "1.36.3 1.36.3")]
    [InlineData("v1.36.3", "1.35.4 1.36.3")]
    public void Same_or_older_minor_release_passes_also_in_the_middle_of_an_upgrade(string manifest, string machines)
    {
        var found = Compare(manifest, "", machines);

        Assert.Empty(found.Problems.Concat(found.Warnings));
    }

    [Theory]
    [InlineData("v1.36.3", "1.35.4 1.36.3", "1.35.4", "", "was being upgraded to Kubernetes v1.36.3")]
    [InlineData("v1.35.4", "", "1.37.1", "", "does not support skipping a minor release")]
    [InlineData("v1.36.3", "", "", "", "does not name its release")]
    [InlineData(null, "", "1.35.4", "1.35.0", "does not say which Kubernetes release wrote it")]
    [InlineData(null, "", "1.35.4", "1.35.0 1.36.3", Line)]
    public void What_is_not_certain_is_a_warning(string? manifest, string hosts, string machines, string kubelets, string warning)
    {
        var found = Compare(manifest, hosts, machines, kubelets);

        Assert.Empty(found.Problems);
        Assert.Contains(warning, Assert.Single(found.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public void Older_etcd_alone_gets_the_line_too() =>
        Assert.Contains(Line, Assert.Single(Compare("v1.36.3", "", "1.36.3", etcd: "3.5.35").Problems).Split('\n'));

    [Theory]
    [InlineData("v1.35.4", "key", null, "v1.35.4")]
    [InlineData("v1.35.4", null, null, "is not signed")]
    [InlineData("v1.35.4", null, "1.35.9", "v1.35.9")]
    [InlineData("v1.36.3", "key", "1.35.4", "v1.35.4 cannot read what v1.36.3 wrote")]
    [InlineData("v1.35.4", "key", "1.37.1", "would skip a minor release")]
    [InlineData("v1.36", "key", null, "names no patch release")]
    [InlineData("v1.36", "key", "1.35.4", "v1.35.4 cannot read what v1.36 wrote")]
    [InlineData("v1.36", "key", "1.36.3", "v1.36.3")]
    [InlineData(null, "key", null, "does not say which release")]
    public void Release_that_comes_back_is_signed_or_named(string? manifest, string? key, string? named, string expected)
    {
        var releases = new RestoreReleases(_spec, RestoreDecisionsTests.Snapshot with { KubernetesVersion = manifest, KeyId = key }, null);
        var (machines, members) = (new Dictionary<string, string> { ["c0"] = "1.37.1" }, new Dictionary<string, RestorableMember>());
        string? chosen = null;

        var refusal = Record.Exception(() => chosen = releases.Compare(machines, members, new(SnapshotSurvey.Release(named))).Kubernetes);

        Assert.Contains(expected, chosen ?? refusal?.Message, StringComparison.Ordinal);
        Assert.Equal(expected.Contains(' ', StringComparison.Ordinal), refusal is BootstrapException);
    }

    private RestoreFindings Compare(string? manifest, string hosts, string machines, string kubelets = "", string etcd = "3.6.16")
    {
        var survey = new SnapshotSurvey(1, 1, new SnapshotDemands(0, []), Releases(hosts), Releases(kubelets));
        return new RestoreReleases(_spec, RestoreDecisionsTests.Snapshot with { KubernetesVersion = manifest }, survey).Compare(
            machines.Split(' ').Index().ToDictionary(machine => $"c{machine.Index}", machine => machine.Item),
            new Dictionary<string, RestorableMember> { ["c0"] = new("c0", "", etcd, "/var/lib/etcd", 0) });

        static Version[] Releases(string text) => [.. text.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(Version.Parse)];
    }
}
