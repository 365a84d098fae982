using Daytwo.Agent.Procedures.Renewal;
using Daytwo.AgentApi.Authorities;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.State;
using Daytwo.Pki;
using Daytwo.Unit.Tests.Machines.Support;

namespace Daytwo.Unit.Tests.Machines.Renewal;

public sealed class NextCertificateTests : IDisposable
{
    private const string Node = "system:node:w0", Proxy = "system:kube-proxy";
    private const string Client = "kubelet --kubeconfig=/a.conf", Server = "kubelet --tls-cert-file=/a.crt";

    private readonly HandBuiltMachine _machine = new();

    public void Dispose() => _machine.Dispose();

    /// <summary>The present one has a name and both uses. What is expected: common name, organizations, names, uses.</summary>
    [Theory]
    [InlineData(Client, Node, "acme system:nodes system:x", Node + "|system:nodes system:x||client")]
    [InlineData(Client, Node, "acme", Node + "|acme||client")]
    [InlineData(Client, "me", "acme system:nodes", "me|acme system:nodes||client")]
    [InlineData(Client + ";kube-apiserver", Node, "acme system:nodes", Node + "|acme system:nodes||client")]
    [InlineData("kube-proxy --kubeconfig=/a.conf", Proxy, "acme system:node-proxier system:x", Proxy + "|system:node-proxier||client")]
    [InlineData(Client + " --tls-cert-file=/a.crt", Node, "acme", Node + "|acme|host|both")]
    [InlineData(Client + " --tls-cert-file=/node.crt --a=/a.crt", "me", "acme", "me|acme||client")]
    [InlineData(Server + " --kubeconfig=/node.conf", "me", "acme", "w0||host|server")]
    [InlineData(Server + " --kubeconfig=/user.conf", "me", "acme", "me|acme|host|both")]
    [InlineData(Server + " --a=/node.crt", "me", "acme", "me|acme|host|both")]
    [InlineData(Server + ";kube-proxy --kubeconfig=/node.conf", "me", "acme", "me|acme|host|both")]
    [InlineData("kubelet --kubeconfig=/node.conf --a=/a.crt", "me", "acme", "me|acme|host|both")]
    [InlineData("kubelet --kubeconfig=/node.conf;etcd --cert-file=/a.crt", "me", "acme", "me|acme|host|both")]
    public async Task Machine_asks_only_for_what_its_signer_would_sign(string commands, string name, string groups, string expected)
    {
        Array.ForEach(["/a", "/node", "/user"], stem => _machine.IssueLogin(stem));
        _machine.Issue("/node", profile: new() { CommonName = Node, Client = true });
        _machine.Issue(
            "/a",
            profile: new() { CommonName = name, Organizations = groups.Split(' '), DnsNames = ["host"], Client = true, Server = true });
        Array.ForEach(commands.Split(';'), command => _machine.SetUp(command));
        var found = await _machine.Describe();

        var next = NextCertificate.Of(found, found.Certificates.Single(certificate => certificate.Path == "/a.crt"));

        var uses = next.Uses switch { [KeyUses.Client] => "client", [KeyUses.Server] => "server", _ => "both" };
        Assert.Equal(expected, $"{next.CommonName}|{string.Join(' ', next.Organizations.Order())}|{string.Concat(next.DnsNames)}|{uses}");
    }

    [Theory]
    [InlineData("etcd-certfile", "CN=a", false, Authority.Etcd), InlineData("tls-cert-file", "CN=a", false, Authority.Cluster)]
    [InlineData("other", "CN=a", false, Authority.FrontProxy), InlineData("other", "CN=b", false, null)]
    [InlineData("other", "CN=b", true, Authority.Etcd)]
    public void Signer_is_chosen_by_issuer_then_by_use_then_by_its_key(
        string flag, string issuer, bool isTrustedByEtcd, Authority? expected)
    {
        var pem = _machine.Authority.CertificatePem;
        var certificate = new FoundCertificate("/a.crt", "CN=me", issuer, default)
        {
            SignedBy = isTrustedByEtcd ? AuthorityId.Of(pem) : "",
        };
        var found = new HostDescription
        {
            Programs = [new("kube-apiserver", "", "", new Dictionary<string, string> { [flag] = "/a.crt" })],
            Certificates = [certificate],
            Authorities = [new(Authority.Cluster, []), new(Authority.Etcd, [pem])],
        };
        var keys = new[] { Authority.Cluster, Authority.Etcd, Authority.FrontProxy }
            .Select(one => new FoundAuthorityKey(one, "", one == Authority.FrontProxy ? "/key" : null, default) { Subject = "CN=a" });

        Assert.Equal(expected, NextCertificate.SignerOf(found, certificate, keys)?.Authority);
    }
}
