using Daytwo.AgentApi.Facts;

namespace Daytwo.AgentApi.Checking;

/// <summary>The jobs that are not built for a control plane in static pods. The check, the operator and the machine all ask here.</summary>
public static class StaticPodLimits
{
    /// <summary>A restore with <c>--with-versions</c>.</summary>
    public const string RestoredRelease = "with-versions";

    private static readonly (string Work, string Instead) Authority =
        ("replace a CA", "follow 'Manual Rotation of CA Certificates' in the documentation of Kubernetes");

    private static readonly Dictionary<string, (string Work, string Instead)> Refused = new(StringComparer.Ordinal)
    {
        [Jobs.Trial] = ("run a trial", "leave out spec.trial, and set spec.rehearse and spec.maxBackupAge instead"),
        [Jobs.ClusterCa] = Authority,
        [Jobs.EtcdCa] = Authority,
        [Jobs.FrontProxyCa] = Authority,
        [Jobs.EncryptionKey] =
            ("replace the encryption key", "follow 'Encrypting Confidential Data at Rest' in the documentation of Kubernetes"),
        [Jobs.ServiceAccountKey] =
            ("replace the service account key", "add the new key to kube-apiserver's --service-account-key-file yourself"),
        [Jobs.Pools] = ("add workers with a NodePool", "add them with 'kubeadm join'"),
        [RestoredRelease] = ("restore with --with-versions", "restore a snapshot of the release that runs"),
    };

    /// <param name="job">One of <see cref="Jobs"/>, or <see cref="RestoredRelease"/>.</param>
    /// <param name="components">The names of those of one machine, or of all.</param>
    /// <returns>Null when the job is built for these components.</returns>
    public static string? Objection(string job, IEnumerable<string?> components) =>
        Refused.TryGetValue(job, out var refusal) && components.Any(ComponentNames.IsPod)
            ? $"Daytwo cannot {refusal.Work} where the control plane runs in static pods: {refusal.Instead}"
            : null;
}
