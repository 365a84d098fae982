using Daytwo.Display;

namespace Daytwo.Status.Dashboard.Rendering;

/// <summary>The links to the topics in use, each with the number of its concerns.</summary>
internal static class Menu
{
    public static Html Of(ClusterView view)
    {
        var html = Html.From($"<nav id=\"menu\" aria-label=\"Pages\">");
        foreach (var topic in Topic.All.Where(topic => topic.IsInUse(view)))
        {
            html.Add($"<a href=\"#/{topic.Path}\"><svg viewBox=\"0 0 16 16\" aria-hidden=\"true\"><path d=\"{topic.Icon}\"/></svg>{topic.Title}");
            if (view.Report.Concerns.Count(topic.IsConcerned) is > 0 and var count)
            {
                html.Add($" <b title=\"Needs attention\">{count}</b>");
            }

            html.Add($"</a>");
        }

        return html.Add($"</nav>");
    }
}
