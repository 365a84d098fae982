using System.Text;
using Daytwo.Agent.Machines.Probing;
using Daytwo.AgentApi.Probing;
using Daytwo.Cluster.Tests.Support;
using Daytwo.Etcd;
using Daytwo.Etcd.Tls;
using Daytwo.LocalCluster.Pki;
using Daytwo.LocalCluster.Servers;

namespace Daytwo.Cluster.Tests.Probing;

public sealed class NetworkProbesTests(ControlPlane plane) : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("daytwo-probes-");
    private readonly NetworkProbes _probes = new(TimeProvider.System);

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task Etcd_with_a_trusted_ca_demands_a_certificate_whatever_its_other_flag_says()
    {
        await using var etcd = await EtcdCluster.Start(
            Programs.Require("etcd"), _folder.FullName, 1, TimeProvider.System, Ct, "--client-cert-auth=false");
        using var other = new LocalAuthority(_folder.FullName, "other-ca", TimeProvider.System);
        var anyone = new EtcdProbe(etcd.Endpoints[0], File.ReadAllText(etcd.AuthorityFile)) { ListsFolders = true };
        using var tls = EtcdTls.FromFiles(etcd.AuthorityFile, etcd.Client.Certificate, etcd.Client.Key);
        using var client = new EtcdClient(new EtcdClientOptions { Endpoints = [new Uri(anyone.Address)], Tls = tls });
        foreach (var key in (string[])["/", "/calico/a/b", "/calico/c", "/registry/pods/a", "/registry/secrets/b", "compact_rev_key"])
        {
            await client.Put(Encoding.UTF8.GetBytes(key), default, Ct);
        }

        Assert.Equal(["/", "/calico/", "/registry/", "compact_rev_key"], (await _probes.ReadEtcd(As(etcd.Client), Ct)).Folders);
        Assert.Equal(Access.Denied, (await _probes.ReadEtcd(anyone, Ct)).Access);
        Assert.Equal(Access.Denied, (await _probes.ReadEtcd(As(other.Issue("kubelet", "CN=system:node:w0")), Ct)).Access);
        var doubting = As(etcd.Client) with { Authorities = File.ReadAllText(other.CertificateFile) };
        Assert.Equal(Access.Untrusted, (await _probes.ReadEtcd(doubting, Ct)).Access);

        EtcdProbe As(KeyPairFiles login) =>
            anyone with { Certificate = File.ReadAllText(login.Certificate), Key = File.ReadAllText(login.Key) };
    }

    [Fact]
    public async Task Refusal_of_the_apiserver_is_told_from_a_certificate_of_another_ca()
    {
        var api = await plane.Api(Ct);
        using var other = new LocalAuthority(_folder.FullName, "other-ca", TimeProvider.System);

        Assert.Equal(Access.Granted, await Get("/version", api.Authority));
        Assert.Equal(Access.Denied, await Get("/api/v1/secrets", api.Authority));
        Assert.Equal(Access.Untrusted, await Get("/version", other));

        async Task<Access> Get(string path, LocalAuthority trusted) =>
            (await _probes.Get(new HttpProbe(api.Url + path, File.ReadAllText(trusted.CertificateFile)), Ct)).Access;
    }
}
