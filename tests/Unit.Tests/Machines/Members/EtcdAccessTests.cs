using Daytwo.Agent.Machines.Members;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Members;

namespace Daytwo.Unit.Tests.Machines.Members;

public sealed class EtcdAccessTests
{
    [Theory]
    [InlineData("http://127.0.0.1:2379,https://192.0.2.1:2379", true, "https://192.0.2.1:2379")]
    [InlineData("https://192.0.2.1:2379,http://127.0.0.1:2379", false, "http://127.0.0.1:2379")]
    [InlineData("https://192.0.2.1:2379, https://127.0.0.1:4001", true, "https://127.0.0.1:4001")]
    [InlineData("unix://etcd:1,https://0.0.0.0:2379", true, "https://127.0.0.1:2379")]
    [InlineData("http://[::]:2379", false, "http://127.0.0.1:2379")]
    public void Address_fits_the_credentials_with_and_without_an_apiserver(string listens, bool hasCertificates, string expected)
    {
        var file = hasCertificates ? "/pki/all.pem" : "";
        var etcd = new Dictionary<string, string> { ["listen-client-urls"] = listens, ["cert-file"] = file, ["key-file"] = file };
        var api = new Dictionary<string, string> { ["etcd-cafile"] = file };

        Assert.Equal((expected, expected), (EtcdAccess.Find(etcd, api)?.Address, EtcdAccess.Find(etcd, null)?.Address));
    }

    [Fact]
    public void Flags_that_changed_after_the_installation_count_once_all_are_known()
    {
        using var machine = new TestMachine();
        var noted = new EtcdAccess("https://127.0.0.1:2379", "/old/ca.pem", "", "");
        HostComponent[] parts = [new("etcd", "etcd.service", []), new("kube-apiserver", "api.service", [])];
        machine.Write(HostProfile.Path, new HostProfile("prod", "c0", "id of c0", parts) { Adopted = true, Etcd = noted }.ToJson());

        machine.Run(10, "etcd.service", "/usr/bin/etcd", "--listen-client-urls=https://192.0.2.1:2379,http://127.0.0.1:2379");
        Assert.Equal(noted, MemberAccess.Of(machine.Files));

        machine.Run(11, "api.service", "/usr/bin/kube-apiserver", "--etcd-cafile=/new/ca.pem");
        Assert.Equal(new EtcdAccess("https://192.0.2.1:2379", "/new/ca.pem", "", ""), MemberAccess.Of(machine.Files));
    }
}
