using System.Globalization;
using System.Text.Json.Nodes;

namespace Daytwo.Lab.Tests.Kubeadm;

/// <summary>The jobs of an ordinary day, each confirmed by another tool than Daytwo.</summary>
internal sealed class Upkeep(KubeadmLab lab)
{
    /// <summary>A line for each certificate that kubeadm lists.</summary>
    private const string Serials =
        """
        cd /etc/kubernetes
        for file in pki/apiserver*.crt pki/front-proxy-client.crt pki/etcd/[hps]*.crt; do openssl x509 -in $file -noout -serial; done
        for file in *admin.conf controller-manager.conf scheduler.conf; do
          sed -n 's/.*client-certificate-data: //p' $file | base64 -d | openssl x509 -noout -serial
        done
        """;

    public Task Apply(string kind, string name, string spec) => lab.Until(
        $"kubectl apply -f - <<'END'\n{{apiVersion: daytwo.dev/v1alpha1, kind: {kind}, metadata: {{name: {name}}}, spec: {{{spec}}}}}\nEND");

    public Task AwaitMachines() =>
        lab.Until($"kubectl wait --for=condition=Ready {string.Join(' ', lab.Nodes.Select(node => $"host/{node} node/{node}"))}", minutes: 8);

    public async Task SeeWithoutAgents()
    {
        var said = (await lab.Desk.Run("daytwo certs")).Output;
        Assert.Matches("shown by the API +CN=kube-apiserver", said);
        Assert.Contains("No machine has an agent", said, StringComparison.Ordinal);
    }

    public async Task RefuseWhatIsNotBuilt()
    {
        var table = (await lab.Desk.Run("daytwo cluster check --spec cluster.yaml")).Output;
        string[] built = ["agents", "backup", "drill", "restore", "renewal", "rescue", "restart", "upgrade", "defragmentation"];
        Assert.All(built, job => Assert.Matches($"(?m)^{job} +works", table));
        Assert.All(["trial", "encryption-key", "cluster-ca", "etcd-ca", "pools"], job => Assert.Matches($"(?m)^{job} +does not work", table));
        Assert.Contains("cannot restore with --with-versions", table, StringComparison.Ordinal);

        await Apply("CertRotation", "authority", "authority: Cluster");
        await lab.Until("kubectl get certrotation authority -o yaml", status => status.Contains("cannot replace a CA", StringComparison.Ordinal));
        await lab.Good("kubectl delete certrotation authority");
    }

    public async Task Restart()
    {
        var machine = lab.Controllers[^1];
        foreach (var program in (string[])["etcd", "kube-apiserver", "kube-scheduler"])
        {
            var before = await lab.Ssh(machine, $"pgrep -xo {program}");
            await lab.Good($"daytwo restart {machine} {program}");
            Assert.NotEqual(before, await lab.Ssh(machine, $"pgrep -xo {program}"));
            await AwaitMachines();
        }

        await AssertManifestsAreInPlace(machine);
    }

    public async Task AssertManifestsAreInPlace(string machine) => Assert.Equal(
        "etcd.yaml\nkube-apiserver.yaml\nkube-controller-manager.yaml\nkube-scheduler.yaml",
        await lab.Ssh(machine, "ls -A /etc/kubernetes/manifests; find /etc/systemd/system -name 'daytwo-start-*'"));

    public async Task Defragment()
    {
        for (var written = 0; written < 8; written++)
        {
            await lab.Etcdctl("c0", "put /garbage < <(head -c 750000 /dev/urandom | base64)");
        }

        await lab.Etcdctl("c0", "del /garbage");
        var before = await Task.WhenAll(lab.Controllers.Select(Size));
        await lab.Good("daytwo etcd defragment --compact --spec cluster.yaml");
        var after = await Task.WhenAll(lab.Controllers.Select(Size));
        Assert.All(before.Zip(after), size => Assert.InRange(size.Second, 1, size.First - 4_000_000));

        async Task<long> Size(string member) => (long)JsonNode.Parse(await lab.Etcdctl(member, "endpoint status -w json"))![0]!["Status"]!["dbSize"]!;
    }

    public async Task Renew()
    {
        var before = await Task.WhenAll(lab.Controllers.Select(machine => lab.Ssh(machine, Serials)));
        var now = DateTimeOffset.UtcNow.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);
        await Apply("CertRotation", "all", $"renewIssuedBefore: '{now}'");
        var status = await lab.Until(
            "kubectl get certrotation all -o 'jsonpath={.status.due} {.status.conditions[?(@.type==\"Ready\")].status} {.status.lastFailure.message}'",
            text => text == "0 True " || text.Length > "00 False ".Length,
            minutes: 12);
        Assert.Equal("0 True ", status);
        foreach (var (machine, old) in lab.Controllers.Zip(before))
        {
            Assert.Empty((await lab.Ssh(machine, Serials)).Split('\n').Intersect(old.Split('\n')));
            await lab.Ssh(
                machine,
                """
                diff <(openssl s_client -connect 127.0.0.1:6443 < /dev/null 2> /dev/null | openssl x509) <(openssl x509 -in /etc/kubernetes/pki/apiserver.crt)
                kubectl get nodes
                """);
        }

        await lab.Good("kubectl delete certrotation all");
    }

    public async Task Repair()
    {
        await lab.Good("""kubectl patch host w0 --type=merge -p '{"spec": {"repair": {"after": "1m"}}}'""");
        await lab.Ssh("w0", "systemctl stop kubelet");
        await lab.Until($"ssh root@{KubeadmLab.AddressOf("w0")} systemctl is-active kubelet", minutes: 8);
        await AwaitMachines();
        await lab.Good("""kubectl patch host w0 --type=merge -p '{"spec": {"repair": null}}'""");
    }

    public async Task UseKubeadm()
    {
        foreach (var machine in lab.Controllers)
        {
            var listed = await lab.Ssh(machine, "kubeadm certs check-expiration");
            Assert.DoesNotContain("invalid", listed, StringComparison.Ordinal);
            Assert.Matches(@"\nadmin.conf .* 36\dd", listed);
        }

        Assert.Contains(KubeadmLab.NextRelease, await lab.Ssh("c0", $"kubeadm upgrade plan {KubeadmLab.NextRelease} {KubeadmLab.Lenient}"), StringComparison.Ordinal);
        await lab.Prepare("w1", KubeadmLab.NextRelease);
        await lab.Join("w1");
        await lab.Until("kubectl wait --for=condition=Ready node/w1");
    }

    public async Task Uninstall()
    {
        await lab.Good("daytwo uninstall --yes --spec cluster.yaml --save-keys saved-keys");
        await lab.Good("kubectl wait --for=condition=Ready nodes --all");
        foreach (var machine in lab.Controllers)
        {
            Assert.Equal("", await lab.Ssh(machine, "find /etc/systemd/system /etc/kubernetes /usr/local/bin -name 'daytwo*'"));
            await AssertManifestsAreInPlace(machine);
        }
    }
}
