namespace Daytwo.Cli.Output;

/// <summary>A table as kubectl prints them: capital headers, columns three spaces apart, nothing else.</summary>
internal sealed class TextTable(params string[] headers)
{
    private const string Gap = "   ";
    private readonly List<string[]> _rows = [headers];

    /// <summary>A cell stays on its line, so that text from a cluster cannot pass for other output.</summary>
    public void Add(params string[] cells) => _rows.Add([.. cells.Select(VisibleText.Line)]);

    public void Write(TextWriter output)
    {
        var widths = Enumerable.Range(0, headers.Length).Select(column => _rows.Max(row => Ink.Width(row[column]))).ToArray();
        foreach (var row in _rows)
        {
            output.WriteLine(
                string.Join(Gap, row.Select((cell, column) =>
                cell + new string(' ', widths[column] - Ink.Width(cell)))).TrimEnd());
        }
    }
}
