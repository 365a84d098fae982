using Daytwo.Cloud;
using Daytwo.Crds.Pools;
using Daytwo.LocalCloud;

namespace Daytwo.Unit.Tests.Operator.NodePools;

/// <summary>Faults of EC2 that last for minutes, one after the other, with calm between them.</summary>
/// <param name="calm">The longest time between two.</param>
internal sealed class CloudTrouble(Ec2Model ec2, int seed, TimeSpan calm)
{
    private static readonly TimeSpan Longest = TimeSpan.FromMinutes(10);
    private static readonly Offering Scarce = new("m7i.large", "a", Capacity.Spot);

    private readonly Random _random = new(seed);
    private Kind _present;
    private TimeSpan? _until;

    private enum Kind
    {
        None,
        ZoneFails,
        QuotaReached,
        SpotRoleMissing,
        SoldOut,
        ImageDeregistered,
        ImageOfAnotherArchitecture,
    }

    /// <summary>Whether EC2 would start it now.</summary>
    public bool Has(ClaimedOffering offering) => _present switch
    {
        Kind.None => true,
        Kind.ZoneFails => offering.Zone != "a",
        Kind.QuotaReached or Kind.SpotRoleMissing => offering.Capacity != CapacityType.Spot,
        Kind.SoldOut => (offering.Type, offering.Zone, offering.Capacity) != (Scarce.Type, Scarce.Zone, CapacityType.Spot),
        _ => false,
    };

    public void Advance(TimeSpan passed)
    {
        if (passed < _until)
        {
            return;
        }

        // Half of all simulations begin with a fault.
        var isCalm = _until is null ? _random.Next(2) == 0 : _present != Kind.None;
        _present = isCalm ? Kind.None : (Kind)_random.Next(1, Enum.GetValues<Kind>().Length);
        _until = passed + ((isCalm ? calm : Longest) * _random.NextDouble());
        ec2.FailZone(_present == Kind.ZoneFails ? "a" : null);
        ec2.Limit(Capacity.Spot, _present == Kind.QuotaReached ? 0 : int.MaxValue);
        ec2.Limit(Scarce, _present == Kind.SoldOut ? 0 : int.MaxValue);
        ec2.SetImage("ami-1", _present switch { Kind.ImageDeregistered => null, Kind.ImageOfAnotherArchitecture => "arm64", _ => "amd64" });
        (_present == Kind.SpotRoleMissing ? (Action)ec2.ForbidSpot : ec2.AllowSpot)();
    }
}
