using Daytwo.LocalCluster;

namespace Daytwo.Lab.Tests;

/// <summary>A healthy cluster that has one of everything, as Prometheus and a browser see it.</summary>
[Trait("tier", "long")]
public sealed class WatchedLabTests(WatchedLabTests.SmallLab lab) : IClassFixture<WatchedLabTests.SmallLab>
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task No_alert_fires_or_stays_pending()
    {
        await Prepare();
        using var folder = new ScratchFolder();
        await lab.Apply("""
            {apiVersion: v1, kind: ServiceAccount, metadata: {name: prometheus}}
            ---
            {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: prometheus, namespace: daytwo-system},
             roleRef: {kind: ClusterRole, name: admin}, subjects: [{kind: ServiceAccount, name: prometheus, namespace: default}]}
            """);
        var token = (await lab.Kubectl("create", "token", "prometheus", "--duration=2h")).Good();
        await File.WriteAllTextAsync(lab.File("ca.crt"), await lab.Ssh("c0", "cat /etc/kubernetes/pki/ca.crt"), Ct);
        var api = new Uri($"https://127.0.0.1:{await File.ReadAllTextAsync(lab.File("api-port"), Ct)}");
        var jobs = (await lab.Kubectl("-n", "daytwo-system", "get", "pods", "-o", "jsonpath={.items[*].metadata.name}")).Good().Split(' ')
            .Select(pod => PrometheusServer.Api(api, $"/api/v1/namespaces/daytwo-system/pods/{pod}:8080/proxy/metrics", lab.File("ca.crt"), token));
        await using var prometheus = await PrometheusServer.Start(folder.Path, jobs, hurried: false);
        await prometheus.HasData("daytwo_host_etcd_healthy");

        await Task.Delay(TimeSpan.FromMinutes(48), Ct);

        Assert.Equal("[]", await prometheus.Query("max_over_time(ALERTS{alertstate='firing'}[2h])"));
        // These would fire after their hour.
        Assert.Equal("[]", await prometheus.Query("ALERTS_FOR_STATE < time() - 30 * 60"));
    }

    [Fact]
    public async Task Every_part_of_the_page_follows_the_cluster()
    {
        await using var browser = await Browser.Start(Ct);
        await Prepare();
        using var dashboard = DaytwoProgram.Start(
            DaytwoProgram.Executable, new Dictionary<string, string> { ["KUBECONFIG"] = lab.File("kubeconfig") }, ["dashboard", "--port", "0"]);
        try
        {
            var tab = await browser.Open(await LastWord(), Ct);
            await tab.Until("document.forms[0].code", Ct);
            await tab.Value($"document.forms[0].code.value = '{await LastWord()}'; document.forms[0].requestSubmit()", Ct);
            await tab.Until("live.textContent === 'Live'", Ct);
            foreach (var (section, text) in new[]
            {
                ("cluster", "c0"), ("cluster", "w0"), ("backups", "lab"), ("certificates", "First expiry"), ("rotations", "renewals"), ("pools", "per hour"), ("rules", "good"),
            })
            {
                await tab.Until($"document.getElementById('{section}').textContent.includes('{text}')", Ct);
            }

            await lab.Apply(Rule("mistyped", "object.nonsense("));
            var begun = TimeProvider.System.GetTimestamp();
            await tab.Until("document.getElementById('rules').textContent.includes('mistyped')", Ct);
            TestContext.Current.SendDiagnosticMessage($"the page showed a change after {TimeProvider.System.GetElapsedTime(begun).TotalSeconds:0.0} s");
            await tab.Until("document.getElementById('summary').textContent.includes('mistyped')", Ct);
            await tab.Show("lab-1280", 1280, isDark: false, Ct);
            await tab.Show("lab-400", 400, isDark: true, Ct);
            await tab.Value("document.getElementById('h-w0').click()", Ct);
            await tab.Until("document.getElementById('disks').textContent.includes('/var/lib/kubelet')", Ct);
        }
        finally
        {
            dashboard.Kill();
            await lab.Kubectl("delete", "admissionrule", "mistyped");
        }

        async Task<string> LastWord() => (await dashboard.StandardOutput.ReadLineAsync(Ct))!.Split(' ')[^1];
    }

    private static string Rule(string name, string expression) =>
        $$"""
        apiVersion: daytwo.dev/v1alpha1
        kind: AdmissionRule
        metadata: {name: {{name}} }
        spec:
          match: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]}
          validations: [{expression: "{{expression}}", message: refused}]
        """;

    private async Task Prepare()
    {
        await lab.RequireUp();
        (await lab.Kubectl("apply", "-f", lab.File("backup.yaml"), "-f", lab.File("nodepool.yaml"))).Good();
        await lab.Apply("{apiVersion: daytwo.dev/v1alpha1, kind: CertRotation, metadata: {name: renewals}, spec: {}}");
        await lab.Apply(Rule("good", "object.metadata.name != 'no'"));
        await lab.Until("etcdbackup/lab", "{.status.snapshots.verified}", verified => verified is not ("" or "0"));
    }

    public sealed class SmallLab() : TestLab("w", "--controllers", "1", "--workers", "1");
}
