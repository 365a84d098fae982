using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Manifests;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Operator;
using Daytwo.Waiting;
using Daytwo.Webhooks.Configurations;

namespace Daytwo.Install.Manifests;

/// <summary>Applies YAML manifests of the kinds that local clusters need, as <c>kubectl apply --server-side</c> does.</summary>
public sealed class ManifestApplier(KubernetesClient client, TimeProvider time, string manager = "daytwo-local")
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private static readonly ResourceType[] Types =
    [
        Namespace.Resource.Type, Secret.Resource.Type, CustomResourceDefinition.Resource.Type, Kinds.EtcdBackups.Type,
        Kinds.AdmissionRules.Type, ConfigurationKinds.Validating.Type, ConfigurationKinds.Mutating.Type,
    ];

    private readonly ManifestWriter _writer = new(client, Types, manager);

    /// <inheritdoc cref="ManifestWriter.Apply"/>
    public Task<IReadOnlyList<string>> Apply(string yaml, string name, CancellationToken ct) => _writer.Apply(yaml, name, ct);

    /// <summary>Applies all CustomResourceDefinitions this program carries and waits until their kinds are served.</summary>
    public Task ApplyKinds(CancellationToken ct) => ApplyKinds(KindSelection.All, ct);

    /// <summary>Applies the CustomResourceDefinitions of some kinds and waits until these are served.</summary>
    public async Task ApplyKinds(KindSelection kinds, CancellationToken ct)
    {
        var names = kinds.Types.Select(type => $"{type.Plural}.{type.Group}").ToHashSet(StringComparer.Ordinal);
        foreach (var definition in CrdManifests.All.Where(definition => names.Contains(definition.Name)))
        {
            await Apply(definition.Yaml, definition.Name, ct);
        }

        foreach (var type in kinds.Types)
        {
            await new Poll(time, PollInterval).Until(() => IsServed(type, ct), ct);
        }
    }

    /// <summary>An apiserver answers 404, and then 429 or 503, while it prepares a new kind. Other refusals would never end.</summary>
    private async Task<bool> IsServed(ResourceType type, CancellationToken ct)
    {
        var listed = await client.List(AnyMetadata.Of(type), new ListRequest { Limit = 1 }, ct);
        return listed.Error is not { Retryable: true } && listed.OrNull() is not null;
    }
}
