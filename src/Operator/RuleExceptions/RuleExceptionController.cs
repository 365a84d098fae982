using Daytwo.Crds.Exceptions;
using Daytwo.Runtime;
using Daytwo.Runtime.Controllers;

namespace Daytwo.Operator.RuleExceptions;

/// <summary>Connects the decisions and effects of RuleExceptions with the runtime.</summary>
internal static class RuleExceptionController
{
    public static void AddTo(Wiring wiring)
    {
        var (exceptions, rules) = (wiring.Shared.Exceptions, wiring.Shared.Rules);
        wiring.Reconcile<RuleExceptionDecisions, RuleExceptionSeen, RuleExceptionStatus, NoEffect>(
                "ruleexception", new RuleExceptionEffects(wiring.Client, exceptions, rules), wiring.Options.Workers)
            .For(exceptions, Predicates.GenerationChanged)
            .Watches(exceptions, exception => Naming(exception.Spec.Rules), Predicates.GenerationChanged)
            .Watches(rules, rule => Naming([rule.Metadata.Name]), Predicates.GenerationChanged);

        // The exceptions that name one of these rules, and so share its room.
        IEnumerable<ObjectKey> Naming(IReadOnlyList<string> names) =>
            exceptions.Store.List().Where(other => other.Spec.Rules.Any(names.Contains)).Select(other => ObjectKey.Of(other));
    }
}
