using Daytwo.Crds;
using Daytwo.Crds.Admission.Status;
using Daytwo.Display;

namespace Daytwo.Status.Dashboard.Rendering;

/// <summary>Admission rules, with the verdicts that webhooks counted.</summary>
internal static class RuleSection
{
    public static Html Of(ClusterView view, int most)
    {
        var rules = view.Objects.AdmissionRules;
        var table = new Table("rules", "Rule", "State", "Mode", "Outlet", "Findings", "Exceptions", "Requests");
        foreach (var rule in rules.Items
            .OrderByDescending(rule => view.NeedsAttention(nameof(AdmissionRule), rule.Metadata.Name))
            .ThenByDescending(rule => rule.Status.Counters?.Denied ?? 0)
            .ThenBy(rule => rule.Metadata.Name, StringComparer.Ordinal)
            .Take(most))
        {
            table.Row(
                RuleState.Of(rule, view.Now) is not { Problem: null, Warning: null },
                view.Link(nameof(AdmissionRule), rule.Metadata.Name),
                State(view, rule),
                rule.Spec.Mode.ToString(),
                rule.Spec.Outlet.ToString(),
                Show.Number(rule.Status.Findings?.Count),
                Show.Number(rule.Status.Exceptions?.Active),
                Verdicts(rule.Status.Counters));
        }

        var lack = Parts.Lack(rules, "admission rules", "Create an AdmissionRule to check what is applied:", "kubectl explain admissionrule.spec");
        return new Html().Append(lack).Append(table.ToHtml()).More(rules.Items.Count - most, "kubectl get admissionrules");
    }

    public static Html State(ClusterView view, AdmissionRule rule) => RuleState.Of(rule, view.Now) switch
    {
        { InForce: true, Warning: null } => Show.Good("In force"),
        { InForce: true } => Show.Bad("In force, with an unknown field"),
        { Problem: null } => Show.Neutral("Not in force yet"),
        _ => Show.Bad("Not in force"),
    };

    public static Html? Verdicts(RuleCounters? counters)
    {
        if (counters is null)
        {
            return null;
        }

        string?[] verdicts =
        [
            Counted(counters.Denied, "refused"),
            Counted(counters.Warned, "got a warning"),
            Counted(counters.Audited, "audited"),
            Counted(counters.ShadowDenied, "would have been refused"),
            Counted(counters.Changed, "changed"),
            Counted(counters.Errors, "could not be evaluated"),
            Counted(counters.Allowed, "allowed"),
        ];
        return Show.List(verdicts) ?? "none yet";
    }

    private static string? Counted(long? count, string verdict) => count > 0 ? $"{Human.Count(count.Value)} {verdict}" : null;
}
