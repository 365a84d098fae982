using Daytwo.Display;

namespace Daytwo.Status.Dashboard.Rendering;

/// <summary>A table that the page's script sorts and filters. Columns without any value are left out.</summary>
internal sealed class Table(string id, params string[] headers)
{
    private readonly List<Line> _lines = [];

    public void Row(bool isBad, params Html?[] cells) => _lines.Add(new Line(isBad, cells));

    /// <returns>Null without rows.</returns>
    public Html? ToHtml()
    {
        if (_lines.Count == 0)
        {
            return null;
        }

        var columns = Enumerable.Range(0, headers.Length).Where(column => _lines.Exists(line => line.Cells[column] is not null)).ToArray();
        var html = Html.From($"<div class=\"table\"><table id=\"t-{id}\"><thead><tr>");
        foreach (var column in columns)
        {
            html.Add($"<th><button type=\"button\">{headers[column]}</button>");
        }

        html.Add($"<tbody>");
        foreach (var line in _lines)
        {
            html.Add($"<tr {Parts.Item(line.IsBad)}>");
            foreach (var column in columns)
            {
                html.Add($"<td>{line.Cells[column]}");
            }
        }

        return html.Add($"</table></div>");
    }

    private sealed record Line(bool IsBad, Html?[] Cells);
}
