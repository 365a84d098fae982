using Daytwo.Bench.Kubeadm;

namespace Daytwo.Lab.Tests.Kubeadm;

/// <summary>A kubeadm cluster with its owner's desk.</summary>
internal sealed class KubeadmLab : KubeadmCluster
{
    private KubeadmLab(int controllers)
        : base(TestLab.SelfBuilt, controllers, TestContext.Current.CancellationToken)
    {
    }

    public ReaderDesk Desk { get; private set; } = null!;

    public static async Task<KubeadmLab> Build(int controllers)
    {
        TestLab.Require();
        var assets = Environment.GetEnvironmentVariable("DAYTWO_ASSETS");
        Assert.SkipWhen(assets is null, "DAYTWO_ASSETS does not name the folder with real programs");
        var lab = new KubeadmLab(controllers);
        await TestLab.Down(lab.Name);
        await lab.Build(DaytwoProgram.Executable, assets);
        await lab.TakeLogin();
        return lab;
    }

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
        var login = await CopyLogin();
        Desk ??= new ReaderDesk(Name, login);
        await File.WriteAllTextAsync(Desk.Folder + "kubeconfig", login);
    }
}
