using System.Text;
using Daytwo.Crds;
using Daytwo.Etcd;
using Daytwo.Etcd.KeyValues;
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
    /// <returns>Such as <c>v1.36.3</c>; null when it could not be read, or the etcd is that of another cluster.</returns>
    public async Task<string?> Of(EtcdBackup backup, EtcdClient etcd, CancellationToken ct)
    {
        using var limit = new CancellationTokenSource(Limit, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(ct, limit.Token);
        try
        {
            if (!await Stores(etcd, backup, either.Token))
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

    /// <summary>An EtcdBackup may name any etcd. That of its own cluster has the object itself.</summary>
    private static async Task<bool> Stores(EtcdClient etcd, EtcdBackup backup, CancellationToken ct)
    {
        var key = Encoding.UTF8.GetBytes("/registry/daytwo.dev/etcdbackups/" + backup.Metadata.Name);
        return (await etcd.Range(new RangeRequest(key) { Serializable = true }, ct)).KeyValues is [var stored]
            && (stored.Value.Span.StartsWith("k8s:enc:"u8) || stored.Value.Span.IndexOf(Encoding.UTF8.GetBytes(backup.Metadata.Uid)) >= 0);
    }

    [LoggerMessage(LogLevel.Warning, "The snapshot of EtcdBackup {Backup} does not record the Kubernetes release: {Cause}")]
    private static partial void Unknown(ILogger logger, string backup, string cause);
}
