namespace Daytwo.LocalCloud.Faults;

/// <summary>What happens to a launch whose token is new.</summary>
internal readonly record struct Fate
{
    /// <summary>Whether EC2 has no instance of the type just now.</summary>
    public bool FindsNoCapacity { get; init; }

    /// <summary>How long requests do not find the new instance yet.</summary>
    public TimeSpan HiddenFor { get; init; }

    /// <summary>When EC2 announces to take it back, which it does with spot instances; null for never.</summary>
    public TimeSpan? InterruptedAfter { get; init; }
}
