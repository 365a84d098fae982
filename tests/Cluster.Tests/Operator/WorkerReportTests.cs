using System.Text.Json;
using Daytwo.Cluster.Tests.Cli;
using Daytwo.Cluster.Tests.Support;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Hosts.Authorities;
using Daytwo.Kubernetes.Objects;
using Daytwo.Pki.Issuing;

namespace Daytwo.Cluster.Tests.Operator;

/// <summary>The worker a0 reports that it belongs to the control plane. The test writes what agents would, to a real apiserver.</summary>
public sealed class WorkerReportTests(Scene scene) : IClassFixture<Scene>, IAsyncLifetime
{
    private const string Tasks = "{range .items[*]}{.metadata.name} {.spec.authority.step}{.spec.key.step}{.spec.upgrade.unit}{end}";

    public async ValueTask InitializeAsync()
    {
        await scene.Begin();
        await scene.Kubectl.Succeeds("delete", "certrotations,nodeupgrades,hosttasks,hosts", "--all");
        await scene.Kubectl.Succeeds("delete", "leases", "--all", "-n", Kinds.SecretsNamespace);
        await scene.Describe();
        using var present = CertificateAuthority.Create("prod", DateTimeOffset.UtcNow, TimeSpan.FromDays(9));
        using var foreign = CertificateAuthority.Create("foreign", DateTimeOffset.UtcNow, TimeSpan.FromDays(9));
        var authority = new HostAuthority { Certificates = [present.CertificatePem], Signer = AuthorityId.Of(present.CertificatePem) };
        var key = new HostKey { Name = KeyName.Encryption, Active = "old", Trusted = ["old"] };
        var honest = new HostStatus
        {
            Role = HostRole.Controller,
            ReportedAt = ApiTime.Of(DateTimeOffset.UtcNow),
            Authorities = [authority],
            Keys = [key],
            Programs = [Program("kube-apiserver", "1.36.2")],
        };
        await Report("c0", honest);
        await Report("a0", honest with
        {
            Authorities = [authority with { Successor = new HostAuthoritySuccessor { Certificate = foreign.CertificatePem } }],
            Keys = [key with { Next = "old" }],
            Programs = [Program("kube-apiserver", "1.20.0"), Program("kubelet", "1.36.2")],
        });
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Theory]
    [InlineData("CertRotation", "{authority: Cluster, distrustOld: true}", "c0 Prepare")]
    [InlineData("CertRotation", "{key: Encryption}", "c0 Prepare")]
    [InlineData("NodeUpgrade", "{version: v1.36.3}", "c0 kube-apiserver.service")]
    public async Task Work_begins_on_the_control_plane_that_the_administrator_described(string kind, string spec, string task)
    {
        await Create(kind, spec);

        await using var running = new RunningOperator(scene.OperatorKubeconfig);

        await Shows("hosttasks", Tasks, task);
    }

    [Theory]
    [InlineData("CertRotation", "{key: Encryption}", "c0 Prepare")]
    [InlineData("NodeUpgrade", "{version: v1.36.3}", "c0 kube-apiserver.service")]
    public async Task Work_waits_until_the_cluster_is_described_and_says_so(string kind, string spec, string task)
    {
        await scene.Kubectl.Succeeds("delete", "configmap", "cluster", "-n", "daytwo-joining");
        await Create(kind, spec);
        await using var running = new RunningOperator(scene.OperatorKubeconfig);

        await Shows(kind, "{.items[*].status.conditions[?(@.type==\"Ready\")].message}", "'daytwo install --spec cluster.yaml'");
        Assert.Empty(await scene.Get("hosttasks", Tasks));

        await scene.Describe();
        await Shows("hosttasks", Tasks, task);
    }

    [Fact]
    public async Task Plan_of_an_upgrade_shows_what_the_operator_would_do()
    {
        string[] words = ["upgrade", "plan", "v1.36.3", "--kubeconfig", scene.Api.KubeconfigFor("admin", "system:masters")];

        var plan = (await DaytwoProgram.Run(words)).Good();
        Assert.Matches("c0 +kube-apiserver", plan);
        Assert.DoesNotMatch("a0 +kube-apiserver", plan);

        await scene.Kubectl.Succeeds("delete", "configmap", "cluster", "-n", "daytwo-joining");
        var blocked = await DaytwoProgram.Run(words);
        Assert.Equal(1, blocked.Code);
        Assert.Contains("'daytwo install --spec cluster.yaml'", blocked.Output, StringComparison.Ordinal);
    }

    private static HostProgram Program(string name, string version) => new() { Name = name, Unit = name + ".service", Version = version };

    private async Task Report(string host, HostStatus status)
    {
        await scene.Apply($"{{apiVersion: daytwo.dev/v1alpha1, kind: Host, metadata: {{name: {host}}}, spec: {{}}}}");
        var patch = $"{{\"status\": {JsonSerializer.Serialize(status, CrdsJson.Default.HostStatus)}}}";
        await scene.Kubectl.Succeeds("patch", "host", host, "--subresource=status", "--type=merge", "-p", patch);
    }

    private Task Create(string kind, string spec) =>
        scene.Apply($"{{apiVersion: daytwo.dev/v1alpha1, kind: {kind}, metadata: {{name: work}}, spec: {spec}}}");

    private Task<string> Shows(string kind, string template, string expected) =>
        Eventually.Get(() => scene.Get(kind, template), text => text.Contains(expected, StringComparison.Ordinal), text => text);
}
