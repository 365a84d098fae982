using Daytwo.Crds;
using Daytwo.Display;
using Daytwo.Kubernetes.Objects;
using Daytwo.Status.Dashboard.Pages;

namespace Daytwo.Status.Dashboard.Rendering;

/// <summary>What the pages of all objects have.</summary>
internal static class ObjectParts
{
    /// <summary>Name, state, concerns and a card that sums the object up.</summary>
    public static Html Top(ClusterView view, string kind, IObject item, Html state, Html? summary)
    {
        var deletion = item.Metadata.DeletionTimestamp is null ? null : Show.Neutral("Being deleted");
        return Html.From($"<div class=\"title\"><h1>{item.Metadata.Name}</h1>{state}{deletion}</div>")
            .Append(ConcernList.Of(view, view.ConcernsOf(kind, item.Metadata.Name)))
            .Append(summary is null ? null : Html.From($"<article id=\"about\">{summary}</article>"));
    }

    public static Html ConditionsAndEvents(this Html html, ClusterView view, string kind, string name, IReadOnlyList<Condition>? conditions)
    {
        var table = new Table("conditions", "Condition", "Status", "Reason", "Changed", "Message");
        foreach (var condition in conditions ?? [])
        {
            var isSaid = view.ConcernsOf(kind, name).Any(concern => concern.Quotes == condition.Type);
            var text = isSaid ? "See the top of this page." : condition.Message;
            table.Row(isSaid, condition.Type, condition.Status, condition.Reason, Show.Relative(condition.LastTransitionTime), text);
        }

        return html.Section("conditions", "Conditions", table.ToHtml()).Section("events", "Events", EventsPage.About(view, kind, name));
    }

    /// <summary>Of an object whose conditions the operator writes. A new one has none.</summary>
    public static Html State(ClusterView view, string kind, IObject item, IReadOnlyList<Condition>? conditions, bool isPaused)
    {
        return conditions switch
        {
            _ when view.NeedsAttention(kind, item.Metadata.Name) => Show.Bad("Needs attention"),
            _ when Is(ConditionTypes.Complete) => Show.Good("Complete"),
            _ when isPaused => Show.Neutral("Paused"),
            null or [] => Show.Neutral("No status yet"),
            _ when view.Report.Operator.State == OperatorPresence.Absent => Show.Neutral("Unknown"),
            _ when Is(ConditionTypes.Reconciling) => Show.Busy("In progress"),
            _ => Is(ConditionTypes.Ready) ? Show.Good("Ready") : Show.Neutral("Waiting"),
        };

        bool Is(string type) => conditions?.Any(condition => condition.Type == type && condition.Status == "True") == true;
    }

    /// <summary>What has to happen first; null when nothing has.</summary>
    public static Html? Waiting(IReadOnlyList<Condition>? conditions) =>
        conditions?.FirstOrDefault(condition => condition is { Type: ConditionTypes.Ready, Status: "False" }) is { } ready
            ? Html.From($"<p class=\"working\">It waits: {ready.Message}</p>")
            : null;
}
