using Daytwo.Cloud.Placement.Pods;
using Daytwo.Cloud.Placement.Sites;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Cloud.Placement.Packing;

/// <summary>
/// Places pods on machines to buy: on one that has room as it is; else where it costs least, by buying a larger one in the place of one of
/// them, or one more.
/// </summary>
internal sealed class Purchases
{
    /// <summary>Machines at the end of the plan are compared with so many others, to see whether one can take the place of two.</summary>
    private const int MostCompared = 50;

    private readonly Inventory _inventory;
    private readonly SiteTable _sites;
    private readonly Room _room;
    private readonly Market _market;
    private readonly List<Purchase> _purchases = [];

    /// <summary>What pods request that are still to come.</summary>
    private readonly long[] _expected;

    /// <summary>Where other pods allow the one that is being placed. Kept, because a new set for each pod costs more.</summary>
    private readonly SiteSet _allowed;

    /// <param name="expected">The pods that are to be placed.</param>
    public Purchases(Inventory inventory, IEnumerable<PodKind> expected)
    {
        (_inventory, _sites, _room) = (inventory, inventory.Sites, inventory.Room);
        _market = new Market(_sites, inventory.Pools);
        _expected = new long[_room.Resources.Count];
        _allowed = new SiteSet(_sites.Count);
        foreach (var kind in expected)
        {
            Expect(kind, 1);
        }
    }

    /// <summary>All machines that there will be; those to buy with every offering that they may become.</summary>
    public SiteSet Machines()
    {
        var machines = new SiteSet(_sites.Count);
        for (var site = 0; site < _sites.Machines; site++)
        {
            machines.Add(site);
        }

        _purchases.ForEach(purchase => machines.Include(purchase.Suitable));
        return machines;
    }

    /// <summary>Ends the plan.</summary>
    public IReadOnlyList<PlannedMachine> Plan()
    {
        Merge();
        return [.. _purchases.Select(Plan)];
    }

    public bool Place(PlacedPod pod, PodKind kind)
    {
        Expect(kind, -1);
        var allowed = _allowed.Become(kind.Sites);
        foreach (var rule in kind.Rules)
        {
            rule.Restrict(allowed);
        }

        if (_purchases.Find(purchase => HasRoom(purchase, kind, allowed)) is { } roomy)
        {
            Add(roomy, roomy.Offering, pod, kind);
            return true;
        }

        foreach (var (from, to) in _market.Weights)
        {
            var (grown, larger) = Larger(kind, allowed, to);
            var more = OneMore(kind, allowed, from, to);
            if (grown is not null && (more == to || IsWorth(grown, larger, more)))
            {
                Add(grown, larger, pod, kind);
                return true;
            }

            if (more < to)
            {
                var bought = new Purchase(_purchases.Count, _market.Pool(more).Offerings.Copy(), _room.Resources.Count);
                _purchases.Add(bought);
                Add(bought, more, pod, kind);
                return true;
            }
        }

        return false;
    }

    private bool HasRoom(Purchase purchase, PodKind kind, SiteSet allowed) =>
        allowed[purchase.Offering] && _room.Fits(purchase.Offering, kind.Requests, purchase.Requested) && Takes(purchase.Number, kind);

    /// <returns>The machine that takes the pod for the least money if a larger one is bought in its place, and that larger one.</returns>
    private (Purchase? Grown, int Offering) Larger(PodKind kind, SiteSet allowed, int to)
    {
        (Purchase? Grown, int Offering) best = (null, to);
        var least = long.MaxValue;
        foreach (var purchase in _purchases)
        {
            if (!Takes(purchase.Number, kind))
            {
                continue;
            }

            var offering = purchase.Offering;
            do
            {
                offering = SiteSet.NextOfBoth(purchase.Suitable, allowed, offering + 1, to);
            }
            while (offering < to && _market.Price(offering) - _market.Price(purchase.Offering) < least && !Suits(offering, purchase, kind));

            if (offering < to && _market.Price(offering) - _market.Price(purchase.Offering) < least)
            {
                (best, least) = ((purchase, offering), _market.Price(offering) - _market.Price(purchase.Offering));
            }
        }

        return best;
    }

    private bool Suits(int offering, Purchase purchase, PodKind kind) =>
        _room.Fits(offering, kind.Requests, purchase.Requested)
        && _market.Pool(offering).Budget.Allows(_market[offering], _market[purchase.Offering]);

    /// <returns>The cheapest offering for the pod alone; <paramref name="to"/> for none.</returns>
    private int OneMore(PodKind kind, SiteSet allowed, int from, int to)
    {
        if (!Takes(_purchases.Count, kind))
        {
            return to;
        }

        var offering = allowed.Next(from, to);
        while (offering < to && !(_room.Fits(offering, kind.Requests) && _market.Pool(offering).Budget.Allows(_market[offering])))
        {
            offering = allowed.Next(offering + 1, to);
        }

        return offering;
    }

    /// <summary>A larger machine is worth it when one more would cost as much, or when pods that are still to come will fill it.</summary>
    private bool IsWorth(Purchase grown, int larger, int more)
    {
        if (_market.Price(larger) - _market.Price(grown.Offering) <= _market.Price(more))
        {
            return true;
        }

        var free = _room.Free(larger);
        return _expected[Room.Cpu] >= free[Room.Cpu] - grown.Requested[Room.Cpu]
            || _expected[Room.Memory] >= free[Room.Memory] - grown.Requested[Room.Memory];
    }

    /// <summary>Whether ports and rules about other pods let a machine take the pod, whichever offering it is.</summary>
    private bool Takes(int purchase, PodKind kind)
    {
        foreach (var rule in kind.Rules)
        {
            if (!rule.AllowsPurchase(purchase))
            {
                return false;
            }
        }

        return _inventory.Ports.Free(_sites.Count + purchase, kind.Ports);
    }

    private void Add(Purchase purchase, int offering, PlacedPod pod, PodKind kind)
    {
        _market.Pool(offering).Budget.Spend(_market[offering], purchase.Pods.Count == 0 ? [] : [_market[purchase.Offering]]);
        purchase.Add(pod, kind, offering);
        _inventory.Ports.Take(_sites.Count + purchase.Number, kind.Ports);
        foreach (var tally in kind.Counted)
        {
            tally.Add(tally.Domains.Of(offering, purchase.Number));
        }
    }

    /// <summary>Counts pods that any machine can take more of; the others will not fill one.</summary>
    private void Expect(PodKind kind, int pods)
    {
        if (kind.IsSociable)
        {
            for (var i = 0; i < _expected.Length; i++)
            {
                _expected[i] = Math.Max(0, _expected[i] + (pods * kind.Requests[i]));
            }
        }
    }

    /// <summary>
    /// Buys one machine in the place of two where that is not dearer. Pods were placed one by one, so some small machines may have come
    /// together that a larger one beats.
    /// </summary>
    private void Merge()
    {
        var shared = _purchases.Where(purchase => purchase.IsShared).TakeLast(MostCompared).ToList();
        for (var i = shared.Count - 1; i > 0; i--)
        {
            for (var j = 0; j < i; j++)
            {
                if (InPlaceOf(shared[j], shared[i]) is { } offering)
                {
                    _market.Pool(offering).Budget.Spend(_market[offering], _market[shared[j].Offering], _market[shared[i].Offering]);
                    shared[j].Add(shared[i], offering);
                    _purchases.Remove(shared[i]);
                    shared.RemoveAt(i);
                    // The larger one may have room for those that were compared before.
                    i = shared.Count;
                    break;
                }
            }
        }
    }

    /// <returns>The cheapest offering for the pods of both that costs no more than the two, or null.</returns>
    private int? InPlaceOf(Purchase one, Purchase other)
    {
        var both = one.Suitable.Copy().Keep(other.Suitable);
        var most = _market.Price(one.Offering) + _market.Price(other.Offering);
        var offering = both.Next(Math.Max(one.Offering, other.Offering), _sites.Count);
        while (offering < _sites.Count && _market.Price(offering) <= most)
        {
            if (_room.Fits(offering, one.Requested, other.Requested)
                && _market.Pool(offering).Budget.Allows(_market[offering], _market[one.Offering], _market[other.Offering]))
            {
                return offering;
            }

            offering = both.Next(offering + 1, _sites.Count);
        }

        return null;
    }

    private PlannedMachine Plan(Purchase purchase)
    {
        var (fitting, best) = (new SiteSet(_sites.Count), purchase.Offering);
        for (var i = best; i < _sites.Count; i = purchase.Suitable.Next(i + 1, _sites.Count))
        {
            if (_room.Fits(i, purchase.Requested) && _market.Pool(i).Budget.Allows(_market[i], _market[best]))
            {
                fitting.Add(i);
            }
        }

        return new PlannedMachine(_market.Pool(best).Pool, _market.List(fitting), purchase.Pods);
    }
}
