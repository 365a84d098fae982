using System.Globalization;
using System.Text.RegularExpressions;

namespace Daytwo.Operator.Scheduling;

/// <summary>One of the five fields of a schedule. It takes exactly what the API takes (<c>tools/CrdGen/ScheduleRules.cs</c>).</summary>
/// <param name="Names">They stand for <paramref name="Min"/> and the values after it.</param>
internal sealed partial record CronField(string Title, int Min, int Max, params string[] Names)
{
    public static IReadOnlyList<CronField> All { get; } =
    [
        new("minute", 0, 59),
        new("hour", 0, 23),
        new("day of month", 1, 31),
        new("month", 1, 12, "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"),
        new("day of week", 0, 6, "sun", "mon", "tue", "wed", "thu", "fri", "sat"),
    ];

    public int Count => Max - Min + 1;

    /// <summary>The values that the text names, in rising order.</summary>
    /// <exception cref="FormatException">It is not allowed in this field.</exception>
    public int[] Values(string text) => [.. text.Split(',').SelectMany(ValuesOfItem).Distinct().Order()];

    private IEnumerable<int> ValuesOfItem(string item)
    {
        var match = Item().Match(item);
        var (from, to, by) = (match.Groups["from"], match.Groups["to"], match.Groups["by"]);
        var first = from.Success ? Number(from.Value) : Min;
        var last = from.Success && !by.Success ? first : Max;
        if (to.Success)
        {
            last = Number(to.Value);
        }

        if (!match.Success || first < Min || last > Max || first > last)
        {
            var names = Names.Length == 0 ? "" : $" or {Names[0]}-{Names[^1]}";
            throw new FormatException(
                $"{Title} field: \"{item}\" is not allowed; use {Min}-{Max}{names}, *, lists (a,b), rising ranges (a-b) or steps (*/n)");
        }

        var step = by.Success ? int.Parse(by.Value, CultureInfo.InvariantCulture) : 1;
        return Enumerable.Range(first, last - first + 1).Where(value => (value - first) % step == 0);
    }

    /// <returns>Less than <see cref="Min"/> for an unknown name.</returns>
    private int Number(string text) => char.IsAsciiDigit(text[0])
        ? int.Parse(text, CultureInfo.InvariantCulture)
        : Min + Array.FindIndex(Names, name => name.Equals(text, StringComparison.OrdinalIgnoreCase));

    [GeneratedRegex(@"\A(?:[*?]|(?<from>[0-9]{1,2}|[A-Za-z]{3})(?:-(?<to>[0-9]{1,2}|[A-Za-z]{3}))?)(?:/(?<by>0?[1-9][0-9]?))?\z")]
    private static partial Regex Item();
}
