using Daytwo.Etcd.Maintenance;

namespace Daytwo.Unit.Tests.Etcd.Maintenance;

public sealed class DatabaseSpaceTests
{
    [Theory]
    [InlineData(1000, 500, 8000, true)]
    [InlineData(1000, 600, 8000, false)] // too little of it is free
    [InlineData(100, 10, 8000, false)] // too little is free
    [InlineData(61, 24, 64, true)] // but the quota is near
    [InlineData(61, 40, 64, false)]
    [InlineData(1000, 500, 0, true)]
    [InlineData(0, 0, 0, false)]
    public void Defragmentation_pays_when_much_is_free(int mebibytes, int inUse, int quota, bool pays) =>
        Assert.Equal(pays, Space(mebibytes, inUse, quota).IsWorthDefragmenting);

    [Fact]
    public void Eight_tenths_of_the_quota_or_a_week_of_growth_are_worth_a_warning()
    {
        Assert.True(Space(80, 80, 100).IsNearlyFull);
        Assert.False(Space(79, 79, 100).IsNearlyFull);
        Assert.True(Space(50, 30, 100).IsFullWithinWeek(10L << 20));
        Assert.False(Space(50, 29, 100).IsFullWithinWeek(10L << 20));
        Assert.False(Space(50, 50, 0).IsFullWithinWeek(10L << 20));
        Assert.False(Space(120, 120, 100).IsFullWithinWeek(0));
    }

    private static DatabaseSpace Space(long mebibytes, long inUse, long quota) => new(mebibytes << 20, inUse << 20, quota << 20);
}
