using Daytwo.Cli.Output;
using Daytwo.Cli.Status;

namespace Daytwo.Cli.Dashboard.Rendering;

/// <summary>Whether all is well, and what needs a person.</summary>
internal static class SummarySection
{
    private const int Most = 50;

    public static Section Of(PageInput input, StatusReport report)
    {
        var count = report.Concerns.Count;
        var isGood = report.Good && input.Failure is null;
        var verdict = input.Failure is not null ? "The API does not answer"
            : count == 0 && report.Missing is not null ? "Nothing that you may read needs attention"
            : count == 0 ? "All is well"
            : count == 1 ? "1 thing needs attention"
            : $"{Human.Count(count)} things need attention";
        var html = new Html().Add($"<section id=\"summary\" data-state=\"{(isGood ? "good" : "bad")}\"><h1>{input.Cluster}</h1>");
        html.Add($"<p class=\"verdict\" role=\"status\">{verdict}</p>");
        if (input.Failure is { } failure)
        {
            html.Add($"<p class=\"problem\">What this page shows may be outdated. {failure}</p>");
        }

        if (count > 0)
        {
            html.Add($"<ul class=\"concerns\">");
            foreach (var concern in report.Concerns.Take(Most))
            {
                html.Add($"<li data-i data-bad><b>{(concern.Kind == Concern.Cluster ? "Cluster" : $"{concern.Kind} {concern.Name}")}</b>")
                    .Problem(concern)
                    .Add($"</li>");
            }

            html.Add($"</ul>").More(count - Most, "daytwo status");
        }

        foreach (var notice in report.Notices ?? [])
        {
            html.Add($"<div class=\"notice\">").Problem(notice).Add($"</div>");
        }

        return new Section("summary", html.Add($"</section>\n").ToString());
    }
}
