using Daytwo.Display;
using Daytwo.Status.Dashboard.Rendering;

namespace Daytwo.Status.Dashboard.Pages;

/// <summary>What happened to Daytwo's objects and to Nodes, the newest first.</summary>
internal static class EventsPage
{
    private const int Most = 150, MostOfObject = 10;

    public static Html Of(ClusterView view) => Rows(view, view.Events, Most, namesObjects: true);

    public static Html About(ClusterView view, string kind, string name)
    {
        var address = Topic.AddressOf(kind, name);
        var own = view.Events.Where(seen => seen.Regarding.Name == name && Topic.AddressOf(seen.Regarding.Kind, name) == address);
        return Rows(view, [.. own], MostOfObject, namesObjects: false);
    }

    private static Html Rows(ClusterView view, IReadOnlyList<ClusterEvent> events, int most, bool namesObjects)
    {
        if (Parts.Unread(view.Input.Events, "events") is { } unread)
        {
            return unread;
        }

        var table = new Table("events", "Reason", "Last seen", "Object", "Count", "Message");
        foreach (var seen in events.Take(most))
        {
            var (subject, isWarning) = (seen.Regarding, seen.Type == "Warning");
            table.Row(
                isWarning,
                isWarning ? Show.Bad(seen.Reason ?? "Warning") : seen.Reason,
                Show.Relative(seen.LastSeen()),
                namesObjects ? view.Link(subject.Kind, subject.Name, $"{subject.Kind} {subject.Name}") : null,
                Show.Number(seen.Count()),
                seen.Note);
        }

        return table.ToHtml()?.More(events.Count - most, $"kubectl events -n {ClusterEvent.Namespace}")
            ?? Parts.Empty("There are no recent events. Kubernetes keeps them for an hour by default.");
    }
}
