using Daytwo.Cloud.Placement.Pods;
using Daytwo.Cloud.Placement.Sites;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Cloud.Placement.Topology;

/// <summary>
/// Gives kinds of pods their rules about other pods, and the tallies they count for. Pods with the same rule share its tally.
/// </summary>
internal sealed class TopologyRules(SiteTable sites, IReadOnlyList<Namespace> namespaces)
{
    private readonly Dictionary<string, PodSelection> _selections = new(StringComparer.Ordinal);
    private readonly Dictionary<(string Key, SiteSet Among), DomainMap> _domains = [];

    /// <param name="waiting">Kinds of waiting pods, which are to get rules.</param>
    /// <param name="all">These and the kinds of running pods.</param>
    public void Lay(IReadOnlyCollection<PodKind> waiting, IReadOnlyCollection<PodKind> all)
    {
        foreach (var kind in waiting)
        {
            Spread(kind);
            KeepNear(kind);
            KeepApart(kind);
        }

        foreach (var kind in all)
        {
            KeepOthersApart(kind);
        }

        foreach (var selection in _selections.Values)
        {
            foreach (var kind in all.Where(selection.Selects))
            {
                kind.Counted.AddRange(selection.Selected);
                kind.Rules.AddRange(
                    selection.Repelling.Select(others => new TopologyRule(TopologyDemand.Apart, others.Key, others.Tally, false)));
            }
        }
    }

    /// <summary>Says which machines there will be, so that zones in which none can be bought keep no pods from the others.</summary>
    public void Expect(SiteSet machines)
    {
        foreach (var domains in _domains.Values.Where(domains => !domains.PerMachine))
        {
            domains.Expect(machines);
        }
    }

    private void Spread(PodKind kind)
    {
        foreach (var constraint in kind.Example.Spec?.TopologySpreadConstraints ?? [])
        {
            if (constraint.WhenUnsatisfiable != "DoNotSchedule")
            {
                continue;
            }

            var among = constraint.NodeAffinityPolicy == "Ignore" ? sites.Everywhere : sites.Selected(kind.Example.Spec);
            if (constraint.NodeTaintsPolicy == "Honor")
            {
                among = sites.Tolerated(kind.Example.Spec?.Tolerations).Keep(among);
            }

            var selection = Selection([SelectionTerm.Of(kind, constraint)]);
            var tally = Shared(selection.Selected, Domains(constraint.TopologyKey, among));
            kind.Rules.Add(new TopologyRule(TopologyDemand.Spread, constraint.TopologyKey, tally, selection.Selects(kind))
            {
                MaxSkew = constraint.MaxSkew,
                MinDomains = constraint.MinDomains ?? 1,
            });
        }
    }

    /// <summary>Only pods that meet all terms count for any of them.</summary>
    private void KeepNear(PodKind kind)
    {
        if (kind.Example.Spec?.Affinity?.PodAffinity?.Required is { Count: > 0 } terms)
        {
            var selection = Selection([.. terms.Select(term => SelectionTerm.Of(kind, term, namespaces))]);
            var self = selection.Selects(kind);
            kind.Rules.AddRange(terms.Select(term => new TopologyRule(
                TopologyDemand.Near, term.TopologyKey, Shared(selection.Selected, Domains(term.TopologyKey, sites.Everywhere)), self)));
        }
    }

    private void KeepApart(PodKind kind)
    {
        foreach (var term in kind.Example.Spec?.Affinity?.PodAntiAffinity?.Required ?? [])
        {
            var selection = Selection([SelectionTerm.Of(kind, term, namespaces)]);
            var tally = Shared(selection.Selected, Domains(term.TopologyKey, sites.Everywhere));
            kind.Rules.Add(new TopologyRule(TopologyDemand.Apart, term.TopologyKey, tally, false));
        }
    }

    /// <summary>Pods that want none of some others near are counted, because these may not come to them either.</summary>
    private void KeepOthersApart(PodKind kind)
    {
        foreach (var term in kind.Example.Spec?.Affinity?.PodAntiAffinity?.Required ?? [])
        {
            var repelling = Selection([SelectionTerm.Of(kind, term, namespaces)]).Repelling;
            var domains = Domains(term.TopologyKey, sites.Everywhere);
            var tally = repelling.Find(others => others.Tally.Domains == domains).Tally;
            if (tally is null)
            {
                repelling.Add((term.TopologyKey, tally = new Tally(domains)));
            }

            kind.Counted.Add(tally);
        }
    }

    private static Tally Shared(List<Tally> tallies, DomainMap domains)
    {
        if (tallies.Find(tally => tally.Domains == domains) is not { } shared)
        {
            tallies.Add(shared = new Tally(domains));
        }

        return shared;
    }

    private PodSelection Selection(IReadOnlyList<SelectionTerm> terms)
    {
        var key = PodSelection.KeyOf(terms);
        if (!_selections.TryGetValue(key, out var selection))
        {
            _selections.Add(key, selection = new PodSelection(terms));
        }

        return selection;
    }

    private DomainMap Domains(string key, SiteSet among)
    {
        if (!_domains.TryGetValue((key, among), out var domains))
        {
            _domains.Add((key, among), domains = new DomainMap(sites, key, among));
        }

        return domains;
    }
}
