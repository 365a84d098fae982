using System.Globalization;
using Daytwo.Display;

namespace Daytwo.Cli.Output;

/// <summary>
/// Shows how long work goes: one line rewritten in place on a terminal, a line every few seconds elsewhere, so that
/// quick work in a cron job says nothing.
/// It speaks on standard error, so that results can be piped.
/// </summary>
internal sealed class ProgressLine(TextWriter error, bool terminal, TimeProvider time) : IDisposable
{
    private static readonly TimeSpan TerminalPace = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan LogPace = TimeSpan.FromSeconds(5);

    /// <summary>Back to the line's start and clear it, whatever stands there: a terminal also shows ^C.</summary>
    private const string Clear = "\r\e[K";

    private readonly Lock _gate = new();
    private readonly long _opened = time.GetTimestamp();
    private string _step = "";
    private long _began = time.GetTimestamp();
    private long? _shown;

    /// <summary>Reports the bytes of one step.</summary>
    public IProgress<long> Bytes(string what, long? total) => new Step(this, what, total);

    /// <summary>Says how far the work is, at most as often as is good to read. Rate and time left are those of the step.</summary>
    /// <param name="what">The step, such as <c>fetching</c>.</param>
    /// <param name="done">Bytes done in this step.</param>
    /// <param name="total">Bytes of this step in all; null when nobody knows.</param>
    public void Report(string what, long done, long? total) => Report(what, done, total, Human.Bytes);

    /// <inheritdoc cref="Report(string, long, long?)"/>
    /// <param name="amount">Writes an amount; bytes unless said otherwise.</param>
    public void Report(string what, long done, long? total, Func<double, string> amount)
    {
        lock (_gate)
        {
            var changed = what != _step;
            var pace = terminal ? TerminalPace : LogPace;
            if (changed)
            {
                (_step, _began) = (what, time.GetTimestamp());
            }

            if (time.GetElapsedTime(_shown ?? _opened) >= pace || (terminal && (changed || _shown is null)))
            {
                _shown = time.GetTimestamp();
                Show(Text(what, done, total, time.GetElapsedTime(_began), amount));
            }
        }
    }

    /// <summary>Clears the line on a terminal, so that what follows starts clean.</summary>
    public void Dispose()
    {
        lock (_gate)
        {
            if (terminal && _shown is not null)
            {
                VisibleWriter.Unfiltered(error).Write(Clear);
                _shown = null;
            }
        }
    }

    internal static string Text(string what, long done, long? total, TimeSpan elapsed, Func<double, string>? amount = null)
    {
        amount ??= Human.Bytes;
        if (done == 0)
        {
            return what + " …";
        }

        var size = total is { } all && all > 0 && all >= done
            ? $"{100d * done / all,3:0} %  {amount(done)} of {amount(all)}"
            : amount(done);
        if (elapsed < TerminalPace)
        {
            // The first report of a step starts its clock, so a rate would be absurd.
            return string.Create(CultureInfo.InvariantCulture, $"{what}  {size}");
        }

        var rate = done / elapsed.TotalSeconds;
        var left = total is { } end && end > done ? $"  {Human.Duration(TimeSpan.FromSeconds((end - done) / rate))} left" : "";
        return string.Create(CultureInfo.InvariantCulture, $"{what}  {size}  {amount(rate)}/s{left}");
    }

    private void Show(string text)
    {
        if (terminal)
        {
            VisibleWriter.Unfiltered(error).Write(Clear + VisibleText.Of(text));
        }
        else
        {
            error.WriteLine(text);
        }
    }

    private sealed class Step(ProgressLine line, string what, long? total) : IProgress<long>
    {
        public void Report(long value) => line.Report(what, value, total);
    }
}
