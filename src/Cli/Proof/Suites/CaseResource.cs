using System.Text.Json.Nodes;
using Daytwo.Admission.Requests;
using Daytwo.ApiModel.Offline;
using Daytwo.Cli.Proof.Judging;
using Daytwo.Crds;
using Daytwo.Kubernetes.Naming;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Cli.Proof.Suites;

/// <summary>The resource that a case's request goes to.</summary>
/// <param name="Subresource">Empty for the object itself.</param>
internal sealed record CaseResource(ResourceType Type, string Subresource)
{
    /// <summary>As rules name it.</summary>
    public override string ToString() => Subresource.Length == 0 ? Type.Plural : $"{Type.Plural}/{Subresource}";

    /// <summary>The operation when the case names none.</summary>
    public AdmissionOperation Operation(JsonObject? value, JsonObject? old) => Subresource switch
    {
        "" => value is null ? AdmissionOperation.Delete : old is null ? AdmissionOperation.Create : AdmissionOperation.Update,
        "eviction" or "binding" or "token" => AdmissionOperation.Create,
        "exec" or "attach" or "portforward" or "proxy" => AdmissionOperation.Connect,
        _ => AdmissionOperation.Update,
    };

    /// <summary>An object of the case as the API would have it.</summary>
    public ObjectReading Read(OfflineApi api, JsonObject json, string ns)
    {
        var read = Subresource.Length == 0 ? api.Read(json) : api.Read(json, Type, Subresource);
        // The API refuses an object that lacks a spec with required fields, whatever rules say: for the case, it has none.
        if (json["spec"] is null && read.Json["spec"] is JsonObject completed && completed.Any(field => field.Value is null))
        {
            read.Json.Remove("spec");
        }

        if (Type.Namespaced && read.Json.Text("metadata", "namespace") is null)
        {
            read.Json.Within("metadata")["namespace"] = ns;
        }

        return read;
    }

    /// <param name="item">The case; its members <c>resource</c> and <c>subresource</c> may be absent.</param>
    /// <param name="subject">Its object.</param>
    /// <exception cref="ProofException">Nothing is served under the name given, or the object goes to several resources.</exception>
    public static CaseResource Of(JsonObject item, JsonObject subject, OfflineApi api, IReadOnlyList<AdmissionRule> rules, string where)
    {
        var (apiVersion, kind) = (subject.Text("apiVersion") ?? throw new ProofException($"{where}: the object has no apiVersion"),
            subject.Text("kind") ?? throw new ProofException($"{where}: the object has no kind"));
        var named = item.Text("resource")?.Split('/') ?? [];
        var subresource = item.Text("subresource") ?? (named.Length > 1 ? named[1] : "");
        var own = api.Resource(apiVersion, kind);
        if (named.Length == 0)
        {
            return own is not null && (subresource.Length == 0 || api.HasSubresource(own, subresource))
                ? new CaseResource(own, subresource)
                : Taker(apiVersion, kind, subresource, api, rules, where)
                    ?? (subresource.Length == 0
                            ? new CaseResource(GuessedResource.Of(apiVersion, kind, rules), "")
                            : throw new ProofException(
                                $"{where}: no resource has a subresource {subresource} that takes objects of kind {kind} ({apiVersion})"));
        }

        ResourceType[] known =
        [
            .. api.Named(named[0])
                .Where(type =>
                    subresource.Length == 0 ? type.ApiVersion == apiVersion && type.Kind == kind : api.HasSubresource(type, subresource)),
        ];
        return new CaseResource(
            Array.Find(known, type =>
                rules.Any(rule =>
                    rule.Spec.Match.ResourceRules.Any(match =>
                        match.ApiGroups.Contains(type.Group) && match.ApiVersions.Contains(type.Version))))
                ?? known.FirstOrDefault()
                ?? Custom(named[0], subresource, apiVersion, kind, api, rules)
                ?? throw Unknown(named[0], subresource, api, where),
            subresource);
    }

    /// <summary>
    /// The subresource that takes such an object, as pods/eviction takes an Eviction. Where several do, the rules decide.
    /// </summary>
    private static CaseResource? Taker(
        string apiVersion, string kind, string subresource, OfflineApi api, IReadOnlyList<AdmissionRule> rules, string where)
    {
        CaseResource[] takers =
        [
            .. api.Taking(apiVersion, kind)
                .Where(taker => subresource.Length == 0 || taker.Subresource == subresource)
                .Select(taker => new CaseResource(taker.Parent, taker.Subresource)),
        ];
        var matched = Array.Find(takers, taker =>
            rules.Any(rule => rule.Spec.Match.ResourceRules.Any(match => match.Resources.Contains(taker.ToString()))));
        return takers.Length <= 1
            ? takers.FirstOrDefault()
            : matched
                ?? throw new ProofException(
                    $"{where}: several resources take objects of kind {kind}: add 'resource: {takers[0]}', or another of {string.Join(", ", takers.Skip(1))}");
    }

    /// <summary>
    /// A custom resource whose definition is not at hand: its group and version are those of its object, or of the rule that names it.
    /// </summary>
    private static ResourceType? Custom(
        string resource, string subresource, string apiVersion, string kind, OfflineApi api, IReadOnlyList<AdmissionRule> rules)
    {
        var (group, version) = apiVersion.Split('/') is [var g, var v] ? (g, v) : ("", apiVersion);
        if (subresource.Length == 0)
        {
            return api.KnowsAllOf(group) ? null : new ResourceType(group, version, resource, kind, Namespaced: true);
        }

        var matches =
            from rule in rules
            from match in rule.Spec.Match.ResourceRules
            where match.Resources.Any(name => name == resource || name == $"{resource}/{subresource}")
            from candidate in match.ApiGroups
            where !api.KnowsAllOf(candidate) && candidate != "*"
            select new ResourceType(
                candidate, match.ApiVersions.FirstOrDefault(name => name != "*") ?? "v1", resource, "", Namespaced: true);
        return matches.FirstOrDefault();
    }

    private static ProofException Unknown(string resource, string subresource, OfflineApi api, string where)
    {
        var exists = api.Named(resource).Any();
        var near = exists ? null : NearestWord.To(resource, api.Resources.Select(type => type.Plural).Distinct());
        return new ProofException(
            exists && subresource.Length > 0 ? $"{where}: {resource} has no subresource {subresource}"
            : exists ? $"{where}: the object is not of the resource {resource}; leave 'resource' out"
            : $"{where}: there is no resource {resource}{(near is null ? "; add its CustomResourceDefinition to the files under 'rules'" : $"; did you mean {near}?")}");
    }
}
