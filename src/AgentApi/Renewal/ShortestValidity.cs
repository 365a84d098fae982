using Daytwo.Crds.Serialization;

namespace Daytwo.AgentApi.Renewal;

/// <summary>
/// How briefly a machine's certificates may be valid. A cluster stops when renewals pause for that long, so nothing in the API lowers it.
/// </summary>
public static class ShortestValidity
{
    /// <summary>On the machine, with a duration such as <c>10m</c>. Daytwo never writes it.</summary>
    public const string File = "/var/lib/daytwo/min-certificate-validity";

    public static readonly TimeSpan Default = TimeSpan.FromDays(1);

    private static readonly TimeSpan Lowest = TimeSpan.FromMinutes(10);

    /// <param name="text">That of <see cref="File"/>; null when there is none.</param>
    /// <returns>Null unless it lowers the limit.</returns>
    public static TimeSpan? Lowered(string? text) => GoDuration.TryParse(text.AsSpan().Trim(), out var value) && value < Default
        ? Of(value)
        : null;

    /// <param name="lowered">What the machine says; null for nothing.</param>
    public static TimeSpan Of(TimeSpan? lowered) => TimeSpan.FromTicks(Math.Clamp((lowered ?? Default).Ticks, Lowest.Ticks, Default.Ticks));

    public static string Refusal(string field, TimeSpan validity, string host, TimeSpan shortest) =>
        $"{field}: {GoDuration.Format(validity)} is too short: {host} takes at least {GoDuration.Format(shortest)}, and m means minutes. "
        + $"Write days, such as 90d. For tests, write a lower limit such as 10m into {File} on each machine";
}
