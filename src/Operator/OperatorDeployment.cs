using System.Text.Json.Serialization;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Operator;

/// <summary>As much of the operator's Deployment as tells whether it runs, who installed it, and what it manages.</summary>
public sealed record OperatorDeployment : IObject
{
    private const string KindsOption = "--kinds=";

    public static Resource<OperatorDeployment> Resource { get; } =
        new(new ResourceType("apps", "v1", "deployments", "Deployment", Namespaced: true), DeploymentJson.Default.OperatorDeployment);

    public ObjectMeta Metadata { get => field ?? new(); init; }

    public OperatorSpec? Spec { get; init; }

    public DeploymentReadiness? Status { get; init; }

    /// <summary>The value of <c>--kinds</c>; null when the operator manages all.</summary>
    [JsonIgnore]
    public string? KindNames => Spec?.Template?.Spec?.Containers?
        .SelectMany(container => container.Args ?? [])
        .FirstOrDefault(argument => argument.StartsWith(KindsOption, StringComparison.Ordinal))?[KindsOption.Length..];

    [JsonIgnore]
    public string? Image => Spec?.Template?.Spec?.Containers is [var first, ..] ? first.Image : null;

    /// <returns>Null where no operator is installed.</returns>
    public static async Task<OperatorDeployment?> Find(KubernetesClient client, CancellationToken ct) =>
        (await client.Get(Resource, Kinds.SecretsNamespace, Kinds.OperatorName, ct)).OrNull();

    public bool Manages(ResourceType type) =>
        KindNames is not { } names || names.Split(',').Contains(type.Kind, StringComparer.OrdinalIgnoreCase);
}

public sealed record OperatorSpec(int? Replicas, OperatorTemplate? Template = null);

public sealed record OperatorTemplate(OperatorPod? Spec, ObjectMeta? Metadata = null);

public sealed record OperatorPod(IReadOnlyList<OperatorContainer>? Containers)
{
    public IReadOnlyDictionary<string, string>? NodeSelector { get; init; }

    public Affinity? Affinity { get; init; }
}

public sealed record OperatorContainer(IReadOnlyList<string>? Args, string? Image = null);

public sealed record DeploymentReadiness(int? ReadyReplicas);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(OperatorDeployment))]
internal sealed partial class DeploymentJson : JsonSerializerContext;
