using Daytwo.Display;

namespace Daytwo.Status.Dashboard.Rendering;

/// <summary>What needs a person. It stands at the top of a page, and the rest of that page only marks it.</summary>
internal static class ConcernList
{
    private const int Most = 50, MostConsequences = 12;

    /// <summary>Some concerns, each under its cause, because that has the remedy.</summary>
    public static Html? Of(ClusterView view, IEnumerable<Concern> concerns)
    {
        var meant = concerns.ToHashSet();
        var (html, count) = (Html.From($"<ul id=\"concerns\">"), 0);
        foreach (var (cause, all) in view.Report.Incidents())
        {
            var consequences = all.FindAll(meant.Contains);
            if ((consequences.Count > 0 || meant.Contains(cause)) && ++count <= Most)
            {
                Incident(html, view, cause, consequences);
            }
        }

        return count == 0 ? null : html.Add($"</ul>").More(count - Most, "daytwo status");
    }

    private static void Incident(Html html, ClusterView view, Concern cause, List<Concern> consequences)
    {
        html.Add($"<li data-i data-bad><p class=\"problem\">{Sentence(view, cause)}</p>{Parts.Command(cause.Command)}");
        if (cause.Since is { } since)
        {
            html.Add($"<p class=\"follows\">It began {Show.Relative(since)}.</p>");
        }

        foreach (var consequence in consequences.Take(MostConsequences))
        {
            html.Add($"<p class=\"follows\">Follows from it: {Sentence(view, consequence)}</p>");
        }

        html.More(consequences.Count - MostConsequences, "daytwo status -o json").Add($"</li>");
    }

    public static Html Sentence(ClusterView view, Concern concern) =>
        Html.From($"<b>{view.Link(concern.Kind, concern.Name, concern.Subject)}</b>: {concern.Problem}");
}
