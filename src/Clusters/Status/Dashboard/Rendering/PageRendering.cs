using Daytwo.Display;

namespace Daytwo.Status.Dashboard.Rendering;

/// <summary>Renders the page at an address. Pure: the same objects and time give the same page.</summary>
internal static class PageRendering
{
    /// <param name="address">Such as machines/c0; empty for the overview.</param>
    public static Html Of(ClusterView view, string address)
    {
        var html = Html.From($"<main tabindex=\"-1\" data-page=\"{address}\">");
        if (view.Input.Failure is { } failure)
        {
            html.Add($"<p id=\"outdated\" class=\"banner\">What this page shows may be outdated. {failure}</p>");
        }
        else if (view.Report.Operator.State == OperatorPresence.Absent && address is not ("" or "operator"))
        {
            html.Add($"<p id=\"outdated\" class=\"banner\"><a href=\"#/operator\">No operator runs</a>, so what it last wrote may be outdated.</p>");
        }

        return html.Add($"{Content(view, address.Split('/', 2))}</main>\n");
    }

    private static Html Content(ClusterView view, string[] path) => (Topic.All.FirstOrDefault(topic => topic.Path == path[0]), path) switch
    {
        ({ } overview, [""]) => overview.Page(view),
        ({ } topic, [_]) =>
            Html.From($"<h1>{topic.Title}</h1>{ConcernList.Of(view, view.Report.Concerns.Where(topic.IsConcerned))}{topic.Page(view)}"),
        ({ ObjectPage: { } page } topic, [_, var name]) =>
            Html.From($"<a class=\"back\" href=\"#/{topic.Path}\">{topic.Title}</a>{page(view, name)}"),
        _ => Html.From($"<h1>No such page</h1><p class=\"calm\">Nothing has this address. <a href=\"#/\">Go to the overview.</a></p>"),
    };
}
