using System.Globalization;
using System.Runtime.CompilerServices;
using Daytwo.Cel.Formats;
using Daytwo.Crds;
using Daytwo.Crds.Admission;
using Daytwo.Kubernetes.Objects;
using Daytwo.Rules.Checking;
using Daytwo.Rules.Exceptions;
using Daytwo.Rules.Expressions;
using Daytwo.Rules.Rendering;

namespace Daytwo.Rules.Webhooks;

/// <summary>
/// Which requests for its resources an entry is called for. The apiserver decides that by itself, so it holds while no webhook runs.
/// </summary>
/// <remarks>
/// A scope is never narrower than its rules, and never changes a verdict. What an entry cannot say safely is left to the replicas, which
/// evaluate the whole match anyway.
/// </remarks>
public sealed record EntryScope(
    LabelSelector? Namespaces, LabelSelector? Objects, MatchPolicy MatchPolicy, IReadOnlyList<EntryCondition> Conditions)
{
    private static readonly string[] Unavailable = ["params", "variables", "namespaceObject", OutletChecks.Authorizer];

    /// <summary>Cached for as long as the condition is in memory, since a change of one rule plans the entries of all again.</summary>
    private static readonly ConditionalWeakTable<RuleMatchCondition, StrongBox<bool>> Compiled = [];

    /// <summary>For entries that fail open: asking a replica costs an apiserver less than evaluating conditions.</summary>
    public static EntryScope Everything { get; } = Where();

    public static EntryScope OfPodNetwork { get; } = Where(new EntryCondition("starts-the-pod-network", PodNetwork.Expression));

    /// <summary>The same for scopes that select the same.</summary>
    public string Key { get; } = string.Join(
        '\0',
        [
            MatchRendering.Selector(Namespaces, []).ToJsonString(),
            MatchRendering.Selector(Objects, []).ToJsonString(),
            MatchPolicy.ToString(),
            .. Conditions.Select(condition => condition.Expression),
        ]);

    public static EntryScope Where(params EntryCondition[] conditions) => new(null, null, MatchPolicy.Equivalent, conditions);

    /// <summary>What a rule selects.</summary>
    public static EntryScope Of(AdmissionRule rule, ExceptionSet exceptions)
    {
        var match = rule.Spec.Match;
        List<EntryCondition> conditions = [.. OfResources(match)];
        if (WebhookFailure.Of(rule).SparesPodNetwork)
        {
            conditions.Add(new EntryCondition("not-the-pod-network", $"!({PodNetwork.Expression})"));
        }

        var hasCondition = exceptions.Active.ToLookup(exception => exception.Spec.Match.Condition is not null);
        conditions.AddRange(Exempting("not-exempt", hasCondition[false], isWritten: false));
        if (CanCarryExpressions(rule, exceptions))
        {
            conditions.AddRange((match.MatchConditions ?? []).Select((condition, index) => new EntryCondition(
                string.Create(CultureInfo.InvariantCulture, $"match-condition-{index}"), condition.Expression, IsWritten: true)));
            conditions.AddRange(Exempting("not-exempt-by-condition", hasCondition[true], isWritten: true));
        }

        return new EntryScope(Valid(match.NamespaceSelector), Valid(match.ObjectSelector), match.MatchPolicy, conditions);
    }

    private static IEnumerable<EntryCondition> OfResources(RuleMatch match)
    {
        if (match.ResourceRules.Any(rule => rule.ResourceNames is { Count: > 0 }))
        {
            yield return new EntryCondition("named", string.Join(" || ", match.ResourceRules.Select(ResourceExpression.AtLeast)));
        }

        if (match.ExcludeResourceRules is { Count: > 0 } excluded)
        {
            yield return new EntryCondition("not-excluded", $"!({string.Join(" || ", excluded.Select(ResourceExpression.AsSent))})");
        }
    }

    /// <summary>One condition for all, because an entry has room for no more conditions than the policy, and needs some itself.</summary>
    private static IEnumerable<EntryCondition> Exempting(string name, IEnumerable<RuleException> exceptions, bool isWritten) =>
        string.Join(" && ", exceptions.Select(ExceptionCondition.Expression)) is { Length: > 0 } all
            ? [new EntryCondition(name, all, isWritten)]
            : [];

    /// <summary>
    /// A condition that fails makes the entry refuse the request, which a rule that ignores failures must not. And it is all or none: a
    /// false condition hides the failure of another.
    /// </summary>
    private static bool CanCarryExpressions(AdmissionRule rule, ExceptionSet exceptions) =>
        rule.Spec.FailurePolicy == FailurePolicy.Fail
        && (rule.Spec.Match.MatchConditions ?? []).All(condition => IsPlain(condition.Expression) && Compiles(condition))
        && exceptions.Active.Select(exception => exception.Spec.Match.Condition).OfType<string>().All(IsPlain);

    private static bool IsPlain(string expression) => !Unavailable.Any(name => CelText.Mentions(expression, name));

    private static bool Compiles(RuleMatchCondition condition) => Compiled
        .GetValue(condition, static one => new StrongBox<bool>(ConditionTraits.Compile(one.Name, one.Expression, null) is null))
        .Value;

    /// <summary>The API would refuse the entries of all rules for one such value. The CRD checks the rest of a selector.</summary>
    private static LabelSelector? Valid(LabelSelector? selector)
    {
        var values = (selector?.MatchExpressions ?? []).SelectMany(requirement => requirement.Values ?? []);
        return values.All(value => NameFormats.LabelValue(value) is []) ? selector : null;
    }
}

/// <summary>A match condition of an entry.</summary>
/// <param name="IsWritten">Whether a user wrote it: it may fail, and an older API may not compile it.</param>
public sealed record EntryCondition(string Name, string Expression, bool IsWritten = false);
