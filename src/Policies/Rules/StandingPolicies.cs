using System.Text.Json.Nodes;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;
using Daytwo.Rules.Rendering;

namespace Daytwo.Rules;

/// <summary>Policies that match no request, and take ConfigMaps as parameters so that apiservers go on following ConfigMaps.</summary>
/// <remarks>
/// When the last bound policy with a built-in paramKind goes, an apiserver stops its cache of that kind until it is restarted
/// (kubernetes#133827). Validating and mutating policies share the cache, and the sort that started it stops it, so both are needed.
/// </remarks>
public static class StandingPolicies
{
    private const string Name = "params.daytwo.dev";

    /// <summary>Whether they must exist before this object is written.</summary>
    public static bool AreNeededBy(JsonObject written) => written["spec"]?["paramKind"] is not null;

    /// <summary>Creates those that are missing.</summary>
    /// <returns>Null, or why the policy that needs them has to wait.</returns>
    public static async ValueTask<ApiError?> Create(KubernetesClient client, CancellationToken ct)
    {
        foreach (var part in Render())
        {
            var result = await client.Create(DynamicObject.Resource(part.Type), null, part.Json, KubernetesJson.Default.JsonObject, ct);
            // Without the right, or without mutating policies, the API refuses the rule's own policy too, and that is reported.
            if (result.Error is { Kind: ApiErrorKind.Forbidden or ApiErrorKind.NotFound })
            {
                break;
            }

            if (result.Error is { Kind: not ApiErrorKind.AlreadyExists } error)
            {
                return error;
            }
        }

        return null;
    }

    /// <summary>Each policy, then its binding.</summary>
    private static IReadOnlyList<RenderedObject> Render()
    {
        var validating = Policy();
        validating["validations"] = new JsonArray(new JsonObject { ["expression"] = "true" });
        var mutating = Policy();
        mutating["reinvocationPolicy"] = "Never";
        mutating["mutations"] = new JsonArray(new JsonObject
        {
            ["patchType"] = "ApplyConfiguration",
            ["applyConfiguration"] = new JsonObject { ["expression"] = "Object{}" },
        });
        return
        [
            Make(PolicyTypes.ValidatingPolicy, validating),
            Make(PolicyTypes.ValidatingBinding, new() { ["policyName"] = Name, ["validationActions"] = Json.Texts(["Audit"]) }),
            Make(PolicyTypes.MutatingPolicy, mutating),
            Make(PolicyTypes.MutatingBinding, new() { ["policyName"] = Name }),
        ];
    }

    /// <summary>Without Daytwo's labels, so that an uninstall leaves it: the user's own policies share the cache.</summary>
    private static RenderedObject Make(ResourceType type, JsonObject spec) => new(type, Name, new JsonObject
    {
        ["apiVersion"] = type.ApiVersion,
        ["kind"] = type.Kind,
        ["metadata"] = new JsonObject { ["name"] = Name },
        ["spec"] = spec,
    });

    private static JsonObject Policy() => new()
    {
        ["failurePolicy"] = "Ignore",
        ["paramKind"] = ParamRendering.ConfigMaps(),
        ["matchConstraints"] = new JsonObject
        {
            ["resourceRules"] = new JsonArray(new JsonObject
            {
                ["apiGroups"] = Json.Texts([Kinds.AdmissionRules.Type.Group]),
                ["apiVersions"] = Json.Texts(["v1"]),
                ["operations"] = Json.Texts(["CREATE"]),
                ["resources"] = Json.Texts(["nothing"]),
            }),
        },
    };
}
