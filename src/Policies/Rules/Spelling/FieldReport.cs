using Daytwo.Cel.Syntax;
using Daytwo.Crds;
using Daytwo.Crds.Admission.Status;
using Daytwo.Rules.Checking;
using Daytwo.Rules.Exceptions;
using Daytwo.Rules.Expressions;
using Daytwo.Rules.Fields;
using Daytwo.Rules.Schemas;

namespace Daytwo.Rules.Spelling;

/// <summary>The fields that a rule names although its resources do not have them.</summary>
/// <param name="Mistakes">Always warnings: a rule that is in force stays so, whatever a schema says.</param>
/// <param name="NotChecked">What no schema could be asked about, and why.</param>
public sealed record FieldReport(IReadOnlyList<FieldMistake> Mistakes, IReadOnlyList<string> NotChecked)
{
    /// <summary>Keeps the status of a rule small.</summary>
    private const int MostFindings = 20;

    /// <summary>The exceptions whose conditions are checked with a rule.</summary>
    public static RuleException[] ExceptionsOf(AdmissionRule rule, IEnumerable<RuleException> all, DateTimeOffset wall) =>
    [
        .. all.Where(one => one.Spec.Match.Condition is not null && one.Spec.Rules.Contains(rule.Metadata.Name))
            .Where(one => ExceptionSet.Holds(one, wall))
            .OrderBy(one => one.Metadata.Name, StringComparer.Ordinal),
    ];

    /// <summary>Pure.</summary>
    /// <param name="exceptions">Those of <see cref="ExceptionsOf"/>.</param>
    public static FieldReport Of(AdmissionRule rule, IReadOnlyList<RuleException> exceptions, IReadOnlyList<MatchedResource> resources)
    {
        var trees = new Dictionary<string, Expression?>();
        var uses = resources.SelectMany(resource => new RuleWalk(rule.Spec, resource, trees).Run(exceptions)).ToList();
        var mistakes = uses.GroupBy(use => use.Site).Select(site => Mistake([.. site])).OfType<FieldMistake>()
            .DistinctBy(mistake => $"{mistake.Finding.Field} {mistake.Name}")
            .Concat(AbsentResources(resources));
        var unparsed = RuleExpressions.Of(rule.Spec).Where(one => trees.TryGetValue(one.Expression, out var tree) && tree is null)
            .Select(one => $"{one.Field}: it has a syntax error");
        return new([.. mistakes.Take(MostFindings)], [.. unparsed.Concat(uses.SelectMany(Unchecked)).Distinct().Take(MostFindings)]);
    }

    /// <summary>These and a rule's other findings, errors first. The checks of mutations may have named a field already.</summary>
    public IReadOnlyList<RuleFinding> Among(IReadOnlyList<RuleFinding> others) =>
    [
        .. Mistakes.Where(mistake => !others.Any(mistake.IsSaidBy)).Select(mistake => mistake.Finding)
            .Concat(others).OrderBy(finding => finding.Level),
    ];

    /// <summary>A rule may also name the former group of a resource. That is no mistake while it names the present one.</summary>
    private static IEnumerable<FieldMistake> AbsentResources(IReadOnlyList<MatchedResource> resources) => resources
        .Where(one => one.AbsentAt is not null && resources.All(other => other.Pattern != one.Pattern || other.Served is null))
        .Select(one => new FieldMistake(null, RuleChecks.Warning(
            one.AbsentAt!,
            $"the cluster has no resource '{one.Pattern}' in these groups and versions, so this matches nothing; 'kubectl api-resources' lists them")));

    /// <param name="uses">Of one site, by each resource.</param>
    private static FieldMistake? Mistake(List<FieldUse> uses)
    {
        var reached = uses.FindAll(use => use.Reach != Reach.Never);
        if (reached.Count == 0)
        {
            // Rules share text that is written for other resources too. Only a plain slip is a mistake there.
            return uses.TrueForAll(use => !use.Exists) && uses.Exists(IsSlip) ? Say(FieldMessages.Missing(uses)) : null;
        }

        if (reached.TrueForAll(use => !use.Exists))
        {
            return Say(FieldMessages.Missing(reached));
        }

        var failing = reached.FindAll(use => use is { Exists: false, Reach: Reach.Unguarded, Access: not Access.Test });
        if (failing.Count == 0)
        {
            return null;
        }

        var having = reached.Find(use => use.Exists && !Unchecked(use).Any());
        return Say(having is null ? FieldMessages.Missing(failing) : FieldMessages.Unguarded(failing, having));

        FieldMistake Say(string message) => new(uses[0].Site.Name, RuleChecks.Warning(uses[0].Site.Expression, message));
    }

    private static bool IsSlip(FieldUse use) =>
        use.Holders.SelectMany(holder => holder.Schema.Fields?.Keys ?? []).Any(known => FieldWalk.IsMisspelt(use.Site.Name, known));

    private static IEnumerable<string> Unchecked(FieldUse use) =>
        use.Holders.Where(holder => use.Reach != Reach.Never && holder.Schema.LeavesOpen(use.Site.Name))
            .Select(holder => FieldMessages.NotChecked(use, holder));
}

/// <param name="Name">The field as the rule spells it; null where the resource is the mistake.</param>
public sealed record FieldMistake(string? Name, RuleFinding Finding)
{
    /// <summary>A finding, as a rule's status stores it, has the name only in its message.</summary>
    public bool IsSaidBy(RuleFinding other) =>
        other.Field == Finding.Field && (Name is null || other.Message!.Contains($"{Name}'", StringComparison.Ordinal));
}
