using Daytwo.Bench.Measuring;

namespace Daytwo.Bench.Kubeadm;

/// <summary>A cluster that the real <c>kubeadm init</c> and <c>join</c> make in a lab, from held packages of a signed archive.</summary>
internal class KubeadmCluster(string name, int controllers, CancellationToken ct)
{
    public const string Release = "v1.35.4";
    public const string NextRelease = "v1.36.3";

    /// <summary>Where machines have the images and the archives.</summary>
    public const string Depot = "/var/lib/containerd/depot";

    /// <summary>The kernel of a lab is its host's, and the Job before an upgrade needs a real pause image.</summary>
    public const string Lenient = "--ignore-preflight-errors=SystemVerification,CreateJob";

    private const string Cache = "/var/cache/daytwo/lab/kubeadm-" + Release + "-" + NextRelease;

    public string Name => name;

    public string[] Controllers { get; } = [.. Enumerable.Range(0, controllers).Select(number => $"c{number}")];

    /// <summary>The lab also has w1, which has not joined.</summary>
    public string[] Nodes => [.. Controllers, "w0"];

    public string Addresses => string.Join(',', Nodes.Select(AddressOf).Prepend("10.240.0.5"));

    public static string AddressOf(string node) => $"10.240.0.{(node[0] == 'c' ? 1 : 2)}{node[1]}";

    public string PathOf(string file) => $"/var/lib/daytwo-lab/{name}/{file}";

    /// <param name="daytwo">The program, which only makes the empty machines.</param>
    /// <param name="assets">The folder with the real programs of both releases.</param>
    public async Task Build(string daytwo, string assets)
    {
        await Output.Of(daytwo, ["lab", "up", "--bare", "--name", name, "--controllers", $"{controllers}", "--workers", "2"], "", ct);
        if (!File.Exists(Cache + "/complete"))
        {
            await Output.Of("rm", ["-rf", Cache], "", ct);
            await Output.Of("bash", ["-c", Text("depot.sh"), "depot.sh", Cache, assets, PathOf("machines/c0/root"), Release, NextRelease], "", ct);
        }

        await Task.WhenAll(Nodes.Select(node => Prepare(node, Release)));
        await StartBalancer();
        var configuration = Text("init.yaml").Replace("RELEASE", Release, StringComparison.Ordinal);
        await Ssh("c0", $"cat > init.yaml <<'END'\n{configuration}END\nkubeadm init --config init.yaml {Lenient}");
        await Join("w0");
        foreach (var controller in Controllers.Skip(1))
        {
            var key = await Ssh("c0", "kubeadm init phase upload-certs --upload-certs --config init.yaml | tail -n 1");
            await Join(controller, $"--control-plane --certificate-key {key}");
        }

        await Ssh("c0", "kubectl wait --for=condition=Ready nodes --all --timeout=5m; kubectl -n kube-system rollout status daemonset/kube-proxy");
    }

    /// <summary>Gives an empty machine its runtime, its images and its packages.</summary>
    public async Task Prepare(string machine, string release)
    {
        const string AwaitSsh = "until ssh -n -F \"$0\" \"$1\" true; do sleep 1; done";
        await Output.Of("timeout", ["5m", "sh", "-c", AwaitSsh, PathOf("ssh_config"), machine], "", ct);
        await Output.Of("cp", ["--archive", "--link", "-T", Cache, PathOf($"machines/{machine}/containerd/depot")], "", ct);
        await Ssh(machine, $"set -- {release}\n{Text("machine.sh")}");
    }

    public async Task Join(string machine, string options = "") =>
        await Ssh(machine, $"{await Ssh("c0", "kubeadm token create --print-join-command")} {Lenient} {options}");

    /// <summary>Runs a script as root, which ends at the first command that fails. kubectl is the administrator's there.</summary>
    /// <remarks>The script is read before it runs, because apt and kubeadm would read the rest of it.</remarks>
    public async Task<string> Ssh(string machine, string script)
    {
        string[] words = ["30m", "ssh", "-F", PathOf("ssh_config"), machine, "bash -e -o pipefail -c \"$(cat)\""];
        return (await Output.Of("timeout", words, $"export KUBECONFIG=/etc/kubernetes/admin.conf\n{script}\n", ct)).Trim();
    }

    /// <summary>Lets this host log in through the lab's <c>kubeconfig</c> as a machine's <c>admin.conf</c> does now.</summary>
    /// <returns>That <c>admin.conf</c>, which works only inside the lab.</returns>
    public async Task<string> CopyLogin()
    {
        var login = await Ssh("c0", "cat /etc/kubernetes/admin.conf");
        var fromHost = $"127.0.0.1:{await File.ReadAllTextAsync(PathOf("api-port"), ct)}\n    tls-server-name: kubernetes";
        await File.WriteAllTextAsync(PathOf("kubeconfig"), login.Replace("10.240.0.5:6443", fromHost, StringComparison.Ordinal), ct);
        return login;
    }

    private static string Text(string file)
    {
        using var reader = new StreamReader(typeof(KubeadmCluster).Assembly.GetManifestResourceStream(file)!);
        return reader.ReadToEnd();
    }

    /// <summary>Its machine also has the bucket, so it needs routes to the pods.</summary>
    private Task<string> StartBalancer() => Ssh(
        "lb",
        $"""
        cat > /etc/haproxy/haproxy.cfg <<END
        listen api
          mode tcp
          bind :6443
          option redispatch 1
          timeout connect 3s
          timeout client 30m
          timeout server 30m
        {string.Concat(Controllers.Select(one => $"  server {one} {AddressOf(one)}:6443 check inter 1s\n"))}END
        systemctl enable --now haproxy
        for machine in 10 11 12 20 21; do ip route replace 10.244.$machine.0/24 via 10.240.0.$machine; done
        """);
}
