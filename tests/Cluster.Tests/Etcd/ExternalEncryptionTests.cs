using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Procedures.KeyRotation;
using Daytwo.Agent.Procedures.Members;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.KeyRotation;
using Daytwo.AgentApi.Keys;
using Daytwo.Cluster.Tests.Restoring;
using Daytwo.Cluster.Tests.Support;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Processes;
using Daytwo.LocalCluster.Servers;

namespace Daytwo.Cluster.Tests.Etcd;

/// <summary>The encryption key of a real apiserver that refuses anonymous requests, on a machine without etcd.</summary>
[Trait("tier", "long")]
public sealed class ExternalEncryptionTests(ControlPlane plane)
{
    private const SharedKey Key = SharedKey.Encryption;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Key_is_replaced_although_the_first_member_is_down()
    {
        using var folder = new ScratchFolder();
        using var host = new TestMachine();
        var machine = host.Machine with { HasNetwork = true };
        await using var etcd = await EtcdCluster.Start(Programs.Require("etcd"), folder.Path, 1, machine.Time, Ct);
        await using var server = await Start(host, etcd, folder.Path);
        var kubectl = new Kubectl(server);
        await kubectl.Succeeds("-n", "kube-system", "create", "secret", "generic", "one", "--from-literal=a=b");
        Assert.Empty(await new KeyChecks(machine).Obstacles(Key, Ct));
        var change = new KeyChange(machine);

        await change.Prepare(new KeyPreparation(Key, new Dictionary<string, string>()), Ct);
        var next = new KeyChoice(Key, change.Prepared(Key)!.Next.Id);
        await change.Trust(next, Ct);
        await change.Use(next, Ct);
        await Restart();
        var early = await Assert.ThrowsAsync<HostException>(() => change.Drop(new KeyChoice(Key, "key1"), Ct));
        var rewritten = await new StoredObjects(machine, await ApiServerSetup.Read(machine, Ct)).Rewrite(Ct);
        await change.Drop(new KeyChoice(Key, "key1", rewritten.Revision), Ct);
        await Restart();

        Assert.Contains("kube-system/one in etcd still needs", early.Message, StringComparison.Ordinal);
        var stored = await EtcdTools.Ctl(etcd, "get", "/registry/secrets/kube-system/one");
        Assert.Contains($"k8s:enc:aesgcm:v1:{next.Id}:", stored, StringComparison.Ordinal);
        Assert.Equal("Yg==", await kubectl.Succeeds("-n", "kube-system", "get", "secret", "one", "-o", "jsonpath={.data.a}"));
        await etcd.Members[0].Kill();
        Assert.StartsWith("no etcd in --etcd-servers", (await new KeyChecks(machine).Obstacles(Key, Ct))[^1], StringComparison.Ordinal);

        async Task Restart()
        {
            await server.Kill();
            await server.Restart(Ct);
        }
    }

    [Fact]
    public async Task Task_waits_for_a_quorum_and_a_check_does_not()
    {
        using var folder = new ScratchFolder();
        await using var etcd = await EtcdCluster.Start(Programs.Require("etcd"), folder.Path, 3, TimeProvider.System, Ct);
        using var host = new TestMachine();
        host.Write("/ca.crt", File.ReadAllText(etcd.AuthorityFile));
        host.Write("/etcd.crt", File.ReadAllText(etcd.Client.Certificate));
        host.Write("/etcd.key", File.ReadAllText(etcd.Client.Key));
        var flags = new Dictionary<string, string>
        {
            ["etcd-servers"] = etcd.Members[0].ClientUrl,
            ["etcd-cafile"] = "/ca.crt",
            ["etcd-certfile"] = "/etcd.crt",
            ["etcd-keyfile"] = "/etcd.key",
        };
        await etcd.Members[1].Kill();
        await etcd.Members[2].Kill();

        var task = new ApiServerEtcd(host.Machine, flags) { Patience = ApiServerEtcd.TaskPatience }.Working(Ct);
        await Assert.ThrowsAsync<HostException>(() => new ApiServerEtcd(host.Machine, flags).Working(Ct));
        await etcd.Members[1].Restart(Ct);

        Assert.Equal(flags["etcd-servers"], (await task).Address);
    }

    private async Task<ApiServer> Start(TestMachine host, EtcdCluster etcd, string folder)
    {
        var (files, sibling) = (host.Files, await plane.Api(Ct));
        host.Write(HostProfile.Path, new HostProfile("prod", "c0", "id of c0", []).ToJson());
        new ClusterKeys(files, TimeProvider.System).Create("prod");
        host.Write("/clients.crt", files.Read(KeyPaths.ClusterAuthority) + "\n" + File.ReadAllText(sibling.Authority.CertificateFile));
        host.Write("/keys.yaml", Encrypted.Configuration("key1"));
        host.Write("/etcd-ca.crt", File.ReadAllText(etcd.AuthorityFile));
        host.Write("/etcd.crt", File.ReadAllText(etcd.Client.Certificate));
        host.Write("/etcd.key", File.ReadAllText(etcd.Client.Key));
        string[] flags =
        [
            "--anonymous-auth=false", "--client-ca-file=" + files.Locate("/clients.crt"),
            "--encryption-provider-config=" + files.Locate("/keys.yaml"),
        ];
        var server = await ApiServer.Start(Programs.Require("kube-apiserver"), etcd, folder, TimeProvider.System, Ct, sibling, flags);
        string[] words =
        [
            "/opt/kube-apiserver", $"--secure-port={new Uri(server.Url).Port}", "--encryption-provider-config=/keys.yaml",
            $"--etcd-servers=127.0.0.1:{FreePort.Take()},{etcd.Endpoints[0]}", "--etcd-cafile=/etcd-ca.crt", "--etcd-certfile=/etcd.crt",
            "--etcd-keyfile=/etcd.key", "--service-account-signing-key-file=" + KeyPaths.ServiceAccountKey,
        ];
        host.Run(100, "kube-apiserver.service", words);
        return server;
    }
}
