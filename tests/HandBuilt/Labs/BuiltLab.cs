using Daytwo.HandBuilt.Layout;
using Daytwo.HandBuilt.Traits;

namespace Daytwo.HandBuilt.Labs;

/// <summary>One of the named clusters in a lab, and the tools that reach it.</summary>
/// <param name="daytwo">The published program.</param>
/// <param name="assets">The folder with real programs.</param>
internal sealed class BuiltLab(string name, string daytwo, string assets)
{
    /// <summary>That of the lab.</summary>
    public string Name { get; init; } = name;

    public Blueprint Cluster { get; } = new(NamedClusters.All[name], new Site("10.240", TimeProvider.System.GetUtcNow()));

    /// <summary>The arguments with which Daytwo adopts it.</summary>
    public string[] Adoption =>
    [
        "cluster", "adopt", "--ssh-config", PathOf("ssh_config"),
        "--ssh", "root@" + string.Join(',', Cluster.Servers.Select(server => server.SshAddress)),
    ];

    /// <summary>Where this host reaches the API.</summary>
    public string ApiUrl => "https://127.0.0.1:" + File.ReadAllText(PathOf("api-port"));

    /// <summary>The file in which the cluster's owner keeps it.</summary>
    public string EtcdAuthorityKey => PathOf("etcd-ca.key");

    public string PathOf(string file) => $"/var/lib/daytwo-lab/{Name}/{file}";

    /// <summary>Where this host has a program.</summary>
    public string Find(string program) => program switch
    {
        "etcd" or "etcdctl" or "etcdutl" => $"{assets}/{(Cluster.Has(Trait.OlderEtcd) ? "etcd-v3.5" : "etcd")}/{program}",
        "containerd" or "containerd-shim-runc-v2" or "ctr" => $"{assets}/node/{program}",
        _ => $"{assets}/{Blueprint.Release}/{program}",
    };

    public Task<Outcome> Daytwo(params string[] words) => Shell.Run(["env", "KUBECONFIG=" + PathOf("kubeconfig"), daytwo, .. words]);

    public Task<Outcome> Kubectl(params string[] words) => Shell.Run(KubectlWords(words));

    /// <summary>Tries again while an apiserver starts.</summary>
    public Task Apply(string yaml) => Shell.Until(() => Shell.Run(KubectlWords(["apply", "-f", "-"]), yaml), minutes: 2);

    /// <summary>Runs a script, which ends at the first command that fails.</summary>
    public Task<Outcome> Ssh(Server server, string script) => Shell.Run(SshWords(server, "bash -e -o pipefail"), script + "\n");

    public string[] SshWords(Server server, string command) => ["ssh", "-F", PathOf("ssh_config"), server.SshAddress, command];

    /// <summary>Asks a member with its own certificate.</summary>
    public Task<Outcome> Etcdctl(Server member, string arguments)
    {
        var flags = member["etcd"].Flags;
        return Ssh(
            member,
            $"{Cluster.ProgramFolder}/etcdctl --endpoints {Cluster.EtcdUrl(member)} --command-timeout 30s --dial-timeout 30s "
            + $"--cacert {flags["trusted-ca-file"]} --cert {flags["cert-file"]} --key {flags["key-file"]} {arguments}");
    }

    private string[] KubectlWords(string[] words) => [Find("kubectl"), "--kubeconfig", PathOf("kubeconfig"), .. words];
}
