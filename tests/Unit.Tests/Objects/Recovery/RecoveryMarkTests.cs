using Daytwo.Objects.Recovery;

namespace Daytwo.Unit.Tests.Objects.Recovery;

public sealed class RecoveryMarkTests
{
    private const int Week = 7 * 24 * 3600;

    private static readonly DateTimeOffset Since = new(2026, 5, 1, 3, 4, 5, TimeSpan.Zero);
    private static readonly DateTimeOffset Begun = new(2026, 6, 1, 14, 0, 0, TimeSpan.FromHours(2));

    [Fact]
    public void Mark_has_both_times_in_utc() => Assert.Equal("2026-05-01T03:04:05Z/2026-06-01T12:00:00Z", RecoveryMark.Of(Since, Begun));

    [Theory]
    [InlineData(0, true)]
    [InlineData(Week, true)]
    [InlineData(Week + 1, false)]
    [InlineData(-Week, true)]
    [InlineData(-Week - 1, false)]
    public void Mark_counts_within_seven_days_of_the_last_run(int seconds, bool counts) =>
        Assert.Equal(counts ? Since : null, RecoveryMark.Since(RecoveryMark.Of(Since, Begun), Begun.AddSeconds(seconds)));

    [Theory]
    [InlineData(null)]
    [InlineData("2026-06-01T12:00:00Z")]
    [InlineData("then/2026-06-01T12:00:00Z")]
    [InlineData("2026-06-01T12:00:00Z/now")]
    public void Mark_that_cannot_be_read_is_none(string? mark) => Assert.Null(RecoveryMark.Since(mark, Begun));
}
