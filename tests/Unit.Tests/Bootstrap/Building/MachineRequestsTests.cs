using System.Security.Cryptography;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.State;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;
using Daytwo.Pki.Issuing;

namespace Daytwo.Unit.Tests.Bootstrap.Building;

public sealed class MachineRequestsTests : IDisposable
{
    private const string Path = "/etc/kubernetes/pki/kubelet-client.pem";

    private static readonly ClusterSpec Spec = SpecReader.Read(SpecSample.Text, "the sample");

    private static readonly CertificateProfile Kubelet = new() { CommonName = "system:node:w0", Organizations = ["system:nodes"], Client = true };

    private readonly ECDsa _key = ECDsa.Create(ECCurve.NamedCurves.nistP256);

    [Fact]
    public void Machine_gets_what_the_spec_has_for_it_and_for_as_long()
    {
        var asked = Asked(Kubelet) with { Validity = TimeSpan.FromDays(3650) };

        var checkedOne = Assert.Single(MachineRequests.Check(State(), [asked]));

        Assert.Equal((Kubelet.Validity, true, asked.Request), (checkedOne.Validity, checkedOne.OnlyJudged, checkedOne.Request));
    }

    [Fact]
    public void Machine_that_asks_for_anything_else_gets_nothing()
    {
        SigningRequest[] others =
        [
            Asked(Kubelet with { Organizations = ["system:masters"] }),
            Asked(Kubelet with { CommonName = "system:node:w1" }),
            Asked(Kubelet with { Server = true, DnsNames = ["kubernetes"] }),
            Asked(Kubelet) with { Signer = Authority.Etcd },
            Asked(Kubelet) with { Path = "/etc/kubernetes/pki/another.pem" },
            Asked(Kubelet) with { Request = "" },
        ];

        Assert.All(others, asked => Assert.Contains(
            "w0 asks for another certificate", Assert.Throws<BootstrapException>(() => MachineRequests.Check(State(), [asked])).Message, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("w0", "system:node:w0", "system:nodes", "w0 w0.example.com 10.240.0.20", null)]
    [InlineData("w0", "w0", "", "w0", null)]
    [InlineData("w0", "system:kube-proxy", "system:node-proxier", "", null)]
    [InlineData("w0", "admin", "system:masters", "", "w0 does not get a certificate for 'O=system:masters, CN=admin'")]
    [InlineData("w0", "system:node:w1", "system:nodes", "", "w0 does not get a certificate for 'O=system:nodes, CN=system:node:w1'")]
    [InlineData("w0", "w0", "", "w0 kubernetes.default.svc", "kubernetes.default.svc belongs to the API or another machine")]
    [InlineData("w0", "w0", "", "10.32.0.1", "10.32.0.1 belongs to the API or another machine")]
    [InlineData("w0", "w0", "", "c0.", "c0. belongs to the API or another machine")]
    [InlineData("w0", "w0", "", "*.svc", "*.svc belongs to the API or another machine")]
    [InlineData("c0", "kube-apiserver", "", "kubernetes 10.32.0.1", null)]
    public void Worker_renews_what_is_its_own_and_keeps_further_names(
        string machine, string name, string group, string names, string? objection)
    {
        var all = names.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var profile = new CertificateProfile
        {
            CommonName = name,
            Organizations = group.Length > 0 ? [group] : [],
            DnsNames = [.. all.Where(one => !char.IsAsciiDigit(one[0]))],
            Addresses = [.. all.Where(one => char.IsAsciiDigit(one[0]))],
            Server = true,
            Client = true,
        };

        Assert.StartsWith(objection ?? "nothing", MachineRequests.Objection(Spec, machine, Asked(profile)) ?? "nothing", StringComparison.Ordinal);
    }

    public void Dispose() => _key.Dispose();

    private static HostState State() => new("w0") { Certificates = [new WantedCertificate(Path, Authority.Cluster, Kubelet)] };

    private SigningRequest Asked(CertificateProfile profile) => new(Path, Authority.Cluster, profile.Request(_key));
}
