using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Probing;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Spec;
using Daytwo.Unit.Tests.Bootstrap.Rendering;
using static Daytwo.Unit.Tests.Bootstrap.Adopting.Described;

namespace Daytwo.Unit.Tests.Bootstrap.Adopting;

public sealed class EtcdGapsTests
{
    private const string Tls = "listen-client-urls=https://10.0.0.10:2379,https://127.0.0.1:2379";

    [Theory]
    [InlineData("Critical etcd speaks plain HTTP")]
    [InlineData("Critical etcd speaks plain HTTP", "listen-client-urls=http://127.0.0.1:2379", "client-cert-auth=true")]
    [InlineData("Critical etcd lets clients in without a certificate", Tls)]
    [InlineData("Critical etcd trusts the cluster's CA", Tls, "client-cert-auth=true", "trusted-ca-file=/etc/etcd/ca.crt")]
    [InlineData("Warning etcd listens on 127.0.0.1 only", "listen-client-urls=https://127.0.0.1:2379", "client-cert-auth=true", "trusted-ca-file=/etc/etcd/own-ca.crt")]
    [InlineData("Warning etcd has 2 members", Tls, "client-cert-auth=true", "initial-cluster=a=https://a:2380,b=https://b:2380")]
    [InlineData("", Tls, "client-cert-auth=true", "trusted-ca-file=/etc/etcd/own-ca.crt")]
    [InlineData("", Tls, "trusted-ca-file=/etc/etcd/own-ca.crt")]
    [InlineData("", "listen-client-urls=https://0.0.0.0:2379", "client-cert-auth=true", "initial-cluster=a=https://a:2380,a=https://b:2380")]
    [InlineData("Critical etcd's members talk to each other without TLS", Tls, "client-cert-auth=true", "listen-peer-urls=http://10.0.0.10:2380")]
    [InlineData(
        "Critical etcd also listens without TLS\nCritical etcd trusts the cluster's CA",
        "listen-client-urls=https://10.0.0.10:2379,http://127.0.0.1:2379",
        "trusted-ca-file=/etc/etcd/ca.crt")]
    public void Each_is_found_and_none_hides_another(string expected, params string[] flags)
    {
        var etcd = Program("etcd", flags);
        var machine = new AdoptedMachine(
            new MachineSpec { Name = "c0", Address = "10.0.0.10" },
            ClusterRenderingTests.Facts("c0"),
            new HostDescription
            {
                Programs = [etcd, Program("kube-apiserver", "client-ca-file=/pki/ca.crt")],
                // One authority for everything, in two copies.
                Certificates = [Authority("/pki/ca.crt", "1"), Authority("/etc/etcd/ca.crt", "1"), Authority("/etc/etcd/own-ca.crt", "2")],
            });

        Assert.Equal(
            expected,
            string.Join('\n', EtcdGaps.Of(machine, etcd, [machine]).Select(gap => $"{gap.Severity} {gap.Text.Split([',', ':'], 2)[0]}")));
    }

    [Fact]
    public void Answers_count_and_not_flags()
    {
        var etcd = Program("etcd", Tls);
        var machine = Machine("c0", "10.0.0.10", etcd, Program("kube-apiserver", "etcd-prefix=/k8s/prod")) with
        {
            Answers = new MachineAnswers { EtcdAnswersAnyone = false, EtcdAnswersKubelets = true, EtcdFolders = ["/calico/", "/k8s/", "compact_rev_key"] },
        };

        Assert.Equal(
            ["etcd trusts the cluster's CA", "etcd has keys that are not of Kubernetes (/calico/)"],
            EtcdGaps.Of(machine, etcd, [machine]).Select(gap => gap.Text.Split(',')[0]));
    }

    private static FoundCertificate Authority(string path, string fingerprint) =>
        new(path, "CN=ca", "CN=ca", DateTimeOffset.MaxValue) { Fingerprint = fingerprint };
}
