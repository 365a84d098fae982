using System.Text.Json;
using Daytwo.AgentApi.Authorities;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Objects;
using Daytwo.Pki.Issuing;

namespace Daytwo.Cluster.Tests.Operator;

/// <summary>The worker a0 reports that it belongs to the control plane, and that the cluster was restored.</summary>
/// <remarks>The test writes what agents would, to a real apiserver.</remarks>
[Collection(SharedScene.Name)]
public sealed class WorkerReportTests(SharedScene scene) : IAsyncLifetime
{
    private const string Tasks = "{range .items[*]}{.metadata.name} {.spec.authority.step}{.spec.key.step}{.spec.upgrade.unit}{end}";

    public async ValueTask InitializeAsync()
    {
        await scene.Begin();
        await scene.Kubectl.Succeeds("annotate", "hosttasks", "--all", "--overwrite", "daytwo.dev/abandoned=true");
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
            RestoreEpoch = 1_800_000_000,
            Programs = [Program("kube-apiserver", "1.20.0"), Program("kubelet", "1.36.2")],
        });
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Theory]
    [InlineData("CertRotation", "{authority: Cluster, distrustOld: true}", "c0 Prepare")]
    [InlineData("CertRotation", "{key: Encryption}", "c0 Prepare")]
    [InlineData("NodeUpgrade", "{version: v1.36.3, acknowledge: [Backup]}", "c0 kube-apiserver.service")]
    public async Task Work_begins_on_the_control_plane_that_the_administrator_described(string kind, string spec, string task)
    {
        await Create(kind, spec);

        await using var running = new RunningOperator(scene.OperatorKubeconfig);

        await Shows("hosttasks", Tasks, task);
    }

    [Theory]
    [InlineData("CertRotation", "{key: Encryption}", "c0 Prepare")]
    [InlineData("NodeUpgrade", "{version: v1.36.3, acknowledge: [Backup]}", "c0 kube-apiserver.service")]
    public async Task Work_waits_until_the_cluster_is_described_and_says_so(string kind, string spec, string task)
    {
        await scene.Kubectl.Succeeds("delete", "configmap", "cluster", "-n", "daytwo-joining");
        await Patch("host", "a0", """{"restoreEpoch": 0}""");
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
        string[] words = ["upgrade", "plan", "v1.36.3", "--offline", "--kubeconfig", scene.Api.KubeconfigFor("admin", "system:masters")];

        var ran = await DaytwoProgram.Run(words);
        var plan = ran.Output;
        Assert.Equal(1, ran.Code);
        Assert.StartsWith(
            "blocked by Backup:",
            Assert.Single(plan.Split('\n'), line => line.StartsWith("blocked", StringComparison.Ordinal)),
            StringComparison.Ordinal);
        Assert.Matches("c0 +kube-apiserver", plan);
        Assert.DoesNotMatch("a0 +kube-apiserver", plan);

        await scene.Kubectl.Succeeds("delete", "configmap", "cluster", "-n", "daytwo-joining");
        var blocked = await DaytwoProgram.Run(words);
        Assert.Equal(1, blocked.Code);
        Assert.Contains("'daytwo install --spec cluster.yaml'", blocked.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Dates_at_the_ends_of_the_calendar_do_not_stop_the_operator()
    {
        await Patch("host", "a0", """{"reportedAt": "9999-12-31T23:59:59Z", "takenBackAt": "0000-01-01T00:00:00Z"}""");
        await Create("CertRotation", "{key: Encryption}");

        await using var running = new RunningOperator(scene.OperatorKubeconfig);

        await Shows("hosts", "{.items[?(@.metadata.name==\"a0\")].status.conditions[*].reason}", "ClockAhead");
        await Shows("hosttasks", Tasks, "c0 Prepare");
    }

    /// <summary>The operator's clock is two hours after the tasks were created.</summary>
    [Theory]
    [InlineData("work")]
    [InlineData("deleted")]
    public async Task Task_that_never_ends_is_given_up_outside_the_control_plane_only(string owner)
    {
        await Create("CertRotation", "{}");
        await Running("a0", owner);
        await Running("c0", "another");

        await using var running = new RunningOperator(scene.OperatorKubeconfig, time: new ShiftedTime(TimeSpan.FromHours(2)));

        await Eventually.Get(() => scene.Get("hosttasks", "{.items[*].metadata.name}"), names => names == "c0", names => names);
        await Shows("certrotations", "{.items[*].status.lastFailure.message}", owner == "work" ? "not finished within 60 min" : "");
        await Eventually.True(async () => await scene.Kubectl.Succeeds(
            "get", "leases", "-n", Kinds.SecretsNamespace, "--field-selector=metadata.name=" + Kinds.ControlPlaneLease,
            "-o", "jsonpath={.items[*].spec.holderIdentity}") == "");

        async Task Running(string host, string rotation)
        {
            await scene.Apply(
                $$"""
                apiVersion: daytwo.dev/v1alpha1
                kind: HostTask
                metadata: {name: {{host}}, labels: {daytwo.dev/certrotation: {{rotation}} } }
                spec: {holder: daytwo-operator, renew: {certificates: [/a.pem]} }
                """);
            await Patch("hosttask", host, """{"state": "Running"}""");
        }
    }

    /// <summary>With the worker's epoch in its spec, a control plane machine would not wait after the next restore.</summary>
    [Fact]
    public async Task Resume_gives_no_machine_the_epoch_of_another_one()
    {
        await Patch("host", "c0", """{"restoreEpoch": 1700000000}""");

        var said = await DaytwoProgram.Run(["resume", "--yes", "--kubeconfig", scene.Api.KubeconfigFor("admin", "system:masters")]);

        Assert.StartsWith("restored at 2023-11-14 22:13:20Z", said.Good(), StringComparison.Ordinal);
        Assert.Equal("1800000000 1700000000", await scene.Get("hosts", "{.items[*].spec.restoreEpoch}"));
    }

    [Fact]
    public async Task Certs_lists_no_key_that_a_worker_says_it_uses()
    {
        var said = await DaytwoProgram.Run(["certs", "--kubeconfig", scene.Api.KubeconfigFor("admin", "system:masters")]);

        Assert.Matches("(?m)^Encryption +old +- +c0 *$", said.Good());
    }

    private Task<string> Patch(string kind, string name, string status) =>
        scene.Kubectl.Succeeds("patch", kind, name, "--subresource=status", "--type=merge", "-p", $"{{\"status\": {status}}}");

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
