using System.Text.Json.Nodes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;
using Daytwo.Rules.Webhooks;
using Daytwo.Runtime.Machines;

namespace Daytwo.Webhooks.Configurations;

/// <summary>Brings one configuration to what it must say, when it is this replica's turn.</summary>
internal sealed class ConfigurationWriter(KubernetesClient client, AdmissionPhase phase)
{
    private Tick? _differsSince;
    private JsonArray? _refused;

    /// <summary>Whether the API found these very entries invalid.</summary>
    public bool WasRefused(JsonArray entries) => JsonNode.DeepEquals(_refused, entries);

    /// <summary>
    /// Writes what is wanted, unless it is there or another replica's turn. A configuration that
    /// changed meanwhile is left as it is: the change will be seen.
    /// </summary>
    /// <param name="live">As last seen.</param>
    /// <param name="patience">How long others go first.</param>
    /// <returns>When to try again, if at all; whether a write was tried; and why it failed.</returns>
    public async ValueTask<(TimeSpan? Again, bool Tried, ApiError? Error)> Bring(
        DynamicObject live, JsonArray wanted, TimeSpan patience, Tick now, CancellationToken ct)
    {
        if (ConfigurationRules.Shows(live.Json, wanted))
        {
            _differsSince = null;
            return default;
        }

        _differsSince ??= now;
        var left = patience - (now - _differsSince.Value);
        if (left > TimeSpan.Zero)
        {
            return (left, false, null);
        }

        var body = (JsonObject)live.Json.DeepClone();
        body["webhooks"] = wanted.DeepClone();
        (body["metadata"] as JsonObject)?.Remove("managedFields");
        var written = await client
            .Replace(ConfigurationKinds.Of(phase), null, live.Metadata.Name, body, KubernetesJson.Default.JsonObject, ct)
            .ConfigureAwait(false);
        if (written.Error is { Kind: ApiErrorKind.Invalid })
        {
            _refused = wanted;
        }

        return (null, true, written.Error);
    }
}

/// <summary>The two kinds of webhook configuration.</summary>
public static class ConfigurationKinds
{
    public static Resource<DynamicObject> Validating { get; } = DynamicObject.Resource(ConfigurationType.Of(AdmissionPhase.Validate));

    public static Resource<DynamicObject> Mutating { get; } = DynamicObject.Resource(ConfigurationType.Of(AdmissionPhase.Mutate));

    public static Resource<DynamicObject> Of(AdmissionPhase phase) => phase == AdmissionPhase.Validate ? Validating : Mutating;
}
