using Daytwo.Crds;
using Daytwo.Crds.Admission;
using Daytwo.Crds.Admission.Status;
using Daytwo.Display;
using Daytwo.Status.Dashboard.Rendering;

namespace Daytwo.Status.Dashboard.Pages;

/// <summary>One AdmissionRule: what it applies to, what it checks, and what was found in it.</summary>
internal static class RulePage
{
    public static Html Of(ClusterView view, AdmissionRule rule)
    {
        var (name, spec, status) = (rule.Metadata.Name, rule.Spec, rule.Status);
        var findings = new Table("findings", "Level", "Field", "Message");
        foreach (var finding in status.Findings ?? [])
        {
            findings.Row(finding.Level == FindingLevel.Error, finding.Level?.ToString(), Show.Code(finding.Field), finding.Message);
        }

        var facts = Parts.Facts(
            ("Mode", spec.Mode.ToString()),
            ("Outlet", spec.Outlet.ToString()),
            ("When an expression fails", spec.FailurePolicy.ToString()),
            ("When no webhook answers", RuleState.Of(rule, view.Now).WithoutWebhook),
            ("Requests", spec.Outlet == RuleOutlet.Policy ? "Only the apiservers' metrics count them." : RuleSection.Verdicts(status.Counters)),
            ("Counted since", status.Counters is null ? null : Show.Time(status.CountedSince)),
            ("Exceptions", Show.Number(status.Exceptions?.Active)),
            ("Next exception ends", Show.Relative(status.Exceptions?.NextExpiry)));
        return ObjectParts.Top(view, nameof(AdmissionRule), rule, RuleSection.State(view, rule), facts)
            .Section("findings", "Findings", findings.ToHtml())
            .Section("match", "Applies to", Match(spec.Match))
            .Section("expressions", "Expressions", Expressions(spec))
            .ConditionsAndEvents(view, nameof(AdmissionRule), name, status.Conditions)
            .Commands(("Explain all of it", $"daytwo rules explain {name}"), ("Find objects that break it", $"daytwo rules audit {name}"));
    }

    private static Html? Match(RuleMatch match)
    {
        var table = new Table("match", "Resources", "API groups", "Operations", "Names");
        foreach (var rule in match.ResourceRules)
        {
            table.Row(
                false,
                Show.List(rule.Resources),
                Show.List(rule.ApiGroups.Select(group => group.Length == 0 ? "core" : group)),
                string.Join(", ", rule.Operations),
                Show.List(rule.ResourceNames));
        }

        var isWhole = match is { NamespaceSelector: null, ObjectSelector: null, ExcludeResourceRules: null or [] };
        return table.ToHtml()?.Append(isWhole ? null : Parts.Calm("Selectors or exclusions in spec.match narrow this."));
    }

    private static Html? Expressions(AdmissionRuleSpec spec)
    {
        var html = new Html();
        foreach (var condition in spec.Match.MatchConditions ?? [])
        {
            Add("Match condition", condition.Name, condition.Expression);
        }

        foreach (var parameter in spec.Params?.Values ?? [])
        {
            Add("Parameter", parameter.Name, parameter.Value?.ToJsonString());
        }

        if (spec.Params?.ConfigMap is { } source)
        {
            Add("Parameters", "from a ConfigMap", source.Name ?? "each one that matches spec.params.configMap.selector");
        }

        foreach (var variable in spec.Variables ?? [])
        {
            Add("Variable", variable.Name, variable.Expression);
        }

        foreach (var validation in spec.Validations ?? [])
        {
            Add("Validation", validation.Message, validation.Expression);
        }

        foreach (var mutation in spec.Mutations ?? [])
        {
            Add("Mutation", null, (mutation.JsonPatch ?? mutation.ApplyConfiguration)?.Expression);
        }

        return html.IsEmpty ? null : html;

        void Add(string what, string? note, string? expression) =>
            html.Add($"<article data-i><h3>{what} <small>{note}</small></h3><pre>{expression}</pre></article>");
    }
}
