using System.Globalization;
using System.Net;
using System.Runtime.CompilerServices;
using System.Text;

namespace Daytwo.Display;

/// <summary>
/// Writes HTML. What an interpolated string says itself is markup; every value in it becomes text, whatever a cluster, EC2 or a webhook put
/// into it.
/// </summary>
public sealed class Html
{
    private readonly StringBuilder _text = new();

    /// <summary>Longer texts are cut: one object must not fill the page.</summary>
    public int LongestText { get; init; } = 1200;

    public bool IsEmpty => _text.Length == 0;

    /// <summary>A string is always text, never markup. An empty one is no value.</summary>
    public static implicit operator Html?(string? text) => string.IsNullOrEmpty(text) ? null : From($"{text}");

    public static Html From(Markup markup) => markup.Written;

    public static string Of(Markup markup) => markup.Written.ToString();

    public Html Add([InterpolatedStringHandlerArgument("")] Markup markup)
    {
        // Its parts were written while the argument was made.
        _ = markup;
        return this;
    }

    public Html Append(Html? part) => Add($"{part}");

    public override string ToString() => _text.ToString();

    /// <summary>The parts of an interpolated string.</summary>
    [InterpolatedStringHandler]
    public readonly ref struct Markup
    {
        public Markup(int literalLength, int formattedCount, Html html)
        {
            // Reserving room for each part would copy the whole page each time.
            _ = (literalLength, formattedCount);
            Written = html;
        }

        public Markup(int literalLength, int formattedCount)
            : this(literalLength, formattedCount, new Html())
        {
        }

        public Html Written { get; }

        public void AppendLiteral(string markup) => Written._text.Append(markup);

        public void AppendFormatted(string? text) =>
            Written._text.Append(WebUtility.HtmlEncode(text?.Length > Written.LongestText ? text[..Written.LongestText] + "…" : text));

        public void AppendFormatted(long number) => Written._text.Append(number);

        public void AppendFormatted(DateTime day, string format) =>
            Written._text.Append(day.ToString(format, CultureInfo.InvariantCulture));

        /// <summary>A measure of a drawing.</summary>
        public void AppendFormatted(double measure, string format = "0.##") =>
            Written._text.Append(measure.ToString(format, CultureInfo.InvariantCulture));

        /// <summary>The page's script shows it in the reader's time zone.</summary>
        public void AppendFormatted(DateTimeOffset time) =>
            Written._text.Append(CultureInfo.InvariantCulture, $"<time datetime=\"{time.UtcDateTime:s}Z\">{time.UtcDateTime:yyyy-MM-dd HH:mm} UTC</time>");

        /// <summary>The page's script shows how far away it is.</summary>
        public void AppendFormatted(Distance distance) =>
            Written._text.Append(
                CultureInfo.InvariantCulture, $"<time data-r datetime=\"{distance.To.UtcDateTime:s}Z\">{distance.To.UtcDateTime:yyyy-MM-dd HH:mm} UTC</time>");

        /// <summary>What was written before.</summary>
        public void AppendFormatted(Html? part) => Written._text.Append(part?._text);
    }
}

/// <summary>A time, shown as how far it is from now, such as "in 3 days".</summary>
public readonly record struct Distance(DateTimeOffset To);
