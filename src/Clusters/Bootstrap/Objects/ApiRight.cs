using System.Text.Json.Nodes;
using Daytwo.AgentApi.Joining;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Bootstrap.Objects;

/// <summary>Something that a later step will ask of the API.</summary>
public sealed record ApiRight(string Verb, ResourceType Type)
{
    private static readonly ResourceType Reviews =
        new("authorization.k8s.io", "v1", "selfsubjectaccessreviews", "SelfSubjectAccessReview", Namespaced: false);

    private static readonly ApiRight Everything = new("*", new ResourceType("*", "*", "*", "*", Namespaced: false));

    /// <summary>Null for all namespaces.</summary>
    public string? Namespace { get; init; }

    /// <summary>Null for all objects.</summary>
    public string? Name { get; init; }

    public string? Subresource { get; init; }

    /// <summary>What <c>cluster apply</c> needs once the machines of a running cluster are set up.</summary>
    public static IReadOnlyList<ApiRight> ToApply =>
    [
        .. ToDescribe,
        .. ClusterObjects.RightsToRead,
        new("list", Node.Resource.Type),
        new("get", Node.Resource.Type),
        new("patch", Node.Resource.Type),
    ];

    private static IReadOnlyList<ApiRight> ToDescribe =>
    [
        new("get", Kubernetes.Kinds.Namespace.Resource.Type) { Namespace = JoinOrder.Namespace, Name = JoinOrder.Namespace },
        new("get", ConfigMap.Resource.Type) { Namespace = JoinOrder.Namespace, Name = JoinOrder.Cluster },
        new("patch", ConfigMap.Resource.Type) { Namespace = JoinOrder.Namespace, Name = JoinOrder.Cluster },
    ];

    public static IReadOnlyList<ApiRight> ToDrain(string node) =>
    [
        new("patch", Node.Resource.Type) { Name = node },
        new("list", Pod.Resource.Type),
        new("create", Pod.Resource.Type) { Subresource = "eviction" },
    ];

    public static IReadOnlyList<ApiRight> ToRemove(string machine) =>
    [
        .. ToDescribe,
        new("get", Node.Resource.Type) { Name = machine },
        new("delete", Node.Resource.Type) { Name = machine },
        new("get", Kinds.Hosts.Type) { Name = machine },
        new("delete", Kinds.Hosts.Type) { Name = machine },
        new("get", Kinds.HostTasks.Type) { Name = machine },
        new("patch", Kinds.HostTasks.Type) { Name = machine },
        new("delete", Kinds.HostTasks.Type) { Name = machine },
    ];

    /// <summary>Asks the API whether the caller has these rights; changes nothing.</summary>
    /// <exception cref="BootstrapException">Some are missing; the message names all of them.</exception>
    public static async Task Require(KubernetesClient client, IReadOnlyList<ApiRight> rights, CancellationToken ct)
    {
        if (await Everything.IsGranted(client, ct))
        {
            return;
        }

        var missing = new List<ApiRight>();
        foreach (var right in rights.Distinct())
        {
            if (!await right.IsGranted(client, ct))
            {
                missing.Add(right);
            }
        }

        if (missing.Count > 0)
        {
            throw new BootstrapException(
                $"the login of the kubeconfig may not {string.Join(", ", missing)}, which this command needs; use an administrator's");
        }
    }

    public override string ToString()
    {
        var text = $"{Verb} {Type.Plural}";
        text += Subresource is null ? "" : "/" + Subresource;
        text += Name is null ? "" : " " + Name;
        return Type.Namespaced && Namespace is not null ? $"{text} in {Namespace}" : text;
    }

    private async Task<bool> IsGranted(KubernetesClient client, CancellationToken ct)
    {
        var attributes = new JsonObject
        {
            ["verb"] = Verb,
            ["group"] = Type.Group,
            ["resource"] = Type.Plural,
            ["subresource"] = Subresource ?? "",
            ["namespace"] = Namespace ?? "",
            ["name"] = Name ?? "",
        };
        var review = new JsonObject
        {
            ["apiVersion"] = Reviews.ApiVersion,
            ["kind"] = Reviews.Kind,
            ["spec"] = new JsonObject { ["resourceAttributes"] = attributes },
        };
        var answer = await client.Create(DynamicObject.Resource(Reviews), null, review, KubernetesJson.Default.JsonObject, ct);
        return (bool?)answer.Required().Json["status"]?["allowed"] == true;
    }
}
