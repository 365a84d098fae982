using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Rules.Webhooks;
using Microsoft.Extensions.Logging;

namespace Daytwo.Webhooks.Replicas;

/// <summary>This replica's own Lease, which only it writes, and the Leases that dead replicas left behind.</summary>
internal sealed class ReplicaLease(KubernetesClient client, WebhooksOptions options, ILogger logger)
{
    private readonly string _name = ReplicaReport.LeasePrefix + options.Identity;
    private DateTimeOffset? _acquired;
    private Lease? _seen;
    private ReplicaReport? _published;

    /// <summary>Writes the report when it says something new, or the Lease is to be renewed.</summary>
    /// <returns>When to call again.</returns>
    public async ValueTask<TimeSpan> Publish(ReplicaReport own, CancellationToken ct)
    {
        if (_published is { } published
            && IsSame(published, own)
            && own.RenewedAt - published.RenewedAt is var age
            && age < options.Replica.Renew
            && age >= TimeSpan.Zero)
        {
            return options.Replica.Renew - age;
        }

        if (await Write(own, ct).ConfigureAwait(false) is { } refusal)
        {
            logger.LeaseNotWritten(refusal.ToString());
            return options.Replica.Retry;
        }

        _published = own;
        return options.Replica.Renew;
    }

    /// <summary>Deletes the Lease at the end, so that the other replicas forget this one at once.</summary>
    public async Task GiveUp(CancellationToken ct)
    {
        try
        {
            if (_seen is { } seen)
            {
                await Delete(seen, new Precondition(seen.Metadata.Uid), ct).ConfigureAwait(false);
            }
        }
        catch (Exception e) when (e is IOException or ApiProtocolException or OperationCanceledException)
        {
            logger.LeaseNotDeleted(e.Message);
        }
    }

    /// <summary>Deletes the Leases of replicas that died, unless they changed since.</summary>
    public async ValueTask Forget(IEnumerable<Lease> dead, CancellationToken ct)
    {
        foreach (var lease in dead)
        {
            await Delete(lease, new Precondition(lease.Metadata.Uid, lease.Metadata.ResourceVersion), ct).ConfigureAwait(false);
        }
    }

    private async ValueTask Delete(Lease lease, Precondition precondition, CancellationToken ct)
    {
        var gone = await client.Delete(Lease.Resource.Type, options.Namespace, lease.Metadata.Name, precondition, ct).ConfigureAwait(false);
        if (gone.Error is { Kind: not (ApiErrorKind.NotFound or ApiErrorKind.Conflict) } refusal)
        {
            logger.LeaseNotDeleted(refusal.ToString());
        }
    }

    /// <returns>Why it was not written; null when it was.</returns>
    private async ValueTask<ApiError?> Write(ReplicaReport report, CancellationToken ct)
    {
        _acquired ??= report.RenewedAt;
        var written = _seen is { } seen
            ? await client
                .Replace(
                    Lease.Resource,
                    options.Namespace,
                    _name,
                    Body(report, seen.Metadata.ResourceVersion),
                    KubernetesJson.Default.LeaseWrite,
                    ct)
                .ConfigureAwait(false)
            : await client
                .Create(Lease.Resource, options.Namespace, Body(report, null), KubernetesJson.Default.LeaseWrite, ct)
                .ConfigureAwait(false);
        if (written.Error is { Kind: ApiErrorKind.Conflict or ApiErrorKind.NotFound or ApiErrorKind.AlreadyExists })
        {
            // Someone labelled it, or a predecessor had the same name: the next try replaces what is there now.
            var found = await client.Get(Lease.Resource, options.Namespace, _name, ct).ConfigureAwait(false);
            if (found.Error is { Kind: not ApiErrorKind.NotFound } refusal)
            {
                return refusal;
            }

            _seen = found.OrNull();
        }
        else if (written.Succeeded(out var lease))
        {
            _seen = lease;
        }

        return written.Error;
    }

    private LeaseWrite Body(ReplicaReport report, string? version) =>
        new(
            new ObjectMetaWrite
            {
                Name = _name,
                Namespace = options.Namespace,
                ResourceVersion = version,
                Labels = ReplicaReport.Labels,
                Annotations = report.ToAnnotations(),
            },
            new LeaseSpec
            {
                HolderIdentity = report.Replica,
                LeaseDurationSeconds = (int)report.Duration.TotalSeconds,
                AcquireTime = _acquired,
                RenewTime = report.RenewedAt,
            });

    private static bool IsSame(ReplicaReport one, ReplicaReport other) =>
        one.Authorities == other.Authorities && IsSame(one.Rules, other.Rules) && IsSame(one.Generations, other.Generations);

    private static bool IsSame(IReadOnlyDictionary<string, string> one, IReadOnlyDictionary<string, string> other) =>
        one.Count == other.Count && one.All(rule => other.GetValueOrDefault(rule.Key) == rule.Value);
}
