using Daytwo.Soak.Verdicts;

namespace Daytwo.Soak.Tests;

public sealed class WriteVerdictTests
{
    private static readonly Write Saved = new("secrets/saved", "a", 100, At(1));
    private static readonly Write Unsaved = new("secrets/unsaved", "b", 101, At(2));
    private static readonly Restore ToSaved = new(Revision: 100, Reached: 101, At(10), At(20));

    [Fact]
    public void Writes_that_are_there_pass() => Assert.Empty(WriteVerdict.Of([Saved, Unsaved], [], Found(Saved, Unsaved)));

    [Fact]
    public void Lost_write_fails() => Assert.Equal(
        ["acknowledged writes are lost: 1, first secrets/unsaved (revision 101, sent at 00:00:02)"],
        WriteVerdict.Of([Saved, Unsaved], [], Found(Saved)));

    [Fact]
    public void Write_with_another_value_fails() =>
        Assert.Contains("another value", Assert.Single(WriteVerdict.Of([Saved], [], Found(Saved with { Value = "c" }))));

    [Fact]
    public void Restore_may_lose_what_it_announced() => Assert.Empty(WriteVerdict.Of([Saved, Unsaved], [ToSaved], Found(Saved)));

    [Fact]
    public void Restore_may_lose_what_the_old_data_took_while_it_ran() =>
        Assert.Empty(WriteVerdict.Of([Saved, new("secrets/late", "", 140, At(15))], [ToSaved], Found(Saved)));

    [Fact]
    public void Restore_that_loses_more_than_it_announced_fails() =>
        Assert.Contains("1, first secrets/saved", Assert.Single(WriteVerdict.Of([Saved, Unsaved], [ToSaved], Found())));

    [Theory]
    [InlineData(1_000_000_105, 19)]
    [InlineData(1_000_000_105, 21)]
    [InlineData(105, 21)]
    public void Restore_does_not_excuse_a_write_to_the_restored_data(long revision, int sent) => Assert.Contains(
        "1, first secrets/new",
        Assert.Single(WriteVerdict.Of([Saved, new("secrets/new", "", revision, At(sent))], [ToSaved], Found(Saved))));

    [Fact]
    public void Run_without_writes_fails() => Assert.Contains("shows nothing", Assert.Single(WriteVerdict.Of([], [], Found())));

    private static DateTimeOffset At(int seconds) => DateTimeOffset.UnixEpoch.AddSeconds(seconds);

    private static Dictionary<string, string> Found(params Write[] writes) => writes.ToDictionary(write => write.Key, write => write.Value);
}
