using System.Globalization;
using Daytwo.Display;

namespace Daytwo.Unit.Tests.Cli.Output;

public sealed class LocalTimeTests
{
    private static readonly TimeZoneInfo Berlin = TimeZoneInfo.CreateCustomTimeZone("Berlin", TimeSpan.FromHours(1), "Berlin", "Berlin");

    [Theory]
    [InlineData("14:05", "2026-01-02T13:05:00Z")]
    [InlineData("23:30", "2026-01-01T22:30:00Z")]
    [InlineData("2025-12-31 9:00", "2025-12-31T08:00:00Z")]
    [InlineData("2025-12-31", "2025-12-30T23:00:00Z")]
    [InlineData("2025-12-31T09:00:00Z", "2025-12-31T09:00:00Z")]
    [InlineData("2025-12-31 09:00 +03:00", "2025-12-31T06:00:00Z")]
    [InlineData("2025-12-31 09:00:29 UTC", "2025-12-31T09:00:29Z")]
    [InlineData("2025-12-31 09:00:29Z", "2025-12-31T09:00:29Z")]
    [InlineData("2025-12-31T09:00:29.25-02:00", "2025-12-31T11:00:29.25Z")]
    [InlineData("2026-01-02T18:35:00+0530", "2026-01-02T13:05:00Z")]
    [InlineData("2026-01-02 08:05:00 -0500 EST", "2026-01-02T13:05:00Z")]
    [InlineData("2026-01-02 14:05:00 +01:00 (13:05:00 UTC)", "2026-01-02T13:05:00Z")]
    [InlineData("2026-01-03 00:05:00 +01:00 (2026-01-02 23:05:00 UTC)", "2026-01-02T23:05:00Z")]
    [InlineData("14:05 UTC", "2026-01-02T14:05:00Z")]
    [InlineData("1234", null)]
    [InlineData("25:00", null)]
    [InlineData("yesterday", null)]
    public void Time_without_a_zone_is_local_and_past(string text, string? expected) => Assert.Equal(
        expected is null ? null : DateTimeOffset.Parse(expected, CultureInfo.InvariantCulture), LocalTime.Parse(text, InBerlin()));

    [Fact]
    public void Four_digits_behind_a_date_are_no_offset() => Assert.Null(LocalTime.Parse("2026-12-23-0930", TimeProvider.System));

    [Theory]
    [InlineData("2026-01-02T13:05:00Z", "2026-01-02 14:05:00 +01:00 (13:05:00 UTC)")]
    [InlineData("2026-01-02T23:05:00Z", "2026-01-03 00:05:00 +01:00 (2026-01-02 23:05:00 UTC)")]
    public void Time_is_shown_in_both_zones(string time, string expected) =>
        Assert.Equal(expected, LocalTime.Of(DateTimeOffset.Parse(time, CultureInfo.InvariantCulture), Berlin));

    [Fact]
    public void Time_is_shown_once_where_utc_is_local() =>
        Assert.Equal("2026-01-02 13:05:00 UTC", LocalTime.Of(new DateTimeOffset(2026, 1, 2, 13, 5, 0, TimeSpan.Zero), TimeZoneInfo.Utc));

    [Fact]
    public void Time_zone_that_cannot_be_found_is_said()
    {
        Assert.Contains(
            "'Europe/Atlantis'", Assert.Throws<FormatException>(() => LocalTime.Parse("14:05 Europe/Atlantis", InBerlin())).Message);
        Assert.Contains(
            "of the variable TZ", Assert.Throws<FormatException>(() => LocalTime.Local(TimeZoneInfo.Utc, "Europe/Atlantis")).Message);
        Assert.Same(TimeZoneInfo.Utc, LocalTime.Local(TimeZoneInfo.Utc, "UTC"));
    }

    private static FakeTimeProvider InBerlin()
    {
        var time = new FakeTimeProvider(new DateTimeOffset(2026, 1, 2, 15, 0, 0, TimeSpan.Zero));
        time.SetLocalTimeZone(Berlin);
        return time;
    }
}
