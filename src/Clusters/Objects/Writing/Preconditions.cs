using System.Text.Json.Nodes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Objects.Recovery;
using Daytwo.Waiting;

namespace Daytwo.Objects.Writing;

/// <summary>Brings about what must hold before later objects are created.</summary>
internal sealed class Preconditions(KubernetesClient client, TimeProvider time)
{
    private readonly Poll _poll =
        new(time, TimeSpan.FromMilliseconds(50), TimeSpan.FromSeconds(20)) { LongestInterval = TimeSpan.FromSeconds(1) };

    /// <summary>A concurrent change of the volume wins: then the claim stays unbound, which the check finds.</summary>
    /// <exception cref="ApiErrorException">The API refuses for another reason. No object has been created yet.</exception>
    public async Task Release(VolumeRelease release, CancellationToken ct)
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
            var message = $"the volume {release.Volume} cannot be freed for its claim, so no object was created: {refusal.Message}";
            throw new ApiErrorException(refusal with { Message = message });
        }
    }

    /// <summary>A quota holds nothing back, and a definition is not served, before a controller has written its status.</summary>
    public async Task AwaitEffect(RecoveryStep step, CancellationToken ct)
    {
        switch (step.Body!.Kind())
        {
            case ("", "ResourceQuota") when step.Body.Map("spec").Map("hard") is { Count: > 0 }:
                await Until(step, status => status.Map("hard") is not null, ct);
                break;
            case ("apiextensions.k8s.io", "CustomResourceDefinition"):
                await Until(step, status => status.Items("conditions").Any(IsEstablished), ct);
                break;
        }

        static bool IsEstablished(JsonObject condition) => condition.Text("type") == "Established" && condition.Text("status") == "True";
    }

    /// <summary>Goes on at the limit: where that controller does not run, no other makes pods either.</summary>
    private Task<bool> Until(RecoveryStep step, Func<JsonObject?, bool> holds, CancellationToken ct) => _poll.Until(
        async () =>
        {
            try
            {
                var answer = await client.Get(DynamicObject.Resource(step.Type!), step.Key.Namespace, step.Key.Name, ct);
                return answer.Succeeded(out var there) && holds(there.Json.Map("status"));
            }
            catch (ApiUnreachableException)
            {
                return false;
            }
        },
        ct);
}
