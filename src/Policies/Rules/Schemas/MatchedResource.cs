using Daytwo.Crds.Admission;

namespace Daytwo.Rules.Schemas;

/// <summary>A resource whose objects a rule gets to see.</summary>
/// <param name="Pattern">As the rule writes it.</param>
/// <param name="Served">Null when its schema is unknown.</param>
/// <param name="Problem">Why its schema is unknown.</param>
public sealed record MatchedResource(string Pattern, ServedResource? Served, string? Problem)
{
    private const string Any = "*";

    /// <summary>The field of the rule that names it, if the cluster has no such resource.</summary>
    public string? AbsentAt { get; init; }

    public Schema Schema => Served?.Schema ?? FixedSchemas.AnyObject;

    /// <summary>Those of all resource rules, each once.</summary>
    public static async Task<IReadOnlyList<MatchedResource>> Of(RuleMatch match, SchemaCache schemas, CancellationToken ct)
    {
        var all = new List<MatchedResource>();
        foreach (var (number, rule) in match.ResourceRules.Index())
        {
            foreach (var (place, pattern) in rule.Resources.Index())
            {
                var field = $"spec.match.resourceRules[{number}].resources[{place}]";
                all.AddRange(await Of(rule, pattern, field, schemas, ct).ConfigureAwait(false));
            }
        }

        return [.. all.Distinct()];
    }

    /// <summary>Whether a resource rule is about this resource, whatever the operation.</summary>
    public bool IsIn(RuleResources rule) =>
        Served is not null && Names(rule, Served.Version) && rule.Resources.Any(pattern => Fits(pattern, Served));

    public override string ToString() => Served is null ? Pattern : $"{Served.Name} ({Served.Version})";

    private static async Task<List<MatchedResource>> Of(
        RuleResources rule, string pattern, string field, SchemaCache schemas, CancellationToken ct)
    {
        var plural = pattern.Split('/')[0];
        var versions = schemas.Versions.Where(version => Names(rule, version)).ToList();
        if (rule.ApiGroups.Contains(Any))
        {
            if (plural == Any)
            {
                return [new(pattern, null, "the rule matches every resource, and only metadata is common to all of them")];
            }

            // Discovery says which groups have the resource, so that the documents of the others are not read.
            var (catalog, problem) = await schemas.Catalog(ct).ConfigureAwait(false);
            if (catalog is null)
            {
                return [new(pattern, null, problem)];
            }

            var types = catalog.Resources.Select(resource => resource.Type).Where(type => type.Plural == plural);
            versions = [.. versions.Intersect(types.Select(type => new GroupVersion(type.Group, type.Version)))];
        }

        var found = new List<MatchedResource>();
        foreach (var version in versions)
        {
            var (resources, problem) = await schemas.Resources(version, ct).ConfigureAwait(false);
            if (resources is null)
            {
                found.Add(new(pattern, null, problem));
                continue;
            }

            found.AddRange(resources.Where(served => Fits(pattern, served)).Select(served => new MatchedResource(pattern, served, null)));
        }

        // The groups of custom resources have a dot. One that is unknown may have a resource of the same name.
        var unknown = rule.ApiGroups.Where(group =>
            group.Contains('.', StringComparison.Ordinal) && schemas.Versions.All(version => version.Group != group));
        found.AddRange(unknown.Select(group => new MatchedResource($"{pattern} ({group})", null, schemas.WhyMissing)));
        if (found.Count == 0)
        {
            // Not every subresource has a schema.
            var isAbsent = schemas.IsComplete && pattern == plural;
            found.Add(new(pattern, null, schemas.WhyMissing) { AbsentAt = isAbsent ? field : null });
        }

        return found.FindAll(matched => matched.Served is null || rule.Operations.Any(matched.Served.Takes));
    }

    private static bool Names(RuleResources rule, GroupVersion version) =>
        rule.ApiGroups.Any(group => Fits(group, version.Group)) && rule.ApiVersions.Any(named => Fits(named, version.Version));

    private static bool Fits(string pattern, ServedResource served) => pattern.IndexOf('/', StringComparison.Ordinal) is >= 0 and var slash
        ? Fits(pattern.AsSpan(0, slash), served.Plural) && Fits(pattern.AsSpan(slash + 1), served.Subresource)
        : Fits(pattern, served.Plural) && served.Subresource == "";

    private static bool Fits(ReadOnlySpan<char> pattern, string name) => pattern is Any || pattern.SequenceEqual(name);
}
