using Daytwo.Releases;

namespace Daytwo.Downloads;

/// <summary>Programs that are published together and have one version, such as etcd, etcdctl and etcdutl.</summary>
/// <param name="Prefix">Begins the name of a folder that holds one version. The version follows.</param>
/// <param name="DefaultVersion">The version that is taken when none is named.</param>
/// <param name="PlainFolder">A folder whose name does not say which version it holds.</param>
/// <param name="Oldest">A program on the <c>PATH</c> that is older is passed over.</param>
public sealed record ProgramFamily(string Prefix, string DefaultVersion, string PlainFolder, Version Oldest)
{
    public const string KubernetesVersion = "v1.36.3";

    private static readonly ProgramFamily Kubernetes = new("", KubernetesVersion, "", new(1, 35));

    /// <summary>etcd 3.3 knows neither <c>--log-level</c> nor learners.</summary>
    private static readonly ProgramFamily Etcd = new("etcd-", "v3.6.16", "etcd", new(3, 4));

    private static readonly ProgramFamily Containerd = new("containerd-", ContainerdReleases.Default, "node", ContainerdReleases.Oldest);

    /// <returns>Null for a program without an official release.</returns>
    public static ProgramFamily? Of(string program) => program switch
    {
        _ when program == "kubeadm" || ComponentPrograms.OfKubernetes.Contains(program) => Kubernetes,
        "kubectl" => Kubernetes with { Oldest = new(1, 32) },
        "etcd" or "etcdctl" or "etcdutl" => Etcd,
        "containerd" or "containerd-shim-runc-v2" or "ctr" => Containerd,
        "coredns" => new("coredns-", "v1.15.0", "dns", new(1, 11)),
        "versitygw" => new("versitygw-", "v1.8.0", "s3", new(1, 0)),
        _ => null,
    };

    /// <summary>Such as <c>etcd-v3.6.16</c>, or <c>v1.36.3</c> for Kubernetes.</summary>
    /// <param name="version">Null for the default.</param>
    public string FolderOf(string? version) => Prefix + (version ?? DefaultVersion);

    /// <summary>Other folders that may hold this version: <c>etcd-v3.5</c>, <c>etcd</c>, and the root itself.</summary>
    public IEnumerable<string> LooseFoldersOf(string version) =>
        new[] { Prefix + string.Join('.', version.Split('.').Take(2)), PlainFolder, "" }.Distinct();
}
