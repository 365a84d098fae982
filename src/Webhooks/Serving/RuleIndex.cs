using System.Collections.Concurrent;
using Daytwo.Crds.Admission;
using Daytwo.Rules.Webhooks;
using Daytwo.Webhooks.Reviews;

namespace Daytwo.Webhooks.Serving;

/// <summary>
/// The rules in force, found by what a request is about: a rule whose resources, versions, operations or entry are others costs nothing.
/// Immutable but for what it has learnt; safe from any thread.
/// </summary>
internal sealed class RuleIndex
{
    /// <summary>The most kinds of request to remember: a large cluster has some hundred, but callers could make up any number.</summary>
    private const int MostRemembered = 4096;

    private readonly Dictionary<WebhookEntry, ServedRule[]> _entries = [];
    private readonly Dictionary<(AdmissionPhase Phase, string Members), ServedRule[]> _byMembers = [];
    private readonly ServedRule[] _enforced;
    private readonly ServedRule[] _closedMutations;
    private readonly ConcurrentDictionary<Asked, Candidates> _candidates = new();

    public RuleIndex(EntryPlan plan, IReadOnlyDictionary<string, ServedRule> rules)
    {
        foreach (var planned in plan.Planned)
        {
            _entries[planned.Entry] = _byMembers[(planned.Entry.Phase, WebhookEntry.MembersOf(planned.Rules))] = Served([planned]);
        }

        _enforced = Array.FindAll(
            Served(plan.Planned.Where(one => one.Entry.Phase == AdmissionPhase.Validate)), rule => rule.Spec.Mode == RuleMode.Enforce);
        _closedMutations = Served(plan.Planned.Where(one => one is { Entry.Phase: AdmissionPhase.Mutate, Role: EntryRole.Closed }));

        ServedRule[] Served(IEnumerable<PlannedEntry> entries)
        {
            var names = entries.SelectMany(one => one.Rules).Select(rule => rule.Metadata.Name).Distinct(StringComparer.Ordinal);
            return [.. names.Where(rules.ContainsKey).Select(name => rules[name])];
        }
    }

    /// <summary>The rules that may concern a request, by name; selectors and conditions decide.</summary>
    public Candidates Find(WebhookEntry entry, Review review)
    {
        var asked = new Asked(entry, review.Resource, review.RequestResource == review.Resource, review.Operation);
        if (_candidates.TryGetValue(asked, out var known))
        {
            return known;
        }

        var concerned = Array.FindAll(RulesOf(entry), rule => Concerns(rule.Spec.Match, asked));
        var found = concerned is [] ? Candidates.None : new Candidates(concerned);
        if (_candidates.Count < MostRemembered)
        {
            _candidates.TryAdd(asked, found);
        }

        return found;
    }

    private ServedRule[] RulesOf(WebhookEntry entry)
    {
        var known = entry.Members is { } members ? _byMembers.GetValueOrDefault((entry.Phase, members)) : _entries.GetValueOrDefault(entry);
        if (known is not null)
        {
            return known;
        }

        // The apiserver has older or newer entries than this replica, for a moment. To validate twice does no harm.
        if (entry.Phase == AdmissionPhase.Validate)
        {
            return _enforced;
        }

        // To mutate twice does. But an apiserver that calls this path has no other entry that fails closed.
        return entry == new WebhookEntry(AdmissionPhase.Mutate, WebhookFailurePolicy.Fail) ? _closedMutations : [];
    }

    private static bool Concerns(RuleMatch match, in Asked asked)
    {
        if (match.MatchPolicy == MatchPolicy.Exact && !asked.AsSent)
        {
            return false;
        }

        foreach (var rule in match.ResourceRules)
        {
            if (Has(rule.ApiGroups, asked.Resource.Group)
                && Has(rule.ApiVersions, asked.Resource.Version)
                && Operates(rule, asked.Operation)
                && HasResource(rule, asked.Resource))
            {
                return true;
            }
        }

        return false;
    }

    private static bool Has(IReadOnlyList<string> allowed, string wanted) => allowed.Contains("*") || allowed.Contains(wanted);

    private static bool Operates(RuleResources rule, string operation) =>
        rule.Operations.Any(allowed =>
            allowed == AdmissionOperation.Any || string.Equals(allowed.ToString(), operation, StringComparison.OrdinalIgnoreCase));

    private static bool HasResource(RuleResources rule, ReviewResource resource) => rule.Resources.Any(pattern => pattern.Split('/') switch
    {
        [var name, var below] => (name == "*" || name == resource.Resource) && (below == "*" || below == resource.Subresource),
        [var name] => (name == "*" || name == resource.Resource) && resource.Subresource.Length == 0,
        _ => false,
    });

    private readonly record struct Asked(WebhookEntry Entry, ReviewResource Resource, bool AsSent, string Operation);
}
