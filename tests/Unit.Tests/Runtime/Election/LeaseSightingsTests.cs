using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Runtime.Election;
using Daytwo.Unit.Tests.Runtime.Support;

namespace Daytwo.Unit.Tests.Runtime.Election;

public sealed class LeaseSightingsTests
{
    private readonly ManualTime _time = new();
    private readonly LeaseSightings _sightings;

    public LeaseSightingsTests() => _sightings = new LeaseSightings(_time);

    [Theory]
    [InlineData(-3)]
    [InlineData(0)]
    [InlineData(3)]
    public void Renewal_counts_from_when_it_was_seen_however_wrong_the_holders_clock_is(int hours)
    {
        _sightings.See(Lease(hours));
        _time.Advance(TimeSpan.FromSeconds(10));
        var renewed = _sightings.See(Lease(hours, seconds: 10));
        var at = _time.GetUtcNow();
        _time.Advance(TimeSpan.FromSeconds(30));

        Assert.Equal((at, true), renewed);
        Assert.Equal((at, true), _sightings.See(Lease(hours, seconds: 10)));
    }

    [Fact]
    public void Lease_seen_for_the_first_time_counts_from_then_and_was_not_renewed()
    {
        var first = _time.GetUtcNow();
        Assert.Equal((first, false), _sightings.See(Lease(-5)));
        _time.Advance(TimeSpan.FromSeconds(40));
        Assert.Equal((first, false), _sightings.See(Lease(-5)));

        Assert.Equal((_time.GetUtcNow(), false), _sightings.See(Lease(-5, uid: "another")));
    }

    [Fact]
    public void Own_wall_clock_that_is_set_makes_nobody_older()
    {
        _sightings.See(Lease(0));
        _time.Advance(TimeSpan.FromSeconds(10));
        _time.SetWallBy(TimeSpan.FromHours(2));

        Assert.Equal(TimeSpan.FromSeconds(10), _time.GetUtcNow() - _sightings.See(Lease(0)).At);
    }

    private static Lease Lease(int hours, int seconds = 0, string uid = "u") =>
        new()
        {
            Metadata = new ObjectMeta { Name = "l", Uid = uid },
            Spec = new LeaseSpec
            {
                HolderIdentity = "h",
                RenewTime = new DateTimeOffset(2026, 1, 1, 12, 0, 0, TimeSpan.Zero).AddHours(hours).AddSeconds(seconds),
            },
        };
}
