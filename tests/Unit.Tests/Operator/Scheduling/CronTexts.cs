using System.Globalization;

namespace Daytwo.Unit.Tests.Operator.Scheduling;

/// <summary>Makes schedules in all forms that the API takes.</summary>
internal sealed class CronTexts(Random random)
{
    private static readonly string[] Months = ["jan", "feb", "mar", "apr", "may", "jun", "JUL", "AUG", "SEP", "Oct", "Nov", "Dec"];
    private static readonly string[] Days = ["sun", "mon", "tue", "WED", "THU", "Fri", "Sat"];

    public string Any() => $"{Field(0, 59, [])} {Field(0, 23, [])} {Field(1, 31, [])} {Field(1, 12, Months)} {Field(0, 6, Days)}";

    /// <summary>Mostly one that names an hour in which clocks change, on every day.</summary>
    public string AtNight()
    {
        var hour = OneOf("23", "0", "1", "2", "3");
        var hours = OneOf(hour, $"{hour},{random.Next(24)}", Field(0, 23, []));
        return OneOf(Any(), $"{Field(0, 59, [])} {hours} * * *", $"{random.Next(60)} {hour} * * *");
    }

    private string Field(int min, int max, string[] names) =>
        random.Next(4) == 0 ? "*" : string.Join(',', Enumerable.Range(0, OneOf(1, 1, 1, 2, 3)).Select(_ => Item(min, max, names)));

    private string Item(int min, int max, string[] names)
    {
        var first = random.Next(min, max + 1);
        var (from, to) = (Value(first), Value(random.Next(first, max + 1)));
        var range = OneOf(from, from, from, $"{from}-{to}", $"{from}-{to}", $"{Value(min)}-{Value(max)}", OneOf("*", "?"));
        var step = OneOf(1, max - min + 1, random.Next(1, 100), random.Next(2, max), random.Next(2, max));
        return random.Next(3) == 0 ? $"{range}/{Digits(step)}" : range;

        string Value(int value) => names.Length > 0 && random.Next(3) == 0 ? names[value - min] : Digits(value);
    }

    private string Digits(int value) => value.ToString(OneOf("0", "0", "0", "00"), CultureInfo.InvariantCulture);

    private T OneOf<T>(params T[] choices) => choices[random.Next(choices.Length)];
}
