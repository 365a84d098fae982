using System.Buffers.Text;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Daytwo.Objects.Recovery;

/// <summary>Finds where an object of a copy names the original's namespace. Kubernetes' own fields follow the copy.</summary>
internal static partial class NamesOfOriginal
{
    private const string NameLabel = "kubernetes.io/metadata.name";

    public static void Redirect(ObjectDraft draft, string from, string into)
    {
        if (draft.Body.Kind() is ("", "Service") && draft.Spec.Text("externalName").Split('.') is [_, var ns, "svc", ..] host && ns == from)
        {
            host[1] = into;
            draft.Spec!["externalName"] = string.Join('.', host);
            draft.Say($"it leads to the Service of {into}", "spec.externalName");
        }

        if (draft.Body.Kind() is ("networking.k8s.io", "NetworkPolicy"))
        {
            Peers(draft, from, into);
        }

        // What an application makes of its settings is not known, so they stay.
        if (Texts(draft.Body).Any(text => ServiceHost().Matches(text).Any(match => match.Groups[1].Value == from)))
        {
            draft.Say($"it names a Service of {from}, so the copy may reach the original");
        }
    }

    private static void Peers(ObjectDraft draft, string from, string into)
    {
        var peers = draft.Spec.Items("ingress").SelectMany(rule => rule.Items("from"))
            .Concat(draft.Spec.Items("egress").SelectMany(rule => rule.Items("to")));
        var selectors = peers.Select(peer => peer.Map("namespaceSelector")).ToArray();
        var listed = selectors.SelectMany(selector => selector.Items("matchExpressions"))
            .Where(expression => expression.Text("key") == NameLabel && expression.Text("operator") == "In")
            .SelectMany(expression => expression["values"] as JsonArray ?? []);
        var names = selectors.Select(selector => selector.Map("matchLabels")?[NameLabel]).Concat(listed);
        foreach (var name in names.Where(name => name?.ToString() == from).ToArray())
        {
            if (name!.Parent is JsonArray values)
            {
                values[name.GetElementIndex()] = into;
            }
            else
            {
                name.Parent![NameLabel] = into;
            }

            draft.Say($"it allows the pods of {into} instead of those of {from}", "spec.ingress", "spec.egress");
        }
    }

    private static IEnumerable<string> Texts(JsonObject json) => json.Kind() is ("", "Secret")
        ? json["data"].AllTexts().Where(text => Base64.IsValid(text)).Select(text => Encoding.UTF8.GetString(Convert.FromBase64String(text)))
        : json.Where(field => field.Key != "metadata").SelectMany(field => field.Value.AllTexts());

    /// <summary>The namespace in <c>db.shop.svc</c> or <c>db.shop:5432</c>.</summary>
    [GeneratedRegex(@"(?<=[a-z0-9])\.([a-z0-9-]{1,63})(?=\.svc\b|:[0-9])")]
    private static partial Regex ServiceHost();
}
