using System.Text.Json.Nodes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Objects.Layout;

namespace Daytwo.Objects.Recovery;

/// <summary>Carries out a plan: again and again until everything is there, or refused for good.</summary>
public sealed class Recoverer(KubernetesClient client, TimeProvider time)
{
    /// <summary>Waits after rounds that brought nothing: what is missing may be under way.</summary>
    private static readonly TimeSpan[] Waits = [.. new[] { 0.5, 1, 2, 4, 8 }.Select(TimeSpan.FromSeconds)];

    /// <param name="done">Gets each object as soon as it is there or refused for good.</param>
    /// <returns>The result of each step that was due.</returns>
    public async Task<IReadOnlyList<RecoveryResult>> Run(RecoveryPlan plan, Action<RecoveryResult> done, CancellationToken ct)
    {
        var results = new List<RecoveryResult>();
        var pending = plan.Steps.Where(step => step.IsDue).ToList();
        var uids = new Dictionary<string, string>(plan.Uids);
        foreach (var release in plan.Releases)
        {
            await Release(release, ct);
        }

        for (var waited = 0; pending.Count > 0;)
        {
            var refusals = new Dictionary<RecoveryStep, RecoveryResult>();
            foreach (var step in pending.ToArray())
            {
                var result = await Try(step, uids, ct);
                if (result.IsFinal)
                {
                    results.Add(result);
                    done(result);
                    pending.Remove(step);
                    waited = 0;
                }
                else
                {
                    refusals[step] = result;
                }
            }

            if (refusals.Count > 0 && refusals.Count == pending.Count && waited == Waits.Length)
            {
                results.AddRange(refusals.Values);
                refusals.Values.ToList().ForEach(done);
                break;
            }

            if (pending.Count > 0)
            {
                await Task.Delay(Waits[Math.Min(waited++, Waits.Length - 1)], time, ct);
            }
        }

        return results;
    }

    private async Task<RecoveryResult> Try(RecoveryStep step, Dictionary<string, string> uids, CancellationToken ct)
    {
        if (OwnerUids.Renew(step.Body!, uids) is not { } body)
        {
            return new RecoveryResult(step.Key, RecoveryOutcome.Refused, "its owner was not recovered");
        }

        try
        {
            var resource = DynamicObject.Resource(step.Type!);
            var (answer, outcome) = step.Action == RecoveryAction.Replace
                ? (await Replace(resource, step.Key, body, ct), RecoveryOutcome.Replaced)
                : (await client.Create(resource, step.Key.Namespace, body, KubernetesJson.Default.JsonObject, ct), RecoveryOutcome.Created);
            if (answer.Error is { Kind: ApiErrorKind.AlreadyExists })
            {
                (answer, outcome) = step.ReplacesNew
                    ? (await Replace(resource, step.Key, body, ct), RecoveryOutcome.Created)
                    : (await client.Get(resource, step.Key.Namespace, step.Key.Name, ct), RecoveryOutcome.Existed);
            }

            if (answer.Succeeded(out var there))
            {
                uids[step.FormerUid] = there.Metadata.Uid;
                return new RecoveryResult(step.Key, outcome, null) { IsFinal = true };
            }

            return new RecoveryResult(step.Key, RecoveryOutcome.Refused, answer.Error.Message)
            {
                IsFinal = answer.Error.Kind == ApiErrorKind.Invalid,
            };
        }
        catch (ApiUnreachableException e)
        {
            return new RecoveryResult(step.Key, RecoveryOutcome.Refused, e.Message);
        }
    }

    private async Task<ApiResult<DynamicObject>> Replace(
        Resource<DynamicObject> resource, ObjectKey key, JsonObject body, CancellationToken ct)
    {
        var found = await client.Get(resource, key.Namespace, key.Name, ct);
        if (!found.Succeeded(out var exists))
        {
            return found;
        }

        ExistingLife.Continue(body, exists.Json);
        return await client.Replace(resource, key.Namespace, key.Name, body, KubernetesJson.Default.JsonObject, ct);
    }

    /// <summary>A concurrent change of the volume wins: then the claim stays unbound, and says so.</summary>
    /// <exception cref="ApiErrorException">The API refuses for another reason. No object has been created yet.</exception>
    private async Task Release(VolumeRelease release, CancellationToken ct)
    {
        const string path = "/spec/claimRef/uid";
        var operations = new List<JsonPatchOperation> { JsonPatchOperation.Test(path, release.Uid), JsonPatchOperation.Remove(path) };
        if (release.HasResourceVersion)
        {
            operations.Add(JsonPatchOperation.Remove("/spec/claimRef/resourceVersion"));
        }

        var volumes = DynamicObject.Resource(PersistentVolume.Resource.Type);
        var answer = await client.JsonPatch(volumes, null, release.Volume, operations, null, ct);
        if (answer.Error is { Kind: not (ApiErrorKind.Invalid or ApiErrorKind.Conflict or ApiErrorKind.NotFound) } refusal)
        {
            throw new ApiErrorException(refusal);
        }
    }
}

/// <summary>The result for one object.</summary>
/// <param name="Why">The API's own words when it refused; null otherwise.</param>
public sealed record RecoveryResult(ObjectKey Key, RecoveryOutcome Outcome, string? Why)
{
    /// <summary>Whether another try cannot change it.</summary>
    public bool IsFinal { get; init; }
}

/// <summary>How a step ended.</summary>
public enum RecoveryOutcome
{
    Created,
    Replaced,

    /// <summary>Somebody else created it meanwhile, and it stays as it is.</summary>
    Existed,
    Refused,
}
