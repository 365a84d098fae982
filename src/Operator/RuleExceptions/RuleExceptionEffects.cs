using Daytwo.Crds;
using Daytwo.Crds.Exceptions;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Runtime;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.RuleExceptions;

/// <summary>Observes exceptions and writes their status.</summary>
internal sealed class RuleExceptionEffects(KubernetesClient client, Informer<RuleException> exceptions, Informer<AdmissionRule> rules)
    : IEffects<RuleExceptionSeen, RuleExceptionStatus, NoEffect>
{
    private readonly StatusWriter<RuleException, RuleExceptionStatus> _status =
        new(client, Kinds.RuleExceptions, CrdsJson.Default.RuleExceptionStatus, "daytwo-operator");

    public ValueTask<RuleExceptionSeen?> Observe(ReconcileContext context, CancellationToken ct)
    {
        // One listing, so that the exception and all that share rules with it are from the same moment.
        var all = exceptions.Store.List();
        return ValueTask.FromResult(
            all.FirstOrDefault(exception => ObjectKey.Of(exception) == context.Key) is { } exception
                ? new RuleExceptionSeen(
                    exception,
                    [.. exception.Spec.Rules.Select(rule => rules.Store.Get(new ObjectKey("", rule))).OfType<AdmissionRule>()],
                    all)
                : null);
    }

    public ObjectReference Regarding(RuleExceptionSeen seen) => ObjectReference.To(Kinds.RuleExceptions.Type, seen.Exception.Metadata);

    public bool IsCurrent(RuleExceptionSeen seen, RuleExceptionStatus status) =>
        JsonEquality.Of(seen.Exception.Status, status, CrdsJson.Default.RuleExceptionStatus);

    public ValueTask<StepOutcome> WriteStatus(
        ReconcileContext context, RuleExceptionSeen seen, RuleExceptionStatus status, CancellationToken ct) =>
        _status.Write(context, seen.Exception, status, ct);

    public ValueTask<StepOutcome> Act(ReconcileContext context, RuleExceptionSeen seen, NoEffect effect, CancellationToken ct) =>
        ValueTask.FromResult(StepOutcome.Ok);
}

/// <summary>Everything that a decision about an exception depends on.</summary>
/// <param name="Rules">The rules it names that exist.</param>
/// <param name="Exceptions">All RuleExceptions, including this one: those of the same rule share its room.</param>
internal sealed record RuleExceptionSeen(
    RuleException Exception, IReadOnlyList<AdmissionRule> Rules, IReadOnlyList<RuleException> Exceptions);
