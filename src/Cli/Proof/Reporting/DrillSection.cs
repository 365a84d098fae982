using Daytwo.Cli.Proof.Drills;
using Daytwo.Display;

namespace Daytwo.Cli.Proof.Reporting;

/// <summary>The section of the page about drills; pure.</summary>
internal static class DrillSection
{
    public static void Write(Html page, IReadOnlyList<DrillResult> drills)
    {
        if (drills.Count == 0)
        {
            return;
        }

        page.Add(
                $"<h2>When things break</h2><p class=\"dim\">Good and bad creations in turn, as dry runs, whether or not earlier ones were answered. Policy and webhook are tested one at a time. ")
            .Add(
                $"Columns show the results of requests sent within a short time; the line below, the median time of their answers.</p><p class=\"legend\">")
            .Add(
                $"<span class=\"key right\"></span>as the rule says <span class=\"key gap\"></span>gap: got through though the rule forbids it <span class=\"key outage\"></span>outage: did not get through though the rule allows it ")
            .Add($"<span class=\"key unjudged\"></span>not evaluated: rightly did not get through, but for another reason than the rule</p>");
        foreach (var drill in drills)
        {
            page.Add($"<section><h3>{drill.Title}</h3><p class=\"dim\">{drill.How}</p>");
            page.Append(TimelinePlot.Draw(drill));
            Table(page, drill);
            Messages(page, drill);
            page.Add($"</section>");
        }
    }

    private static void Table(Html page, DrillResult drill)
    {
        page.Add(
                $"<table><tr><th>outlet</th><th class=\"n\">requests</th><th class=\"n\">gap</th><th class=\"n\">outage</th><th class=\"n\">not evaluated</th><th class=\"n\">right again</th>")
            .Add(
                $"<th class=\"n\">after mending</th><th class=\"n\">ms before</th><th class=\"n\">during the fault</th><th class=\"n\">longest</th></tr>");
        foreach (var outlet in drill.Outlets)
        {
            page.Add(
                    $"<tr><td>{outlet.Outlet.Words()}</td><td class=\"n\">{outlet.Requests}</td>{Bad(outlet.Gap)}{Bad(outlet.Outage)}{Bad(outlet.Unjudged)}")
                .Add(
                    $"<td class=\"n\">{outlet.RightAgain.Words("not while it lasted")}</td><td class=\"n{(outlet.Recovered ? "" : " bad")}\">{outlet.RightAgainAfterHealing.Words("never")}</td>")
                .Add(
                    $"<td class=\"n\">{Svg.Number(outlet.Before.P50)}</td><td class=\"n\">{Svg.Number(outlet.During.P50)}</td><td class=\"n\">{Svg.Number(outlet.During.Longest)}</td></tr>");
        }

        page.Add($"</table>");
    }

    private static void Messages(Html page, DrillResult drill)
    {
        foreach (var outlet in drill.Outlets.Where(outlet => outlet.Errors.Count > 0))
        {
            page.Add($"<p>What users saw, {outlet.Outlet.Words()}:</p><ul class=\"messages\">");
            foreach (var error in outlet.Errors)
            {
                page.Add(
                    $"<li><code>{error.Text}</code> <span class=\"dim\">{error.Count} times</span></li>");
            }

            page.Add($"</ul>");
        }
    }

    private static Html Bad(int count) => Html.From($"<td class=\"n{(count == 0 ? "" : " bad")}\">{count}</td>");
}
