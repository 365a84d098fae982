using Daytwo.Cli.Output;
using Daytwo.Cli.Status;

namespace Daytwo.Cli.Dashboard.Rendering;

/// <summary>Whether all is well, and what needs a person.</summary>
internal static class SummarySection
{
    private const int Most = 50, MostConsequences = 12;

    public static Section Of(PageInput input, StatusReport report)
    {
        var incidents = report.Incidents();
        var count = incidents.Count;
        var isGood = report.Good && input.Failure is null;
        var html = new Html().Add($"<section id=\"summary\" data-state=\"{(isGood ? "good" : "bad")}\"><h1>{input.Cluster}</h1>");
        html.Add($"<p class=\"verdict\" role=\"status\">{Verdict(input, report, count)}</p>");
        if (input.Failure is { } failure)
        {
            html.Add($"<p class=\"problem\">What this page shows may be outdated. {failure}</p>");
        }

        if (count > 0)
        {
            html.Add($"<ul class=\"concerns\">");
            foreach (var (cause, consequences) in incidents.Take(Most))
            {
                html.Add($"<li data-i data-bad><b>{cause.Subject}</b>").Problem(cause);
                foreach (var consequence in consequences.Take(MostConsequences))
                {
                    html.Add($"<p class=\"follows\">Follows from it: <b>{consequence.Subject}</b> {consequence.Problem}</p>");
                }

                html.More(consequences.Count - MostConsequences, "daytwo status -o json").Add($"</li>");
            }

            html.Add($"</ul>").More(count - Most, "daytwo status");
        }

        foreach (var work in report.UnderWay.Take(Most))
        {
            html.Add($"<p class=\"calm\">{(work.Running ? "Under way" : "Waiting")}: {work.Name}: {work.Detail}</p>");
        }

        foreach (var notice in report.Notices ?? [])
        {
            html.Add($"<div class=\"notice\">").Problem(notice).Add($"</div>");
        }

        return new Section("summary", html.Add($"</section>\n").ToString());
    }

    private static string Verdict(PageInput input, StatusReport report, int causes) => causes switch
    {
        _ when input.Failure is not null => "The API does not answer",
        0 => report.Reservation ?? "All is well",
        1 => "1 thing needs attention",
        _ => $"{Human.Count(causes)} things need attention",
    };
}
