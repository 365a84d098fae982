using System.Security.Cryptography;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;
using Daytwo.Unit.Tests.Bootstrap.Support;

namespace Daytwo.Unit.Tests.Bootstrap.Building;

/// <summary>The fields <c>versions</c> and <c>digests</c> of a spec.</summary>
public sealed class SpecVersionsTests : IDisposable
{
    private readonly TestCluster _cluster = new();

    [Theory]
    [InlineData("kubelet", "v1.36.3")]
    [InlineData("kube-apiserver", "v1.36.3")]
    [InlineData("etcd", "v3.6.16")]
    [InlineData("containerd", "v2.4.2")]
    public async Task Another_digest_in_the_spec_stops_apply_before_any_machine_gets_a_program(string program, string version)
    {
        var refused = await Assert.ThrowsAsync<BootstrapException>(() => _cluster.Apply(spec: Pin(program, version, new string('0', 64))));

        Assert.StartsWith($"digests.{program}.{version} is ", refused.Message, StringComparison.Ordinal);
        Assert.All(_cluster.Spec.Machines, machine => Assert.Empty(_cluster[machine.Name].Tree("/var/lib/daytwo/programs")));
    }

    [Fact]
    public async Task Right_digest_and_one_of_another_version_stop_nothing()
    {
        var digest = Convert.ToHexStringLower(SHA256.HashData("kubelet v1.36.3"u8));

        await _cluster.Apply(spec: Pin("kubelet", "v1.36.3", digest) with { Workers = [_cluster.Spec.Workers[0]] });
        await _cluster.Apply(spec: Pin("kubelet", "v1.36.4", new string('0', 64)));

        Assert.All(["w0", "w1"], worker => Assert.True(_cluster[worker].Files.Exists("/var/lib/daytwo/programs/" + digest)));
    }

    [Theory]
    [InlineData("v1.37.1", true)]
    [InlineData("v1.36.10", true)]
    [InlineData("v1.36.3", false)]
    [InlineData("v1.35.4", false)]
    public async Task Plan_prints_the_line_for_a_spec_whose_versions_are_behind(string running, bool isBehind)
    {
        const string program = "/usr/local/bin/kube-apiserver";
        await _cluster.Apply();
        _cluster["c0"].Run(7, "kube-apiserver.service", program);
        _cluster["c0"].Files.Link(program, _cluster["c0"].Files.Locate("/upgraded"));
        _cluster["c0"].Write("/upgraded", $"#!/bin/sh\necho Kubernetes {running}\n");
        File.SetUnixFileMode(_cluster["c0"].Files.Locate("/upgraded"), UnixFileMode.UserRead | UnixFileMode.UserExecute);
        var warnings = new List<string>();

        await new ClusterBuilder(_cluster.Spec, _cluster.Open, _cluster, TimeProvider.System, (_, _) => { }) { Warn = warnings.Add }
            .PlanCluster(default);

        Assert.Equal(isBehind ? 1 : 0, warnings.Count);
        Assert.All(warnings, warning => Assert.Equal(
            _cluster.Spec.Versions with { Kubernetes = running },
            SpecReader.Read(SpecSample.Text + warning.Split('\n')[^1], "the corrected spec").Versions));
    }

    public void Dispose() => _cluster.Dispose();

    private ClusterSpec Pin(string program, string version, string digest) => _cluster.Spec with
    {
        Digests = new Dictionary<string, IReadOnlyDictionary<string, string>>
        {
            [program] = new Dictionary<string, string> { [version] = digest },
        },
    };
}
