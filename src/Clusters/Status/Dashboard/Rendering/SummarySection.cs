using Daytwo.Display;

namespace Daytwo.Status.Dashboard.Rendering;

/// <summary>Whether all is well, and what needs a person.</summary>
internal static class SummarySection
{
    private const int Most = 50;

    public static Html Of(ClusterView view)
    {
        var report = view.Report;
        var html = Html.From($"<section id=\"summary\"><div class=\"title\"><h1>{view.Input.Cluster}</h1><p role=\"status\">{Verdict(view)}</p></div>");
        html.Add($"{ConcernList.Of(view, report.Concerns)}");
        // What has stopped is among the concerns already.
        foreach (var work in report.UnderWay.Where(work => report.Concerns.All(concern => concern.Subject != work.Name)).Take(Most))
        {
            html.Add($"<p class=\"calm\">{(work.Running ? "Under way" : "Waiting")}: {work.Name}: {work.Detail}</p>");
        }

        foreach (var notice in report.Notices ?? [])
        {
            html.Add($"<p class=\"calm\">{ConcernList.Sentence(view, notice)} {Parts.Command(notice.Command)}</p>");
        }

        return html.Add($"</section>\n");
    }

    private static Html Verdict(ClusterView view) => view.Report.Incidents().Count switch
    {
        _ when view.Input.Failure is not null => Show.Bad("The API does not answer"),
        0 => view.Report.Reservation is { } reservation ? Show.Neutral(reservation) : Show.Good("All is well"),
        1 => Show.Bad("1 thing needs attention"),
        var causes => Show.Bad($"{Human.Count(causes)} things need attention"),
    };
}
