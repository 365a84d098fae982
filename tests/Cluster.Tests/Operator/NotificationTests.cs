using System.Text.Json.Nodes;
using Daytwo.Cluster.Tests.Resilience;
using Daytwo.Cluster.Tests.Support;
using Daytwo.Crds;
using Daytwo.Install;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Transport;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Servers;
using Daytwo.Operator;
using Daytwo.Tests.Support.Receiving;

namespace Daytwo.Cluster.Tests.Operator;

/// <summary>The operator as a program, with the rights that it is installed with. The word canary must be shown nowhere.</summary>
[Trait("tier", "long")]
public sealed class NotificationTests
{
    private const string Account = "system:serviceaccount:daytwo-system:daytwo";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Concerns_arrive_once_across_a_restart_and_a_failing_ping_is_one_of_them()
    {
        using var folder = new ScratchFolder();
        await using var etcd = await EtcdCluster.Start(Programs.Require("etcd"), folder.Path, 1, TimeProvider.System, Ct);
        await using var api = await ApiServer.Start(Programs.Require("kube-apiserver"), etcd, folder.Path, TimeProvider.System, Ct);
        await using var chat = new LoopbackReceiver { Answer = LoopbackReceiver.Http(503, "canary") };
        await using var checks = new LoopbackReceiver { Answer = LoopbackReceiver.Http(404, "canary") };
        var (kubectl, account) = (new Kubectl(api), api.KubeconfigFor(Account, "system:serviceaccounts", "system:authenticated"));
        await Install(api, "EtcdBackup", "chat");
        await CreateSecret(kubectl, "chat", $"--from-literal=url={chat.Url}/canary");
        await CreateSecret(kubectl, "checks", $"--from-literal=url={checks.Url}/canary");
        await CreateSecret(
            kubectl,
            "etcd-client",
            $"--from-file=tls.crt={etcd.Client.Certificate}",
            $"--from-file=tls.key={etcd.Client.Key}",
            $"--from-file=ca.crt={etcd.AuthorityFile}");
        string[] words = ["--kinds=EtcdBackup", "--notify-secret=chat", "--log-level=trace"];

        // The first leader cannot tell the chat that the cluster has no backup.
        await using (var first = new OperatorProcess(account, folder.Path, words))
        {
            await Eventually.Get(
                () => Ledger(kubectl), ledger => ledger.Contains("ReceiverUnavailable", StringComparison.Ordinal), _ => first.Log);
            Assert.DoesNotContain("canary", first.Log + await Ledger(kubectl), StringComparison.Ordinal);
            var status = await DaytwoProgram.Run("status", "--kubeconfig", api.Kubeconfig);
            Assert.Contains("ReceiverUnavailable", status.Output, StringComparison.Ordinal);
            Assert.Equal("ok", (await first.Readiness()).Trim());
        }

        var refused = chat.Requests.Count;
        chat.Answer = LoopbackReceiver.Http(200, "canary");
        await using var second = new OperatorProcess(account, folder.Path, words);
        await Expect("begin Cluster backups");

        await CreateBackup(kubectl, etcd, folder.Path);
        await kubectl.Succeeds("wait", "--for=condition=Ready", "--timeout=60s", "etcdbackup", "yearly");
        (await DaytwoProgram.Run("backup", "now", "yearly", "--kubeconfig", api.Kubeconfig)).Good();
        await Expect("begin Cluster backups", "begin EtcdBackup yearly", "end Cluster backups");
        var described = await kubectl.Succeeds("describe", "etcdbackup", "yearly");
        Assert.Contains("ReceiverRejects", described, StringComparison.Ordinal);

        await using var repaired = new LoopbackReceiver();
        await kubectl.Succeeds(
            "-n", Kinds.SecretsNamespace, "patch", "secret", "checks", "-p", $$$"""{"stringData":{"url":"{{{repaired.Url}}}/canary"}}""");
        await kubectl.Succeeds("wait", "--for=jsonpath={.status.lastPing.result}=Succeeded", "--timeout=120s", "etcdbackup", "yearly");
        await Expect("begin Cluster backups", "begin EtcdBackup yearly", "end Cluster backups", "end EtcdBackup yearly");

        Assert.Equal("POST /canary HTTP/1.1", Assert.Single(repaired.Requests).Line);
        var shown = string.Concat([second.Log, described, .. chat.Requests.Select(request => request.Body)]);
        Assert.DoesNotMatch($"canary|:{chat.Port}|:{checks.Port}", shown);

        Task Expect(params string[] events) => Eventually.Get(
            () => Task.FromResult(chat.Requests.Skip(refused).Select(Event).Order().ToArray()),
            events.SequenceEqual,
            _ => string.Join('\n', [.. chat.Requests.Select(request => request.Body), second.Log]));
    }

    [Fact]
    public async Task Rights_are_bound_to_names_and_the_setting_outlasts_an_upgrade_with_kubectl()
    {
        using var folder = new ScratchFolder();
        await using var etcd = await EtcdCluster.Start(Programs.Require("etcd"), folder.Path, 1, TimeProvider.System, Ct);
        await using var api = await ApiServer.Start(Programs.Require("kube-apiserver"), etcd, folder.Path, TimeProvider.System, Ct);
        var kubectl = new Kubectl(api);

        await Install(api, "Host", "chat");

        await Eventually.True(() => May("get", "secrets/chat"));
        Assert.False(await May("get", "secrets/other"));
        Assert.False(await May("create", "configmaps/other"));
        await kubectl.Succeeds("apply", "--server-side", "--force-conflicts", "-k", Repository.Path("config", "default"));
        Assert.Equal("POD_NAME DOTNET_EnableDiagnostics DAYTWO_NOTIFY_SECRET".Split(' ').Order(), await Variables());

        await Install(api, "Host", "off");

        Assert.Equal("POD_NAME DOTNET_EnableDiagnostics".Split(' ').Order(), await Variables());
        await Eventually.True(async () => !await May("get", "secrets/chat"));

        async Task<bool> May(string verb, string what) =>
            (await kubectl.Run("auth", "can-i", "--as=" + Account, "-n", Kinds.SecretsNamespace, verb, what)).Output.Trim() == "yes";

        async Task<IEnumerable<string>> Variables() =>
            (await kubectl.Succeeds("-n", Kinds.SecretsNamespace, "get", "deployment", "daytwo-operator", "-o", "jsonpath={.spec..env[*].name}"))
            .Split(' ')
            .Order();
    }

    private static string Event(ReceivedRequest request)
    {
        var facts = JsonNode.Parse(request.Body)!["daytwo"]!;
        return $"{facts["event"]} {facts["kind"]} {facts["name"]}";
    }

    private static Task<string> Ledger(Kubectl kubectl) =>
        kubectl.Succeeds("-n", Kinds.SecretsNamespace, "get", "configmap", "daytwo-notifications", "--ignore-not-found", "-o", "yaml");

    private static Task<string> CreateSecret(Kubectl kubectl, string name, params string[] sources) =>
        kubectl.Succeeds(["-n", Kinds.SecretsNamespace, "create", "secret", "generic", name, .. sources]);

    private static async Task Install(ApiServer api, string kinds, string secret)
    {
        var (clock, request) = (TimeProvider.System, new ConnectionRequest { KubeconfigPath = api.Kubeconfig });
        using var transport = new HttpApiTransport(ConnectionLoader.Load(request, Surroundings.OfProcess, clock), clock);
        await new Installer(new KubernetesClient(transport), clock) { NotifySecret = secret }.Apply(KindSelection.Parse(kinds), null, Ct);
    }

    private static async Task CreateBackup(Kubectl kubectl, EtcdCluster etcd, string folder)
    {
        var manifest = Path.Combine(folder, "backup.yaml");
        var text = $$"""
            apiVersion: daytwo.dev/v1alpha1
            kind: EtcdBackup
            metadata: {name: yearly}
            spec:
              schedule: '0 0 1 1 *'
              source:
                endpoints:
                  urls: [{{string.Join(", ", etcd.Endpoints)}}]
                  clientCertificateSecret: {name: etcd-client}
              store:
                filesystem:
                  directory: {{Directory.CreateDirectory(Path.Combine(folder, "store")).FullName}}
              ping:
                urlSecret: {name: checks}
            """;
        await File.WriteAllTextAsync(manifest, text, Ct);
        await kubectl.Succeeds("apply", "-f", manifest);
    }
}
