using Daytwo.Cloud.Placement.Reasons;

namespace Daytwo.Cloud.Placement.Packing;

/// <summary>What a pool may still buy, beside the machines that are planned for it.</summary>
internal sealed class Budget(PoolRoom room)
{
    private readonly bool _limited = room != new PoolRoom();
    private int _machines = room.Machines ?? int.MaxValue;
    private double _cpu = room.Cpu ?? double.PositiveInfinity;
    private double _memory = room.Memory ?? double.PositiveInfinity;
    private decimal _price = room.PricePerHour ?? decimal.MaxValue;

    /// <param name="instead">The planned machines that it takes the place of.</param>
    public bool Allows(Offering offering, params ReadOnlySpan<Offering> instead) =>
        !_limited
        || (1 - instead.Length <= _machines
            && More("cpu", offering, instead) <= _cpu
            && More("memory", offering, instead) <= _memory
            && MorePrice(offering, instead) <= _price);

    /// <returns>What keeps the pool from buying one more, or null.</returns>
    public string? Refusal(Offering offering) =>
        _machines <= 0 ? "may have no more machines"
        : More("cpu", offering) > _cpu ? Refusal("cpu", _cpu, More("cpu", offering))
        : More("memory", offering) > _memory ? Refusal("memory", _memory, More("memory", offering))
        : offering.PricePerHour > _price ? $"may cost only {_price:0.####} an hour more, the cheapest that fits costs {offering.PricePerHour:0.####}"
        : null;

    public void Spend(Offering offering, params ReadOnlySpan<Offering> instead)
    {
        if (_limited)
        {
            _machines -= 1 - instead.Length;
            _cpu -= More("cpu", offering, instead);
            _memory -= More("memory", offering, instead);
            _price -= MorePrice(offering, instead);
        }
    }

    private static string Refusal(string resource, double left, double needed) =>
        $"may have only {AmountText.Of(resource, left)} more, the cheapest machine that fits has {AmountText.Number(resource, needed)}";

    private static double More(string resource, Offering offering, params ReadOnlySpan<Offering> instead)
    {
        var more = offering.Total.GetValueOrDefault(resource);
        foreach (var other in instead)
        {
            more -= other.Total.GetValueOrDefault(resource);
        }

        return more;
    }

    private static decimal MorePrice(Offering offering, ReadOnlySpan<Offering> instead)
    {
        var more = offering.PricePerHour;
        foreach (var other in instead)
        {
            more -= other.PricePerHour;
        }

        return more;
    }
}
