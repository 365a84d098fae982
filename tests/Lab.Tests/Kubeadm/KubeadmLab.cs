using Daytwo.HandBuilt.Labs;
using Daytwo.Tests.Support;

namespace Daytwo.Lab.Tests.Kubeadm;

/// <summary>A cluster that the real <c>kubeadm init</c> and <c>join</c> have made, from held packages of a signed archive.</summary>
internal sealed class KubeadmLab
{
    public const string Release = "v1.35.4";
    public const string NextRelease = "v1.36.3";

    /// <summary>Where machines have the images and the archives.</summary>
    public const string Depot = "/var/lib/containerd/depot";

    /// <summary>The kernel of a lab is its host's, and the Job before an upgrade needs a real pause image.</summary>
    public const string Lenient = "--ignore-preflight-errors=SystemVerification,CreateJob";

    private const string Cache = "/var/cache/daytwo/lab/kubeadm-" + Release + "-" + NextRelease;

    private KubeadmLab(string name, int controllers) => (Name, Controllers) = (name, [.. Enumerable.Range(0, controllers).Select(n => $"c{n}")]);

    public string Name { get; }

    public string[] Controllers { get; }

    /// <summary>The lab also has w1, which has not joined.</summary>
    public string[] Nodes => [.. Controllers, "w0"];

    public ReaderDesk Desk { get; private set; } = null!;

    public string Addresses => string.Join(',', Nodes.Select(AddressOf).Prepend("10.240.0.5"));

    public static async Task<KubeadmLab> Build(string name, int controllers)
    {
        TestLab.Require();
        var assets = Environment.GetEnvironmentVariable("DAYTWO_ASSETS");
        Assert.SkipWhen(assets is null, "DAYTWO_ASSETS does not name the folder with real programs");
        var lab = new KubeadmLab(name, controllers);
        await TestLab.Down(name);
        (await DaytwoProgram.Run("lab", "up", "--bare", "--name", name, "--controllers", $"{controllers}", "--workers", "2")).Good();
        if (!File.Exists(Cache + "/complete"))
        {
            await OnHost("rm", "-rf", Cache);
            await OnHost("bash", Script("depot.sh"), Cache, assets, lab.PathOf("machines/c0/root"), Release, NextRelease);
        }

        await Task.WhenAll(lab.Nodes.Select(node => lab.Prepare(node, Release)));
        await lab.Initialize();
        return lab;
    }

    public static string Script(string name) => Path.Combine(AppContext.BaseDirectory, "testdata", "kubeadm", name);

    public static string AddressOf(string node) => $"10.240.0.{(node[0] == 'c' ? 1 : 2)}{node[1]}";

    public string PathOf(string file) => $"/var/lib/daytwo-lab/{Name}/{file}";

    /// <summary>Gives an empty machine its runtime, its images and its packages.</summary>
    public async Task Prepare(string machine, string release)
    {
        await Shell.Until(() => TrySsh(machine, "true"));
        await OnHost("cp", "--archive", "--link", "-T", Cache, PathOf($"machines/{machine}/containerd/depot"));
        await Ssh(machine, $"set -- {release}\n" + await File.ReadAllTextAsync(Script("machine.sh")));
    }

    public async Task Join(string machine, string options = "") =>
        await Ssh(machine, $"{await Ssh("c0", "kubeadm token create --print-join-command")} {Lenient} {options}");

    /// <summary>Runs a script as root, which ends at the first command that fails. kubectl is the administrator's there.</summary>
    public async Task<string> Ssh(string machine, string script) => (await TrySsh(machine, script)).Required().Trim();

    /// <summary>Runs commands at the owner's desk, which must succeed.</summary>
    public async Task<string> Good(string commands) => (await Desk.Run(commands)).Good();

    /// <summary>Repeats commands at the desk until they succeed with the right output.</summary>
    public Task<string> Until(string commands, Func<string, bool>? isRight = null, int minutes = 5) =>
        TestLab.Until(() => Desk.Try(commands), isRight ?? (_ => true), TimeSpan.FromMinutes(minutes));

    /// <summary>The machines have no etcdctl, but etcd's image does.</summary>
    public Task<string> Etcdctl(string member, string arguments) => Ssh(
        member,
        "cd /etc/kubernetes/pki/etcd; /proc/$(pgrep -xo etcd)/root/usr/bin/etcdctl --command-timeout 30s --dial-timeout 30s "
        + $"--cacert ca.crt --cert healthcheck-client.crt --key healthcheck-client.key --endpoints https://127.0.0.1:2379 {arguments}");

    /// <summary>Lets the desk and this host log in as a machine's <c>admin.conf</c> does now.</summary>
    public async Task TakeLogin()
    {
        var login = await Ssh("c0", "cat /etc/kubernetes/admin.conf");
        Desk ??= new ReaderDesk(Name, login);
        await File.WriteAllTextAsync(Desk.Folder + "kubeconfig", login);
        var fromHost = $"127.0.0.1:{await File.ReadAllTextAsync(PathOf("api-port"))}\n    tls-server-name: kubernetes";
        await File.WriteAllTextAsync(PathOf("kubeconfig"), login.Replace("10.240.0.5:6443", fromHost, StringComparison.Ordinal));
    }

    private static async Task OnHost(params string[] words) => (await Shell.Run(words)).Required();

    /// <summary>The script is read before it runs, because apt and kubeadm would read the rest of it.</summary>
    private Task<Outcome> TrySsh(string machine, string script) => Shell.Run(
        ["ssh", "-F", PathOf("ssh_config"), machine, "bash -e -o pipefail -c \"$(cat)\""], $"export KUBECONFIG=/etc/kubernetes/admin.conf\n{script}\n");

    private async Task Initialize()
    {
        var servers = string.Concat(Controllers.Select(name => $"  server {name} {AddressOf(name)}:6443 check inter 1s\n"));
        await Ssh(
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
            {servers}END
            systemctl enable --now haproxy
            for machine in 10 11 12 20 21; do ip route replace 10.244.$machine.0/24 via 10.240.0.$machine; done
            """);
        var configuration = (await File.ReadAllTextAsync(Script("init.yaml"))).Replace("RELEASE", Release, StringComparison.Ordinal);
        await Ssh("c0", $"cat > init.yaml <<'END'\n{configuration}END\nkubeadm init --config init.yaml {Lenient}");
        await Join("w0");
        foreach (var controller in Controllers.Skip(1))
        {
            var key = await Ssh("c0", "kubeadm init phase upload-certs --upload-certs --config init.yaml | tail -n 1");
            await Join(controller, $"--control-plane --certificate-key {key}");
        }

        await TakeLogin();
        await Until("kubectl wait --for=condition=Ready nodes --all && kubectl -n kube-system rollout status daemonset/kube-proxy --timeout=1m");
    }
}
