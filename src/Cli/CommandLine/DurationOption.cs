using System.CommandLine;
using System.CommandLine.Parsing;
using Daytwo.Crds.Serialization;

namespace Daytwo.Cli.CommandLine;

/// <summary>An option that takes a duration such as <c>90s</c> or <c>7d</c>, and perhaps its older form, which takes a number.</summary>
internal sealed class DurationOption
{
    private readonly Option<TimeSpan?> _duration;
    private readonly Option<int?>? _count;
    private readonly TimeSpan _unit;

    public DurationOption(string name, string description) =>
        _duration = new Option<TimeSpan?>(name) { Description = description, HelpName = "DURATION", CustomParser = Parse };

    /// <param name="counted">The name of the older option, such as <c>--minutes</c>.</param>
    /// <param name="unit">What that one counts.</param>
    public DurationOption(string name, string description, string counted, TimeSpan unit)
        : this(name, description)
    {
        _count = NumberOption.Count(counted, $"The same as {name}, as a number");
        _count.Hidden = true;
        _unit = unit;
    }

    public TimeSpan Shortest { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Timers take at most 49 days.</summary>
    public TimeSpan Longest { get; init; } = TimeSpan.FromDays(30);

    public void AddTo(Command command)
    {
        command.Options.Add(_duration);
        if (_count is null)
        {
            return;
        }

        command.Options.Add(_count);
        command.Validators.Add(result =>
        {
            if (result.GetResult(_duration) is not null && result.GetResult(_count) is not null)
            {
                result.AddError($"{_duration.Name} and {_count.Name} mean the same: give one of them");
            }
        });
    }

    /// <returns>Null when it was not given.</returns>
    public TimeSpan? Read(ParseResult parsed) => parsed.GetValue(_duration) ?? (_count is null ? null : parsed.GetValue(_count) * _unit);

    private TimeSpan? Parse(ArgumentResult argument)
    {
        var text = argument.Tokens[0].Value;
        if (GoDuration.TryParse(text, out var duration) && duration >= Shortest && duration <= Longest)
        {
            return duration;
        }

        argument.AddError(
            $"{_duration.Name}: '{text}' is not a duration from {GoDuration.Format(Shortest)} to {Longest.Days}d; "
            + "the units are s, m (minutes), h and d, as in 1d12h");
        return null;
    }
}
