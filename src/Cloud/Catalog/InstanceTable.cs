using System.Globalization;

namespace Daytwo.Cloud.Catalog;

/// <summary>
/// Instance types and prices as text: a type per line, <c>m7i.large 2 8192 amd64 0 0.1008</c>, with its processors, MiB, architecture, GPUs
/// and dollars per hour, or <c>-</c> where the price is unknown. The line <c># date: …</c> says of when the prices are.
/// </summary>
internal sealed class InstanceTable
{
    private const string DateLine = "# date: ";
    private const long MiB = 1024 * 1024;

    private InstanceTable()
    {
    }

    public DateOnly Date { get; private set; }

    public Dictionary<string, InstanceType> Types { get; } = new(StringComparer.Ordinal);

    public Dictionary<string, decimal> Prices { get; } = new(StringComparer.Ordinal);

    public static InstanceTable Read(TextReader text)
    {
        var table = new InstanceTable();
        while (text.ReadLine() is { } line)
        {
            if (line.StartsWith(DateLine, StringComparison.Ordinal))
            {
                table.Date = DateOnly.Parse(line.AsSpan(DateLine.Length), CultureInfo.InvariantCulture);
            }
            else if (line.Length > 0 && line[0] != '#')
            {
                table.Add(line);
            }
        }

        return table;
    }

    private void Add(string line)
    {
        Span<Range> columns = stackalloc Range[6];
        line.AsSpan().Split(columns, ' ');
        var name = line[columns[0]];
        Types.Add(
            name,
            new InstanceType(
                name,
                int.Parse(line.AsSpan(columns[1]), CultureInfo.InvariantCulture),
                long.Parse(line.AsSpan(columns[2]), CultureInfo.InvariantCulture) * MiB,
                line.AsSpan(columns[3]) is "arm64" ? "arm64" : "amd64",
                int.Parse(line.AsSpan(columns[4]), CultureInfo.InvariantCulture)));
        if (line.AsSpan(columns[5]) is not "-" and var price)
        {
            Prices.Add(name, decimal.Parse(price, CultureInfo.InvariantCulture));
        }
    }
}
