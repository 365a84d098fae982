using Daytwo.Crds;
using Daytwo.Etcd;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Discovery;
using Daytwo.Kubernetes.Results;
using Microsoft.Extensions.Logging;

namespace Daytwo.Operator.EtcdBackups.Operations;

/// <summary>Finds the Kubernetes release for the manifest of a snapshot, so that a restore can refuse an older one.</summary>
internal sealed partial class ClusterRelease(KubernetesClient client, TimeProvider time, ILogger logger)
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(10);

    /// <summary>A backup matters most when the API is in trouble, so it goes on without the release.</summary>
    /// <param name="cluster">The UID of kube-system; null when it is unknown.</param>
    /// <returns>Such as <c>v1.36.3</c>; null when it could not be read, or the etcd is that of another cluster.</returns>
    public async Task<string?> Of(EtcdBackup backup, EtcdClient etcd, string? cluster, CancellationToken ct)
    {
        using var limit = new CancellationTokenSource(Limit, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(ct, limit.Token);
        try
        {
            if (cluster is null || await OwnEtcd.Prefix(etcd, cluster, either.Token) is null)
            {
                return null;
            }

            // During a trial the data is that of the old minor release, which can restore it after an undo.
            var served = (await new DiscoveryClient(client.Transport).Version(either.Token)).Required();
            return served.Emulated is { } minor ? "v" + minor : served.GitVersion;
        }
        catch (Exception e) when (!ct.IsCancellationRequested
            && e is EtcdException or ApiErrorException or IOException or OperationCanceledException)
        {
            Unknown(logger, backup.Metadata.Name, e.Message);
            return null;
        }
    }

    [LoggerMessage(LogLevel.Warning, "The snapshot of EtcdBackup {Backup} does not record the Kubernetes release: {Cause}")]
    private static partial void Unknown(ILogger logger, string backup, string cause);
}
