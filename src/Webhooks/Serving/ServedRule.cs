using Daytwo.Admission.Mutating;
using Daytwo.Admission.Validating;
using Daytwo.Crds;
using Daytwo.Crds.Admission;
using Daytwo.Rules;

namespace Daytwo.Webhooks.Serving;

/// <summary>A rule ready to be evaluated: its policies, compiled.</summary>
internal sealed class ServedRule
{
    private volatile bool _policyInForce;

    private ServedRule(AdmissionRule rule, CompiledPolicies compiled, RuleSeries series, RuleTally tally) =>
        (Name, Spec, Validating, Mutating, Series, Tally) = (rule.Metadata.Name,
            rule.Spec,
            compiled.Validating is null ? [] : [compiled.Validating],
            compiled.Mutating,
            series,
            tally);

    public string Name { get; }

    public AdmissionRuleSpec Spec { get; }

    /// <summary>The ConfigMaps that this version of the rule reads; null when it reads none.</summary>
    public ParameterReference? Parameters { get; private init; }

    /// <summary>The one validating policy of the rule; empty when it validates nothing.</summary>
    public ValidatingPolicy[] Validating { get; }

    /// <summary>Its mutating policy; null when it changes nothing.</summary>
    public MutatingPolicy? Mutating { get; }

    public RuleSeries Series { get; }

    public RuleTally Tally { get; }

    /// <summary>
    /// Whether every apiserver was seen to enforce exactly this as a policy: what was asked of the
    /// webhook has then been answered by the policy.
    /// </summary>
    public bool PolicyInForce { get => _policyInForce; set => _policyInForce = value; }

    /// <summary>Compiles what a rule was rendered to.</summary>
    /// <param name="problem">Why it cannot be served; null when it can.</param>
    public static ServedRule? Compile(AdmissionRule rule, RenderedRule rendered, RuleMetrics metrics, RuleTally tally, out string? problem)
    {
        var compiled = CompiledPolicies.Of(rendered);
        problem = compiled.Problems.Select(found => $"{found.Field}: {found.Text}").FirstOrDefault();
        if (problem is not null)
        {
            return null;
        }

        return new ServedRule(rule, compiled, metrics.Of(rule.Metadata.Name), tally) { Parameters = ParameterReference.Of(rule) };
    }
}
