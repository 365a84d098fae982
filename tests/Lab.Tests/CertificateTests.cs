using System.Globalization;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Pki.Issuing;

namespace Daytwo.Lab.Tests;

/// <summary>Certificates of the whole cluster: renewed in time, and when it is too late.</summary>
[Collection(TestLab.Quiet)]
public sealed class CertificateTests(TestLab lab)
{
    private static readonly string[] Machines = ["c0", "c1", "c2", "w0", "w1"];

    /// <summary>Tests share the lab, and a name replaces a CA only once.</summary>
    private readonly string _name = "ca-" + RandomNumberGenerator.GetHexString(8, lowercase: true);

    [Fact]
    public async Task All_certificates_are_renewed_and_nobody_notices()
    {
        await lab.RequireUp();
        var starts = await ServiceStarts.Note(lab, Machines);
        var faults = await FaultsInPods();
        await using var load = new ClientLoad(lab.File("kubeconfig"));
        await Rotate($"renewIssuedBefore: \"{Moment()}\"");

        await Renewed(TimeSpan.FromMinutes(5));
        await starts.AssertNoneRestarted();
        Assert.Equal(faults, await FaultsInPods());
        var seen = await load.End();
        seen.AssertNothingFailed();
        Assert.InRange(seen.Requests, 200, int.MaxValue);
        (await lab.Kubectl("delete", "certrotation", "all")).Good();
        // Each kube-apiserver drops its connections to kubelets once, in the middle of the first use.
        await TestLab.Until(() => lab.Lab("verify"), _ => true, TimeSpan.FromMinutes(4));
    }

    /// <summary>How to see that a client took its new certificate: nothing shows it on a port.</summary>
    [Fact, Trait("tier", "long")]
    public async Task Audit_logs_show_which_certificates_programs_log_in_with()
    {
        await lab.RequireUp();
        string[] programs = ["kube-controller-manager", "kube-scheduler", "kubelet", "kube-proxy"];
        var limit = TimeProvider.System.GetTimestamp();
        string[] unseen;
        do
        {
            var machines = new List<HostDescription>();
            foreach (var machine in Machines)
            {
                await using var session = await lab.Connect(machine);
                machines.Add(await session.Ask(Verbs.Describe, Nothing.Value, CancellationToken.None));
            }

            var seen = machines.SelectMany(machine => machine.Clients).Select(client => client.Certificate).ToHashSet();
            var used = machines.SelectMany(machine => machine.Certificates).Where(certificate => seen.Contains(certificate.Fingerprint));
            unseen = [.. programs.Except(used.SelectMany(certificate => certificate.Programs))];
        }
        while (unseen.Length > 0 && TimeProvider.System.GetElapsedTime(limit) < TimeSpan.FromMinutes(10));

        Assert.Empty(unseen);
    }

    /// <summary>Programs restart only when the old authority is no longer trusted, one after the other.</summary>
    [Theory, Trait("tier", "long")]
    [InlineData("Etcd")]
    [InlineData("FrontProxy")]
    [InlineData("Cluster")]
    public async Task Authority_is_replaced_and_no_read_fails(string authority)
    {
        await lab.RequireUp();
        var starts = await ServiceStarts.Note(lab, Machines);
        await using (var load = new ClientLoad(lab.File("kubeconfig")))
        {
            await Replace(authority, "distrustOld: false", "Overlapping");
            await starts.AssertNoneRestarted();
            (await load.End()).AssertNothingFailed();
        }

        await RenewClients();
        await using (var load = new ClientLoad(lab.File("kubeconfig")))
        {
            await Replace(authority, "distrustOld: true", "Complete");
            (await load.End()).AssertOnlyFewWritesFailed();
        }

        (await lab.Kubectl("delete", "certrotation", _name)).Good();
        await TestLab.Until(() => lab.Lab("verify"), _ => true, TimeSpan.FromMinutes(4));
    }

    [Fact, Trait("tier", "long")]
    public async Task Machine_that_is_off_holds_up_the_replacement_of_an_authority_and_is_named()
    {
        await lab.RequireUp();
        await TestLab.Until(
            () => lab.Kubectl("get", "host", "w1", "-o", "jsonpath={.status.reportedAt}"), text => text.Length > 0, TimeSpan.FromMinutes(2));
        (await lab.Lab("cut-power", "w1")).Good();

        await Replace("Cluster", "distrustOld: true", "Trusting");
        await TestLab.Until(
            () => lab.Kubectl("get", "certrotation", _name, "-o", "jsonpath={.status.authority.phase}: {.status.conditions[?(@.type=='Ready')].message}"),
            text => text.StartsWith("Trusting: ", StringComparison.Ordinal) && text.Contains("the agent of w1 does not", StringComparison.Ordinal),
            TimeSpan.FromMinutes(8));

        // Once the machine is back, the replacement goes on, but not so far that it cannot be undone.
        await Replace("Cluster", "distrustOld: false", "Trusting");
        (await lab.Lab("up", "--bare")).Good();
        await Replace("Cluster", "distrustOld: false", "Overlapping");
        await Replace("Cluster", "undo: true", "Complete");
        (await lab.Kubectl("delete", "certrotation", _name)).Good();
        await TestLab.Until(() => lab.Lab("verify"), _ => true, TimeSpan.FromMinutes(4));
    }

    /// <summary>Kubernetes itself approves no certificate for the server of a kubelet.</summary>
    [Fact]
    public async Task Kubelet_that_asks_for_its_certificate_itself_gets_it()
    {
        await lab.RequireUp();
        const string settings = "/etc/kubernetes/kubelet.conf.d/90-own.conf";
        await Rotate("");
        await lab.Ssh(
            "w1",
            $"cat > {settings} && systemctl restart kubelet",
            """{"apiVersion":"kubelet.config.k8s.io/v1beta1","kind":"KubeletConfiguration","serverTLSBootstrap":true,"tlsCertFile":"","tlsPrivateKeyFile":""}""");

        const string shown = "echo | openssl s_client -connect 127.0.0.1:10250 2>/dev/null | openssl x509 -noout -subject -ext subjectAltName";
        await TestLab.Until(
            () => DaytwoProgram.Run("ssh", new Dictionary<string, string>(), null, "-F", lab.File("ssh_config"), "w1", shown),
            text => text.Contains("CN = system:node:w1", StringComparison.Ordinal) && text.Contains("DNS:w1", StringComparison.Ordinal),
            TimeSpan.FromMinutes(3));

        await lab.Ssh("w1", $"rm -r {settings} /var/lib/kubelet/pki && systemctl restart kubelet");
        (await lab.Kubectl("delete", "certrotation", "all")).Good();
    }

    /// <summary>Programs look for new files every five minutes at most.</summary>
    [Fact, Trait("tier", "long")]
    public async Task Certificates_that_are_valid_for_half_an_hour_are_renewed_again_and_again()
    {
        await lab.RequireUp();
        var starts = await ServiceStarts.Note(lab, Machines);
        await Rotate("validity: 0h30m");
        await lab.Until("certrotation/all", "{.status.conditions[?(@.type=='Stalled')].reason}", reason => reason == "ValidityTooShort");
        await Task.WhenAll(
            Machines.Append("lb").Select(machine => lab.Ssh(machine, "echo 10m > /var/lib/daytwo/min-certificate-validity")));
        await lab.Until("certrotation/all", "{.status.conditions[?(@.type=='Ready')].reason}", reason => reason == "Current");
        await Rotate($"renewIssuedBefore: \"{Moment()}\", validity: 0h30m");

        // The next ones are due after about 20 and 40 minutes. By then the first have expired.
        var lastRound = DateTimeOffset.UtcNow.AddMinutes(35);
        await Task.Delay(TimeSpan.FromMinutes(40));
        await TestLab.Until(
            () => lab.Kubectl("get", "certrotation", "all", "-o", "jsonpath={.status.lastRenewal.completedAt}"),
            text => DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, out var renewed) && renewed > lastRound,
            TimeSpan.FromMinutes(5));

        // A round may be under way: it waits until every program uses its new certificate.
        await TestLab.Until(
            () => lab.Kubectl("get", "certrotation", "all", "-o", "jsonpath={.status.certificates} {.status.due}"),
            certificates => certificates == "30 0",
            TimeSpan.FromMinutes(15));
        await starts.AssertNoneRestarted();
        await TestLab.Until(() => lab.Lab("verify"), _ => true, TimeSpan.FromMinutes(4));
        await Rotate($"renewIssuedBefore: \"{Moment()}\"");
        await Renewed(TimeSpan.FromMinutes(5));
        (await lab.Kubectl("delete", "certrotation", "all")).Good();
    }

    /// <summary>
    /// In files, logs, and everything that the API ever stored. Only controllers share keys: those of the cluster itself.
    /// </summary>
    [Fact]
    public async Task Private_keys_stay_on_their_machine_where_only_root_reads_them()
    {
        await lab.RequireUp();
        string[] shared = ["ca.key", "front-proxy-ca.key", "service-account.key", "ssh_host_ed25519_key"];
        const string search =
            "grep -rl --devices=skip --exclude-dir=programs --exclude-dir=rootfs 'PRIVATE KEY' /etc /root /home /tmp /run /var/log /var/lib/daytwo /var/lib/kubelet /var/lib/etcd 2>/dev/null";
        var owners = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var machine in Machines.Append("lb"))
        {
            var found = await lab.Ssh(machine, $"{search} | while read f; do stat -c '%a %U' $f; sha256sum $f; done; journalctl --no-pager | grep -c 'PRIVATE KEY' || true");

            var lines = found.Split('\n', StringSplitOptions.RemoveEmptyEntries);
            Assert.Equal("0", lines[^1]);
            foreach (var file in lines[..^1].Chunk(2))
            {
                Assert.Equal("600 root", file[0]);
                if (!shared.Contains(Path.GetFileName(file[1])) && !file[1].Contains("/authorities/", StringComparison.Ordinal))
                {
                    Assert.True(owners.TryAdd(file[1].Split(' ')[0], machine), $"{file[1]} of {machine} is also on {owners[file[1].Split(' ')[0]]}");
                }
            }
        }

        Assert.InRange(owners.Count, 30, int.MaxValue);
    }

    /// <summary>
    /// The cluster starts from nothing, although its webhooks refuse every pod that they were not asked about: after a power cut, and
    /// after one more when nobody looked after its certificates. No client notices when the webhooks are removed.
    /// </summary>
    [Fact, Trait("tier", "long")]
    public async Task Cluster_whose_certificates_have_all_expired_is_rescued_and_starts_without_its_webhooks()
    {
        await lab.RequireUp();
        var webhooks = new StrictWebhooks(lab);
        await webhooks.Install();
        await webhooks.SurvivePowerCut([.. Machines, "lb"]);
        foreach (var machine in Machines.Append("lb"))
        {
            await Expire(machine);
        }

        (await lab.Lab("cut-power", [.. Machines])).Good();
        (await lab.Lab("up", "--bare")).Good();
        Assert.NotEqual(0, (await lab.Kubectl("get", "nodes", "--request-timeout=5s")).Code);

        (await DaytwoProgram.Run("certs", "rescue", "-f", lab.File("cluster.yaml"), "--kubeconfig", lab.File("rescued"))).Good();

        await webhooks.Refuse();
        (await DaytwoProgram.Run("cluster", "verify", "-f", lab.File("cluster.yaml"), "--kubeconfig", lab.File("rescued"), "--outside-name", "lb.lab.internal")).Good();
        Assert.Equal("no certificate has expired\n", (await DaytwoProgram.Run("certs", "rescue", "-f", lab.File("cluster.yaml"))).Good());
        Assert.Equal("", await webhooks.Uninstall());
        Assert.Equal("", (await lab.Kubectl("get", "crd", "-o", "name")).Good());
        (await lab.Daytwo("install", "--spec", lab.File("cluster.yaml"))).Good();
        await lab.AwaitAgents();
    }

    private static string Moment() => DateTimeOffset.UtcNow.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);

    private async Task Rotate(string spec)
    {
        await File.WriteAllTextAsync(
            lab.File("rotation.yaml"), $"{{apiVersion: daytwo.dev/v1alpha1, kind: CertRotation, metadata: {{name: all}}, spec: {{{spec}}}}}");
        (await lab.Kubectl("apply", "-f", lab.File("rotation.yaml"))).Good();
    }

    private async Task Replace(string authority, string spec, string phase)
    {
        await File.WriteAllTextAsync(
            lab.File("rotation.yaml"),
            $"{{apiVersion: daytwo.dev/v1alpha1, kind: CertRotation, metadata: {{name: {_name}}}, spec: {{authority: {authority}, {spec}}}}}");
        (await lab.Kubectl("apply", "-f", lab.File("rotation.yaml"))).Good();
        await TestLab.Until(
            () => lab.Kubectl("get", "certrotation", _name, "-o", "jsonpath={.status.authority.phase}"),
            text => text == phase,
            TimeSpan.FromMinutes(8));
    }

    /// <summary>The administrator and the operator's backups have certificates that no machine looks after.</summary>
    private async Task RenewClients()
    {
        (await DaytwoProgram.Run("certs", "rescue", "-f", lab.File("cluster.yaml"), "--kubeconfig", lab.File("renewed"))).Good();
        var port = await File.ReadAllTextAsync(lab.File("api-port"));
        var kubeconfig = await File.ReadAllTextAsync(lab.File("renewed"));
        await File.WriteAllTextAsync(
            lab.File("kubeconfig"), kubeconfig.Replace("https://10.240.0.5:6443", $"https://127.0.0.1:{port}", StringComparison.Ordinal));
        (await lab.Daytwo("install", "--spec", lab.File("cluster.yaml"))).Good();
    }

    /// <summary>Waits until no certificate is due any more. The worker w1 comes last.</summary>
    private async Task Renewed(TimeSpan limit)
    {
        const string progress = "{.metadata.generation}={.status.observedGeneration} {.status.certificates} {.status.due}";
        // The messages say what a renewal that does not end is waiting for.
        const string status = progress + " {.status.lastRenewal.host}|{.status.conditions[*].message}";
        await TestLab.Until(
            () => lab.Kubectl("get", "certrotation", "all", "-o", "jsonpath=" + status),
            text => text.Split('|')[0] is "1=1 30 0 w1" or "2=2 30 0 w1" or "3=3 30 0 w1",
            limit);
        Assert.Equal("True", (await lab.Kubectl("get", "certrotation", "all", "-o", "jsonpath={.status.conditions[?(@.type=='Ready')].status}")).Output);
    }

    /// <summary>Gives programs certificates as they have them, but from yesterday.</summary>
    private async Task Expire(string machine)
    {
        await using var session = await lab.Connect(machine);
        await using var controller = await lab.Connect("c0");
        var found = (await session.Ask(Verbs.Describe, Nothing.Value, CancellationToken.None)).Certificates
            .Where(certificate => certificate.Key is not null)
            .ToArray();
        var present = (await lab.Ssh(machine, $"for f in {string.Join(' ', found.Select(certificate => certificate.Path))}; do cat $f; echo NEXT; done")).Split("NEXT\n");
        var script = new StringBuilder();
        foreach (var (certificate, pem) in found.Zip(present))
        {
            using var old = X509Certificate2.CreateFromPem(pem);
            using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
            var authority = certificate.Issuer.Contains("etcd", StringComparison.Ordinal) ? Authority.Etcd
                : certificate.Issuer.Contains("front-proxy", StringComparison.Ordinal) ? Authority.FrontProxy
                : Authority.Cluster;
            var request = new SigningRequest(certificate.Path, authority, RequestedCertificate.Of(old).Request(key))
            {
                // Certificates begin five minutes before they are signed.
                Validity = TimeSpan.FromMinutes(-1),
            };
            var signed = (await controller.Ask(Verbs.Sign, [request], CancellationToken.None))[certificate.Path];
            script.Append(CultureInfo.InvariantCulture, $"cat > {certificate.Path} <<END\n{signed}\n{key.ExportPkcs8PrivateKeyPem()}\nEND\n");
        }

        await lab.Ssh(machine, "sh -e", script.ToString());
    }

    /// <summary>
    /// How many requests of the operator got no answer. It logs in with a token, reaches the API through the Service, and has many watches.
    /// </summary>
    private async Task<int> FaultsInPods()
    {
        var faults = 0;
        foreach (var pod in (await lab.Kubectl("-n", "daytwo-system", "get", "pods", "-o", "name")).Good().Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            var metrics = await lab.Kubectl("get", "--raw", $"/api/v1/namespaces/daytwo-system/pods/{pod["pod/".Length..]}:8080/proxy/metrics");
            faults += metrics.Good().Split('\n')
                .Where(line => line.StartsWith("rest_client_requests_total{code=\"<error>\"", StringComparison.Ordinal))
                .Sum(line => int.Parse(line.Split(' ')[^1], CultureInfo.InvariantCulture));
        }

        return faults;
    }
}
