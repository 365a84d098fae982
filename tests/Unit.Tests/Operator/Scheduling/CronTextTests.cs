using Daytwo.Operator.Scheduling;

namespace Daytwo.Unit.Tests.Operator.Scheduling;

public sealed class CronTextTests
{
    [Theory]
    [InlineData("", "\"\" has 0 fields; give five: minute, hour, day of month, month, day of week")]
    [InlineData("* * * *", "\"* * * *\" has 4 fields; give five: minute, hour, day of month, month, day of week")]
    [InlineData("0 0 * * * *", "\"0 0 * * * *\" has 6 fields; give five: minute, hour, day of month, month, day of week")]
    [InlineData("* 22-2 * * *", "hour field: \"22-2\" is not allowed; use 0-23, *, lists (a,b), rising ranges (a-b) or steps (*/n)")]
    [InlineData("CRON_TZ=UTC 0 * * * *", "TZ and CRON_TZ are not allowed in the schedule; use the timeZone field")]
    [InlineData(
        "@every 1h",
        "\"@every 1h\" is not one of @yearly, @annually, @monthly, @weekly, @daily, @midnight, @hourly; write other intervals as five fields")]
    public void Unusable_text_is_refused_with_field_and_remedy(string text, string expected)
    {
        Assert.False(CronSchedule.TryRead("spec", text, null, out _, out var problem));
        Assert.Equal("spec.schedule: " + expected, problem);
    }

    [Theory]
    [InlineData("60 * * * *", "minute", "60")]
    [InlineData("* 24 * * *", "hour", "24")]
    [InlineData("* * 0 * *", "day of month", "0")]
    [InlineData("* * * 13 *", "month", "13")]
    [InlineData("* * * * 7", "day of week", "7")]
    [InlineData("* * L * *", "day of month", "L")]
    [InlineData("*/0 * * * *", "minute", "*/0")]
    [InlineData("1-2-3 * * * *", "minute", "1-2-3")]
    [InlineData("1/2/3 * * * *", "minute", "1/2/3")]
    [InlineData("* * * jan,sat *", "month", "sat")]
    [InlineData("-1 * * * *", "minute", "-1")]
    [InlineData("1,,2 * * * *", "minute", "")]
    public void Wrong_item_is_named_with_its_field(string text, string field, string item) => Assert.StartsWith(
        $"{field} field: \"{item}\" ", Assert.Throws<FormatException>(() => CronText.Parse(text)).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("0-59/15,7 0,12 1-31/7 JAN-mar,12 sun,3-5")]
    [InlineData("  07   3  *  *  ?  ")]
    [InlineData("@hourly")]
    public void Usable_text_is_read(string text) => Assert.True(CronSchedule.TryRead("spec", text, null, out _, out _));

    [Theory]
    [InlineData("Europe/Berlin", true)]
    [InlineData("America/Argentina/Buenos_Aires", true)]
    [InlineData("Etc/GMT+3", true)]
    [InlineData(null, true)]
    [InlineData("Etc/UTC", true)]
    [InlineData("Europe/Atlantis", false)]
    [InlineData("Local", false)]
    [InlineData("localtime", false)]
    [InlineData("../../etc/passwd", false)]
    public void Time_zones_are_found_by_iana_name(string? name, bool known)
    {
        Assert.Equal(known, TimeZones.TryFind(name, out _, out var error));
        Assert.Equal(!known, error?.Contains($"\"{name}\"", StringComparison.Ordinal) ?? false);
    }

    /// <summary>Distributions leave out former names, and old machines lack the present ones.</summary>
    [Theory]
    [InlineData("US/Pacific", "America/Los_Angeles")]
    [InlineData("US/Pacific-New", "America/Los_Angeles")]
    [InlineData("Asia/Calcutta", "Asia/Kolkata")]
    [InlineData("Europe/Kiev", "Europe/Kyiv")]
    [InlineData("Europe/Kyiv", "Europe/Kiev")]
    [InlineData("EST5EDT", "America/New_York")]
    [InlineData("Zulu", "UTC")]
    public void Zone_is_found_by_the_name_that_the_machine_knows(string name, string known)
    {
        Assert.True(TimeZones.TryFind(name, id => id == known ? Zone(id) : null, out var zone, out var error), error);
        Assert.Equal(known, zone.Id);
    }

    [Theory]
    [InlineData("Europe/Kiev", "no data for the time zone \"Europe/Kiev\", now named Europe/Kyiv;")]
    [InlineData("America/Coyhaique", "no data for the time zone \"America/Coyhaique\";")]
    public void Zone_that_the_machine_lacks_is_named_with_its_present_name(string name, string expected)
    {
        Assert.False(TimeZones.TryFind(name, _ => null, out _, out var error));
        Assert.Contains(expected, error, StringComparison.Ordinal);
    }

    private static TimeZoneInfo Zone(string id) => TimeZoneInfo.CreateCustomTimeZone(id, TimeSpan.FromHours(2), id, id);
}
