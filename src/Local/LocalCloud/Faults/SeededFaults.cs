using Daytwo.Cloud;

namespace Daytwo.LocalCloud.Faults;

/// <summary>Faults of all kinds, drawn from a seed: the same seed and the same requests give the same faults.</summary>
internal sealed class SeededFaults(int seed) : IFaults
{
    private static readonly Fault[] Kinds = [Fault.Throttled, Fault.Internal, Fault.RequestLost, Fault.AnswerLost];

    private readonly Random _random = new(seed);

    /// <summary>How many of the requests fail, from 0 to 1.</summary>
    public double Share { get; init; } = 0.1;

    /// <summary>How many of the launches find no capacity, from 0 to 1.</summary>
    public double ShareWithoutCapacity { get; init; } = 0.05;

    /// <summary>The longest time for which requests do not find a new instance.</summary>
    public TimeSpan LongestHidden { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>How many of the spot instances EC2 takes back, from 0 to 1.</summary>
    public double ShareInterrupted { get; init; } = 0.1;

    /// <summary>The latest time after its launch at which EC2 takes back a spot instance.</summary>
    public TimeSpan LatestInterruption { get; init; } = TimeSpan.FromHours(6);

    public Fault? Next(string action) => _random.NextDouble() < Share ? Kinds[_random.Next(Kinds.Length)] : null;

    public Fate FateOf(InstanceLaunch launch) => new()
    {
        FindsNoCapacity = _random.NextDouble() < ShareWithoutCapacity,
        HiddenFor = LongestHidden * _random.NextDouble(),
        InterruptedAfter = launch.Capacity == Capacity.Spot && _random.NextDouble() < ShareInterrupted
            ? LatestInterruption * _random.NextDouble()
            : null,
    };
}
