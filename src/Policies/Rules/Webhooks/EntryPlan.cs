using Daytwo.Crds;
using Daytwo.Crds.Admission;
using Daytwo.Rules.Exceptions;

namespace Daytwo.Rules.Webhooks;

/// <summary>
/// Which entry of the webhook configurations serves which rule; pure, so that the writer of the configurations and every server come
/// to the same plan.
/// </summary>
/// <remarks>
/// Rules share an entry unless one entry cannot serve them both: when they fail closed and select different requests
/// (<see cref="EntryScope"/>); when they name different versions of one resource, for the apiserver converts a request to one version for
/// an entry; when they differ in reinvocation; when one is a copy for a comparison (<see cref="ComparedCopy"/>) and the other is not of
/// the same. Mutations that fail closed have an entry each, so that they run in the order of their names.
/// </remarks>
public sealed class EntryPlan
{
    private EntryPlan(IReadOnlyList<PlannedEntry> planned) => Planned = planned;

    /// <summary>The entries there are, each with its rules by name.</summary>
    public IReadOnlyDictionary<WebhookEntry, IReadOnlyList<AdmissionRule>> Entries =>
        Planned.ToDictionary(planned => planned.Entry, planned => (IReadOnlyList<AdmissionRule>)planned.Rules);

    public IReadOnlyList<PlannedEntry> Planned { get; }

    /// <summary>Whether entries that fail closed have the match conditions that users wrote.</summary>
    public bool HasWrittenConditions { get; private init; } = true;

    /// <summary>The plan for rules without exceptions.</summary>
    /// <param name="rules">Any rules; those of other outlets are passed over.</param>
    public static EntryPlan Of(IEnumerable<AdmissionRule> rules) => Of(rules, [], default);

    /// <param name="rules">Any rules; those of other outlets are passed over.</param>
    /// <param name="exceptions">All there are.</param>
    /// <param name="wall">Decides which exceptions hold.</param>
    public static EntryPlan Of(IEnumerable<AdmissionRule> rules, IReadOnlyList<RuleException> exceptions, DateTimeOffset wall)
    {
        var served = rules.Where(IsServed).Select(OutletChange.AsServed).OrderBy(rule => rule.Metadata.Name, StringComparer.Ordinal);
        var isCopy = served.ToLookup(rule => ComparedCopy.Condition(rule) is not null);
        var planned = new List<PlannedEntry>();
        foreach (var rule in isCopy[false])
        {
            if (WebhookFailure.Of(rule).Refuses)
            {
                var scope = EntryScope.Of(rule, ExceptionSet.UsedBy(rule, exceptions, wall));
                Place(planned, rule, EntryRole.Closed, WebhookFailurePolicy.Fail, scope);
            }
            else
            {
                Place(planned, rule, EntryRole.Open, WebhookFailurePolicy.Ignore, EntryScope.Everything);
            }
        }

        foreach (var rule in isCopy[false].Where(rule => WebhookFailure.Of(rule).SparesPodNetwork))
        {
            Place(planned, rule, EntryRole.PodNetwork, WebhookFailurePolicy.Ignore, EntryScope.OfPodNetwork);
        }

        // Copies come last, so that the rules in force stay in their lanes while a comparison comes and goes.
        foreach (var rule in isCopy[true])
        {
            var condition = ComparedCopy.Condition(rule)!;
            var scope = EntryScope.Where(new EntryCondition(condition.Name, condition.Expression));
            Place(planned, rule, EntryRole.Compared, WebhookFailure.Of(rule).Policy, scope);
        }

        return new EntryPlan([.. planned.Select(one => WithMembers(one, planned))]);
    }

    /// <summary>Whether a webhook serves the rule.</summary>
    public static bool IsServed(AdmissionRule rule) => rule.Spec.Outlet != RuleOutlet.Policy || OutletChange.WaitsForPolicies(rule);

    /// <summary>The phases in which a rule does something.</summary>
    public static IEnumerable<AdmissionPhase> Phases(AdmissionRuleSpec spec)
    {
        if (spec.Mutations is { Count: > 0 } && spec.Mode == RuleMode.Enforce)
        {
            yield return AdmissionPhase.Mutate;
        }

        if (spec.Validations is { Count: > 0 } || spec.AuditAnnotations is { Count: > 0 })
        {
            yield return AdmissionPhase.Validate;
        }
    }

    /// <summary>The same entries for an API that does not compile what a user wrote. They are called for more requests.</summary>
    public EntryPlan WithoutWrittenConditions() => new(Planned) { HasWrittenConditions = false };

    private static void Place(List<PlannedEntry> planned, AdmissionRule rule, EntryRole role, WebhookFailurePolicy policy, EntryScope scope)
    {
        foreach (var phase in Phases(rule.Spec))
        {
            var lanes = planned.FindAll(one => one.Entry.Phase == phase && one.Entry.FailurePolicy == policy);
            var shares = phase == AdmissionPhase.Validate || role is EntryRole.Open or EntryRole.Compared;
            var fitting = lanes.Find(one =>
                shares && one.Role == role && one.Scope.Key == scope.Key && one.Rules.All(other => Together(phase, other.Spec, rule.Spec)));
            if (fitting is null)
            {
                planned.Add(new PlannedEntry(new WebhookEntry(phase, policy, lanes.Count), role, scope, [rule]));
            }
            else
            {
                fitting.Rules.Add(rule);
            }
        }
    }

    /// <summary>
    /// Among entries with scopes a lane changes its rules all the time, with every exception for example. Apiservers and replicas do not
    /// learn of that in the same moment, so such an entry is called by its rules and not by its lane.
    /// </summary>
    private static PlannedEntry WithMembers(PlannedEntry one, List<PlannedEntry> all)
    {
        var isAmongScopes = one.Entry.FailurePolicy == WebhookFailurePolicy.Fail
            && all.Count(other => other.Role == EntryRole.Closed && other.Entry.Phase == one.Entry.Phase) > 1;
        return isAmongScopes || one.Role == EntryRole.PodNetwork
            ? one with { Entry = one.Entry with { Members = WebhookEntry.MembersOf(one.Rules) } }
            : one;
    }

    private static bool Together(AdmissionPhase phase, AdmissionRuleSpec one, AdmissionRuleSpec other) =>
        (phase == AdmissionPhase.Validate || one.ReinvocationPolicy == other.ReinvocationPolicy)
        && ((one.Match.MatchPolicy == MatchPolicy.Exact && other.Match.MatchPolicy == MatchPolicy.Exact)
            || one.Match.ResourceRules.All(a =>
                other.Match.ResourceRules.All(b => a.ApiVersions.ToHashSet().SetEquals(b.ApiVersions) || !Overlap(a, b))));

    private static bool Overlap(RuleResources one, RuleResources other) =>
        one.ApiGroups.Any(a => other.ApiGroups.Any(b => a == b || a == "*" || b == "*"))
        && one.Resources.Any(a => other.Resources.Any(b => Overlap(a, b)));

    /// <summary>Whether two patterns can mean one resource; says yes rather than no.</summary>
    private static bool Overlap(string one, string other)
    {
        var (a, b) = (one.Split('/'), other.Split('/'));
        return Overlap(a, b, 0) && Overlap(a, b, 1);

        static bool Overlap(string[] a, string[] b, int part)
        {
            var (x, y) = (a.ElementAtOrDefault(part), b.ElementAtOrDefault(part));
            return x == y || x == "*" || y == "*";
        }
    }
}

/// <summary>An entry, which requests it is called for, and its rules by name.</summary>
public sealed record PlannedEntry(WebhookEntry Entry, EntryRole Role, EntryScope Scope, List<AdmissionRule> Rules);

/// <summary>What an entry is there for.</summary>
public enum EntryRole
{
    /// <summary>Rules whose requests pass when no webhook answers.</summary>
    Open,

    /// <summary>Rules whose requests are refused then.</summary>
    Closed,

    /// <summary>What closed entries leave out for the pod network: checked while a webhook answers, and allowed when none does.</summary>
    PodNetwork,

    /// <summary>Copies for a comparison.</summary>
    Compared,
}
