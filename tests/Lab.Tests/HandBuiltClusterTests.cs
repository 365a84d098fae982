using System.Globalization;
using System.Text.Json.Nodes;
using static Daytwo.Lab.Tests.HandBuiltLab;

namespace Daytwo.Lab.Tests;

/// <summary>A cluster that <c>testdata/by-hand.sh</c> built, as its owner would hand it over.</summary>
[Collection(TestLab.OfTheirOwn)]
public sealed class HandBuiltClusterTests
{
    /// <summary>As the guides leave it that do without certificates for etcd.</summary>
    [Fact, Trait("tier", "long")]
    public Task Cluster_is_described_gets_agents_and_is_left_as_it_was() => LookAfter(
        "http", ["c0"], "etcd speaks plain HTTP", "the Secret etcd-client was not created, and EtcdBackups need it: etcd speaks plain HTTP on c0");

    [Fact, Trait("tier", "long")]
    public Task Cluster_with_three_controllers_and_one_authority_for_everything_is_looked_after() =>
        LookAfter("https", ["c0", "c1", "c2"], "etcd trusts the cluster's CA", "");

    [Fact, Trait("tier", "long")]
    public async Task Tutorial_leads_to_a_first_restore_as_it_is_printed()
    {
        await Build("https", ["c0", "c1", "c2"]);

        var printed = await TutorialPage.Follow("tutorial.md", new ReaderDesk(Name, await Ssh("c0", "cat pki/admin.kubeconfig")));

        Assert.Contains("tea costs 3\n", printed, StringComparison.Ordinal);
        Assert.Equal("", (await Kubectl("get", "namespace", "mistake", "--ignore-not-found")).Good());
        await TestLab.Down(Name);
    }

    /// <summary>It stores Secrets as plain text, and verifies tokens with a certificate in a file of its own.</summary>
    [Fact, Trait("tier", "long")]
    public async Task Cluster_gets_encryption_and_drops_a_leaked_service_account_key()
    {
        await Adopt("http", ["c0"]);
        (await DaytwoProgram.Run(Login, "install", "--spec", Folder + "adopted.yaml")).Good();
        (await Kubectl("create", "secret", "generic", "saved", "--from-literal=a=b")).Good();
        var before = (await Kubectl("get", "--raw", "/openid/v1/jwks")).Good();
        await File.WriteAllTextAsync(
            Folder + "rotation.yaml",
            """
            ---
            {apiVersion: daytwo.dev/v1alpha1, kind: CertRotation, metadata: {name: secrets}, spec: {key: Encryption}}
            ---
            {apiVersion: daytwo.dev/v1alpha1, kind: CertRotation, metadata: {name: tokens}, spec: {key: ServiceAccounts, distrustOld: true}}
            """);

        (await Kubectl("apply", "-f", Folder + "rotation.yaml")).Good();
        await TestLab.Until(
            () => Kubectl("get", "certrotations", "-o", "jsonpath={.items[*].status.authority.phase} {.items[*].status.conditions[*].message}"),
            status => status.StartsWith("Complete Complete", StringComparison.Ordinal),
            TimeSpan.FromMinutes(25));

        var key = Assert.Single(JsonNode.Parse((await Kubectl("get", "--raw", "/openid/v1/jwks")).Good())!["keys"]!.AsArray());
        Assert.DoesNotContain((string)key!["kid"]!, before, StringComparison.Ordinal);
        Assert.NotEmpty(await Ssh("c0", "grep -rl k8s:enc:secretbox:v1:key- /var/lib/etcd"));
        Assert.Equal("Yg==", (await Kubectl("get", "secret", "saved", "-o", "jsonpath={.data.a}")).Good());
        await TestLab.Down(Name);
    }

    /// <summary>etcd and the API share the CA, its file, and even one certificate; kubeconfigs have everything embedded.</summary>
    [Fact, Trait("tier", "long")]
    public async Task One_authority_for_everything_becomes_one_for_etcd_and_one_for_the_cluster()
    {
        await Adopt("https", ["c0", "c1", "c2"]);
        (await DaytwoProgram.Run(Login, "install", "--spec", Folder + "adopted.yaml")).Good();
        const string asKubelet =
            "printf 'GET /version HTTP/1.0\\r\\n\\r\\n' | openssl s_client -quiet -connect 10.240.0.10:2379 -cert pki/w0.pem -key pki/w0-key.pem 2>&1; true";
        Assert.Contains("etcdserver", await Ssh("w0", asKubelet), StringComparison.Ordinal);

        await Replace("Etcd", "distrustOld: true", "Complete");
        Assert.DoesNotContain("etcdserver", await Ssh("w0", asKubelet), StringComparison.Ordinal);

        await Replace("Cluster", "distrustOld: false", "Overlapping");
        File.Copy(Folder + "kubeconfig", Folder + "old.kubeconfig");
        (await DaytwoProgram.Run("certs", "rescue", "-f", Folder + "adopted.yaml", "--kubeconfig", Folder + "renewed")).Good();
        await UseKubeconfig(await File.ReadAllTextAsync(Folder + "renewed"));
        await Replace("Cluster", "distrustOld: true", "Complete");

        Assert.NotEqual(0, (await Kubectl("--kubeconfig", Folder + "old.kubeconfig", "get", "nodes")).Code);
        Assert.DoesNotContain("etcdserver", await Ssh("w0", asKubelet), StringComparison.Ordinal);
        (await Kubectl("create", "clusterrolebinding", "kubelet-api", "--clusterrole=system:kubelet-api-admin", "--user=kubernetes")).Good();
        await TestLab.Until(() => Kubectl("-n", "daytwo-system", "logs", "deployment/daytwo-operator", "--tail=1"), _ => true, TimeSpan.FromMinutes(2));
        (await Kubectl("wait", "--for=condition=Ready", "--timeout=2m", "hosts,nodes", "--all")).Good();
        await TestLab.Down(Name);

        static async Task Replace(string authority, string spec, string phase)
        {
            var name = authority.ToLowerInvariant();
            await File.WriteAllTextAsync(
                Folder + "rotation.yaml",
                $"{{apiVersion: daytwo.dev/v1alpha1, kind: CertRotation, metadata: {{name: {name}}}, spec: {{authority: {authority}, {spec}}}}}");
            await TestLab.Until(() => Kubectl("apply", "-f", Folder + "rotation.yaml"), _ => true, TimeSpan.FromMinutes(2));
            var status = await TestLab.Until(
                () => Kubectl("get", "certrotation", name, "-o", "jsonpath={.status.authority.phase}|{.status.lastFailure.message}|{.status.conditions[*].message}"),
                text => text.Split('|') is [var now, var failure, ..] && (now == phase || failure.Length > 0),
                TimeSpan.FromMinutes(20));
            Assert.StartsWith(phase + "||", status, StringComparison.Ordinal);
        }
    }

    /// <param name="etcd">How it is reached.</param>
    /// <param name="controllers">Their names.</param>
    /// <param name="gap">What is said of it before anything is installed.</param>
    /// <param name="missing">What cannot be installed because of it.</param>
    private static async Task LookAfter(string etcd, string[] controllers, string gap, string missing)
    {
        var adopted = await Adopt(etcd, controllers);
        var critical = $"critical  {string.Join(", ", controllers)}: ";
        Assert.Contains(critical + gap, adopted.Error, StringComparison.Ordinal);
        Assert.Contains(critical + "kube-apiserver cannot reach webhooks", adopted.Error, StringComparison.Ordinal);
        Assert.Contains(critical + "the certificate of kube-apiserver lacks 10.0.0.1,", adopted.Error, StringComparison.Ordinal);
        Assert.Contains("w0: /root/pki/kubelet.kubeconfig has its certificate embedded", adopted.Error, StringComparison.Ordinal);
        Assert.Contains("lb: HAProxy only checks that apiservers accept connections", adopted.Error, StringComparison.Ordinal);
        Assert.All(["agents", "restart", "renewal", "upgrade", "restore"], job => Assert.Matches($"\n{job} +works\n", adopted.Error));
        Assert.Matches(missing.Length == 0 ? "\nbackup +works\n" : "\nbackup +does not work", adopted.Error);

        var installed = await DaytwoProgram.Run(Login, "install", "--spec", Folder + "adopted.yaml");
        installed.Good();
        Assert.Contains(missing, installed.Error, StringComparison.Ordinal);
        await TestLab.Until(
            () => Kubectl("get", "hosts", "-o", "jsonpath={range .items[*]}{.metadata.name} {.status.role} {.status.conditions[?(@.type=='Ready')].status},{end}"),
            hosts => hosts == string.Concat(controllers.Select(name => name + " Controller True,")) + "lb Balancer True,w0 Worker True,",
            TimeSpan.FromMinutes(2));
        (await DaytwoProgram.Run(Login, "restart", "c0", "etcd")).Good();
        await RenewCertificates();
        Assert.Contains("proxy.kubeconfig", (await DaytwoProgram.Run(Login, "certs")).Good(), StringComparison.Ordinal);
        await Upgrade();
        if (controllers.Length > 1)
        {
            var probe = (await Kubectl("get", "nodeupgrade", "next", "-o", "jsonpath={.status.probe}")).Good();
            TestContext.Current.SendDiagnosticMessage(probe);
            Assert.InRange((int)JsonNode.Parse(probe)!["failed"]!, 0, (int)JsonNode.Parse(probe)!["requests"]! / 100);
        }

        await TakeBackup(etcd);
        await Restore();
        Assert.Contains("daytwo resume", (await DaytwoProgram.Run(Login, "status")).Output, StringComparison.Ordinal);
        (await DaytwoProgram.Run(Login, "resume", "--yes")).Good();

        (await DaytwoProgram.Run(Login, "uninstall", "--yes", "--spec", Folder + "adopted.yaml")).Good();
        Assert.Equal("", await Ssh("w0", "ctr --namespace k8s.io images list --quiet | grep daytwo.dev/daytwo; true"));
        Assert.Equal("", await Ssh("c0", "ls -d /var/lib/daytwo /etc/systemd/system/daytwo* /usr/local/bin/daytwo 2>/dev/null; true"));
        Assert.Contains(" Ready ", (await Kubectl("get", "nodes")).Good(), StringComparison.Ordinal);
        await Restore();
        await TestLab.Down(Name);
    }

    /// <summary>
    /// Keys are in other files than certificates, kubeconfigs have both embedded, and a configuration names that of kube-proxy.
    /// </summary>
    private static async Task RenewCertificates()
    {
        var moment = DateTimeOffset.UtcNow.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);
        await File.WriteAllTextAsync(
            Folder + "rotation.yaml",
            $"{{apiVersion: daytwo.dev/v1alpha1, kind: CertRotation, metadata: {{name: all}}, spec: {{renewIssuedBefore: '{moment}'}}}}");
        (await Kubectl("apply", "-f", Folder + "rotation.yaml")).Good();
        await TestLab.Until(
            () => Kubectl("get", "certrotation", "all", "-o", "jsonpath={.status.due} {.status.lastRenewal.host} {.status.lastFailure.message}"),
            status => status == "0 w0 ",
            TimeSpan.FromMinutes(4));
        Assert.Equal("", await Ssh("w0", "find pki/proxy.kubeconfig ! -newer by-hand.sh"));
        Assert.Contains(": OK", await Ssh("c0", "openssl verify -CAfile pki/ca.pem /var/lib/kubernetes/kubernetes.pem"), StringComparison.Ordinal);
        Assert.Contains(" Ready ", (await Kubectl("get", "nodes")).Good(), StringComparison.Ordinal);
    }

    /// <summary>Its programs are plain files, and stay so.</summary>
    private static async Task Upgrade()
    {
        await File.WriteAllTextAsync(
            Folder + "upgrade.yaml",
            "{apiVersion: daytwo.dev/v1alpha1, kind: NodeUpgrade, metadata: {name: next}, "
            + "spec: {version: v1.37.1, acknowledge: [Backup]}}");
        (await Kubectl("apply", "-f", Folder + "upgrade.yaml")).Good();
        await TestLab.Until(
            () => Kubectl("get", "nodeupgrade", "next", "-o", "jsonpath={.status.phase} {.status.failure.message}"),
            status => status == "Complete ",
            TimeSpan.FromMinutes(15));
        Assert.Contains("v1.37.1", (await Kubectl("get", "nodes")).Good(), StringComparison.Ordinal);
        Assert.Contains("v1.37.1", (await Kubectl("get", "--raw", "/version")).Good(), StringComparison.Ordinal);
        Assert.Equal("regular file\n", await Ssh("w0", "stat -c %F /usr/local/bin/kubelet"));
    }

    /// <summary>Needs nothing of Daytwo on the machines.</summary>
    private static async Task Restore()
    {
        (await Kubectl("create", "configmap", "later")).Good();
        (await DaytwoProgram.Run("restore", "apply", "--from", "file:" + Folder + "backups", "--spec", Folder + "adopted.yaml", "--yes")).Good();
        await TestLab.Until(() => Kubectl("get", "nodes"), nodes => nodes.Contains(" Ready ", StringComparison.Ordinal), TimeSpan.FromMinutes(2));
        Assert.Contains("NotFound", (await Kubectl("get", "configmap", "later")).Error, StringComparison.Ordinal);
    }
}
