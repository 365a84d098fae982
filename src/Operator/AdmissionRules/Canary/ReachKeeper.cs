using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;
using Daytwo.Rules.Webhooks;

namespace Daytwo.Operator.AdmissionRules.Canary;

/// <summary>
/// Keeps the Lease that says which apiservers have reached the webhooks (<see cref="WebhookReach"/>). It outlives operators and whole
/// control planes: what was proven once stays so through a restart of everything. One caller at a time.
/// </summary>
/// <param name="isAlive">Whether any webhook replica is alive.</param>
internal sealed class ReachKeeper(KubernetesClient client, Func<bool> isAlive, string ns, TimeProvider time)
{
    /// <summary>
    /// For how long an apiserver that had reached the webhooks may fail to reach replicas that are alive, until it counts as one that never
    /// did. Dead replicas are what failing closed is for; an apiserver that lost its routes in a restart would refuse everything for good.
    /// </summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);

    private readonly Dictionary<string, long> _failingSince = new(StringComparer.Ordinal);

    /// <summary>Takes what apiservers showed, and writes what changes by that.</summary>
    /// <returns>What is known now, and why it could not be written; null when it was.</returns>
    public async Task<(WebhookReach Reach, ApiError? Error)> Take(IReadOnlyList<CallAnswer> answers, CancellationToken ct)
    {
        var found = await client.Get(Lease.Resource, ns, WebhookReach.LeaseName, ct);
        var before = found.Succeeded(out var lease) ? WebhookReach.Of(lease) : null;
        var reach = WebhookReach.After(
            before,
            [.. answers.Select(answer => answer.Server)],
            [.. answers.Where(answer => answer.Reached == true).Select(answer => answer.Server)],
            Lost(answers));
        return found.Error is { Kind: not ApiErrorKind.NotFound } error
            ? (reach, error)
            : (reach, reach.IsSame(before) ? null : await Write(reach, lease, ct));
    }

    private List<string> Lost(IReadOnlyList<CallAnswer> answers)
    {
        var alive = isAlive();
        var lost = new List<string>();
        foreach (var answer in answers)
        {
            if (answer.Reached != false || !alive)
            {
                _failingSince.Remove(answer.Server);
            }
            else if (!_failingSince.TryAdd(answer.Server, time.GetTimestamp())
                && time.GetElapsedTime(_failingSince[answer.Server]) >= Timeout)
            {
                lost.Add(answer.Server);
            }
        }

        return lost;
    }

    private async Task<ApiError?> Write(WebhookReach reach, Lease? there, CancellationToken ct)
    {
        var meta = new ObjectMetaWrite
        {
            Name = WebhookReach.LeaseName,
            Namespace = ns,
            ResourceVersion = there?.Metadata.ResourceVersion,
            Labels = ReplicaReport.Labels,
            Annotations = reach.ToAnnotations(),
        };
        var write = new LeaseWrite(meta, new LeaseSpec());
        var written = there is null
            ? await client.Create(Lease.Resource, ns, write, KubernetesJson.Default.LeaseWrite, ct)
            : await client.Replace(Lease.Resource, ns, WebhookReach.LeaseName, write, KubernetesJson.Default.LeaseWrite, ct);
        return written.Error;
    }
}
