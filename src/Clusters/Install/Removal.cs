using System.Text.Json.Nodes;
using Daytwo.Crds;
using Daytwo.Display;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Runtime.Finalizers;
using Daytwo.Waiting;

namespace Daytwo.Install;

/// <summary>Deletes Daytwo from a cluster, step by step, each until nothing of it is left. Can be repeated after a failure.</summary>
/// <param name="progress">Shows what is being deleted.</param>
public sealed class Removal(KubernetesClient client, TimeProvider time, Action<string> progress)
{
    /// <summary>How long to wait without anything going: longer than pods have to end.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(90);

    /// <summary>Agents look for NodeUpgrades every 30 s.</summary>
    private static readonly TimeSpan AgentsLook = TimeSpan.FromSeconds(45);

    private static readonly TimeSpan ReminderInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);
    private readonly InstallationReader _reader = new(client, time);

    /// <exception cref="InstallException">Something does not go; the message says why and what to do.</exception>
    public async Task Run(bool keepNamespace, CancellationToken ct)
    {
        var patched = await _reader.PatchedMachines(ct);
        foreach (var step in Enum.GetValues<RemovalStep>())
        {
            await Clear(step, keepNamespace, ct);
            if (step == RemovalStep.Upgrades && patched.Count > 0)
            {
                await AwaitOwnUpdates(patched, ct);
            }
        }
    }

    /// <summary>
    /// Agents may be stopped right after this command, and the system's own updates would then stay off for good. A machine that has none
    /// never says that they are on, so the end of the time is no failure.
    /// </summary>
    private async Task AwaitOwnUpdates(IReadOnlyList<string> patched, CancellationToken ct)
    {
        await new Poll(time, TimeSpan.FromSeconds(2), AgentsLook).Until(AreOn, ct);

        async Task<bool> AreOn()
        {
            progress("waiting until the agents have turned the system's own updates on again");
            return !patched.Except(await _reader.SelfUpdatingMachines(ct)).Any();
        }
    }

    private async Task Clear(RemovalStep step, bool keepNamespace, CancellationToken ct)
    {
        var (since, fewest) = (time.GetTimestamp(), int.MaxValue);
        var remindedAt = since;
        await new Poll(time, PollInterval).Until(IsClear, ct);

        async Task<bool> IsClear()
        {
            var left = (await _reader.Objects(step, ct)).Where(found => !keepNamespace || found.Type != Namespace.Resource.Type).ToList();
            if (left.Count == 0)
            {
                return true;
            }

            if (left.Count < fewest)
            {
                (since, fewest) = (time.GetTimestamp(), left.Count);
            }

            progress($"deleting {left[0]}{(left.Count > 1 ? $" and {left.Count - 1} more" : "")}");
            ApiError? refusal = null;
            foreach (var found in left)
            {
                refusal = await Delete(found, ct) ?? refusal;
            }

            if (step == RemovalStep.Definitions && time.GetElapsedTime(remindedAt) > ReminderInterval)
            {
                await RemindApiServer(left, ct);
                remindedAt = time.GetTimestamp();
            }

            if (time.GetElapsedTime(since) > Timeout)
            {
                throw new InstallException(
                    $"{left[0]} is still there after {Human.Duration(Timeout)}: {refusal?.Message ?? Reason(left[0])}. Then run this command again");
            }

            return false;
        }
    }

    /// <returns>Why the API refuses for now; null when it does not.</returns>
    private async Task<ApiError?> Delete(InstalledObject found, CancellationToken ct)
    {
        var meta = found.Metadata;
        // One each time, for the patch names its place in the list.
        if (meta.Finalizers?.FirstOrDefault(name => name.StartsWith(Kinds.Group + "/", StringComparison.Ordinal)) is { } ours)
        {
            await new Finalizer(ours).Remove(client, AnyMetadata.Of(found.Type), new AnyMetadata { Metadata = meta }, ct);
        }

        // Pods end with their Deployment; until it is gone they would only be replaced.
        if (meta.DeletionTimestamp is not null || found.Type == Pod.Resource.Type)
        {
            return null;
        }

        var result = await client.Delete(
            found.Type, meta.Namespace, meta.Name, new Precondition(meta.Uid), PropagationPolicy.Background, ct);
        return result.Error is null or { Kind: ApiErrorKind.NotFound or ApiErrorKind.Conflict } ? null
            : result.Error.Retryable || IsByGuard(result.Error) ? result.Error
            : throw new ApiErrorException(result.Error);
    }

    /// <summary>
    /// An apiserver whose clean-up of a deleted definition has met a conflict tries again after five minutes, or when the definition
    /// changes. So this changes it. A patch that fails costs nothing but the wait.
    /// </summary>
    private async Task RemindApiServer(IEnumerable<InstalledObject> definitions, CancellationToken ct)
    {
        foreach (var (type, meta) in definitions.Where(definition => definition.Metadata.DeletionTimestamp is not null))
        {
            var annotations = new JsonObject { [Kinds.Group + "/awaited-at"] = time.GetUtcNow().ToString("O") };
            JsonPatchOperation[] patch =
                [JsonPatchOperation.Test("/metadata/uid", meta.Uid), JsonPatchOperation.Add("/metadata/annotations", annotations)];
            await client.JsonPatch(AnyMetadata.Of(type), null, meta.Name, patch, null, ct);
        }
    }

    /// <summary>Apiservers notice a moment late that the policy which guards definitions and namespace is gone.</summary>
    private static bool IsByGuard(ApiError refusal) =>
        refusal.Kind == ApiErrorKind.Forbidden && refusal.Message.Contains("deletion-guard." + Kinds.Group, StringComparison.Ordinal);

    private static string Reason(InstalledObject left) =>
        left switch
        {
            _ when left.Type == Pod.Resource.Type =>
                "its node may be down. Start the node, or delete the pod with 'kubectl delete pod --force'",
            _ when left.Type == Namespace.Resource.Type => "'kubectl get namespace -o yaml' shows what it waits for",
            { Metadata.Finalizers: { Count: > 0 } finalizers } => $"it waits for the owner of the finalizer {string.Join(", ", finalizers)}",
            _ => "something creates it again",
        };
}
