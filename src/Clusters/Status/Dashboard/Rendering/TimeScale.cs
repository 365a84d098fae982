namespace Daytwo.Status.Dashboard.Rendering;

/// <summary>Places on a line of 1000 units. The end moves in steps, so that a drawing does not change with every second.</summary>
internal readonly record struct TimeScale(DateTimeOffset From, DateTimeOffset To)
{
    private const int Steps = 250;
    private static readonly TimeSpan Longest = TimeSpan.FromDays(14);
    private static readonly TimeSpan Shortest = TimeSpan.FromMinutes(5);

    /// <summary>The last two weeks, or less when nothing is known of them.</summary>
    public static TimeScale Until(DateTimeOffset now, DateTimeOffset since)
    {
        var span = now - since;
        span = span > Longest ? Longest : span < Shortest ? Shortest : span;
        // The length grows by a quarter at a time, for the same reason.
        var length = Shortest;
        while (length < span)
        {
            length = length * 5 / 4;
        }

        length = length > Longest ? Longest : length;
        var step = length.Ticks / Steps;
        var end = new DateTimeOffset((now.UtcTicks / step * step) + step, TimeSpan.Zero);
        return new TimeScale(end - length, end);
    }

    public double At(DateTimeOffset time) => Math.Clamp((time - From) / (To - From) * 1000, 0, 1000);
}
