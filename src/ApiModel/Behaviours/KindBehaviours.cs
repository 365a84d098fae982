using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.ApiModel.Behaviours.Policies;
using Daytwo.ApiModel.Behaviours.Webhooks;
using Daytwo.ApiModel.Kinds;
using Daytwo.ApiModel.Schema;

namespace Daytwo.ApiModel.Behaviours;

/// <summary>The behaviours of the built-in kinds that have any.</summary>
public sealed class KindBehaviours
{
    private static readonly IKindBehaviour None = new NoBehaviour();

    private readonly Dictionary<string, IKindBehaviour> _byCollection = new(StringComparer.Ordinal)
    {
        ["configmaps"] = new ConfigMapBehaviour(),
        ["jobs.batch"] = new JobBehaviour(),
        ["limitranges"] = new LimitRangeBehaviour(),
        ["namespaces"] = new NamespaceBehaviour(),
        ["pods"] = new PodBehaviour(),
        ["secrets"] = new SecretBehaviour(),
        ["services"] = new ServiceBehaviour(),
        ["customresourcedefinitions.apiextensions.k8s.io"] = new DefinitionBehaviour(),
        ["validatingadmissionpolicies.admissionregistration.k8s.io"] = new CheckedBehaviour(ValidatingPolicyCheck.Check),
        ["validatingadmissionpolicybindings.admissionregistration.k8s.io"] = new CheckedBehaviour(BindingCheck.Validating),
        ["mutatingadmissionpolicies.admissionregistration.k8s.io"] = new CheckedBehaviour(MutatingPolicyCheck.Check),
        ["mutatingadmissionpolicybindings.admissionregistration.k8s.io"] = new CheckedBehaviour(BindingCheck.Mutating),
        ["validatingwebhookconfigurations.admissionregistration.k8s.io"] = new CheckedBehaviour(WebhookCheck.All),
        ["mutatingwebhookconfigurations.admissionregistration.k8s.io"] = new CheckedBehaviour(WebhookCheck.All),
    };

    public IKindBehaviour Of(KindDefinition kind) => _byCollection.GetValueOrDefault(kind.Collection, None);

    private sealed class NoBehaviour : IKindBehaviour;
}

/// <summary>What a built-in kind does beyond its entry in the kind table.</summary>
public interface IKindBehaviour
{
    /// <summary>Completes what the client sent; the client owns the result.</summary>
    void Complete(JsonObject value)
    {
    }

    /// <summary>Changes an object before it is checked and written; these changes get no owner.</summary>
    /// <param name="existing">The object it replaces; null when it is new.</param>
    void Prepare(JsonObject value, JsonObject? existing)
    {
    }

    /// <summary>What is wrong with an object.</summary>
    IEnumerable<FieldError> Check(JsonObject value, JsonObject? existing) => [];
}

/// <summary>A kind whose objects are checked as a whole, whatever they replace.</summary>
internal sealed class CheckedBehaviour(Func<JsonObject, IEnumerable<FieldError>> check) : IKindBehaviour
{
    public IEnumerable<FieldError> Check(JsonObject value, JsonObject? existing)
    {
        try
        {
            return [.. check(value)];
        }
        catch (JsonException e)
        {
            return [
                FieldError.Invalid(new FieldPath(e.Path?.TrimStart('$', '.') ?? "spec"), null, "this value is none of those allowed here"),
            ];
        }
    }
}
