using System.Text.Json.Nodes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Recovery;
using Daytwo.Waiting;

namespace Daytwo.Objects.Checking;

/// <summary>Reads every object of a plan back from the cluster.</summary>
/// <remarks>Guarantee: an object counts as there only when the API has shown it. Of the plan it takes only what that announced.</remarks>
public sealed class RecoveryCheck(KubernetesClient client, TimeProvider time)
{
    /// <summary>The controller that binds volumes looks at all claims every 15 seconds.</summary>
    private static readonly TimeSpan Binding = TimeSpan.FromSeconds(35);

    private readonly LiveLookup _lookup = new(client);

    /// <returns>In the order of the plan.</returns>
    public async Task<IReadOnlyList<CheckedObject>> Run(RecoveryPlan plan, IReadOnlyList<RecoveryResult> results, CancellationToken ct)
    {
        var byKey = results.ToDictionary(result => result.Key);
        RecoveryStep[] wanted = [.. plan.Steps.Where(step => step.Action != RecoveryAction.LeaveOut)];
        RecoveryStep[] claims =
            [.. wanted.Where(step => step.PromisedVolume is not null && byKey.GetValueOrDefault(step.Key)?.Why is null)];
        await new Poll(time, TimeSpan.FromMilliseconds(100), Binding) { LongestInterval = TimeSpan.FromSeconds(2) }.Until(AreBound, ct);

        var (found, unread) = await Read(wanted, ct);
        var uids = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var step in wanted.Where(step => found.ContainsKey(step.Key)))
        {
            uids[step.Saved?.Json.Map("metadata").Text("uid") ?? ""] = found[step.Key].Map("metadata").Text("uid");
        }

        return
        [
            .. plan.Steps.Select(step => unread.TryGetValue(step.Key, out var why)
                ? new CheckedObject(step.Key, Verdict.Unknown, $"it could not be read back: {why}", []) { IsFailure = true }
                : CheckedObject.Of(step, byKey.GetValueOrDefault(step.Key), found.GetValueOrDefault(step.Key), uids)),
        ];

        async Task<bool> AreBound()
        {
            var (present, _) = await Read(claims, ct);
            return claims.All(step => !present.TryGetValue(step.Key, out var claim) || claim.Map("status").Text("phase") == "Bound");
        }
    }

    private async Task<(Dictionary<ObjectKey, JsonObject> Found, Dictionary<ObjectKey, string> Unread)> Read(
        RecoveryStep[] steps, CancellationToken ct)
    {
        _lookup.ForgetObjects();
        var (found, unread) = (new Dictionary<ObjectKey, JsonObject>(), new Dictionary<ObjectKey, string>());
        string? unreachable = null;
        foreach (var group in steps.GroupBy(step => step.Key.Resource))
        {
            var fault = unreachable;
            try
            {
                var keys = group.Select(step => (step.Key, step.Saved?.Json.Text("apiVersion") ?? ""));
                foreach (var (key, there) in fault is null ? await _lookup.Find(keys, ct) : [])
                {
                    found[key] = there.Json;
                }
            }
            catch (Exception e) when (e is ApiErrorException or ApiUnreachableException)
            {
                (fault, unreachable) = (e.Message, (e as ApiUnreachableException)?.Message);
            }

            foreach (var step in group.Where(_ => fault is not null))
            {
                unread[step.Key] = fault!;
            }
        }

        foreach (var (key, failure) in _lookup.Unread)
        {
            unread.TryAdd(key, failure.Message);
        }

        return (found, unread);
    }
}
