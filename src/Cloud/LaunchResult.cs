namespace Daytwo.Cloud;

/// <summary>The result of a launch.</summary>
public abstract record LaunchResult
{
    private LaunchResult()
    {
    }

    public sealed record Launched(Instance Instance) : LaunchResult;

    /// <summary>No instance was started, and another offering may work.</summary>
    /// <param name="Code">As EC2 names it, such as <c>InsufficientInstanceCapacity</c>.</param>
    public sealed record Unavailable(string Code, string Message, Shortage Shortage) : LaunchResult;

    /// <summary>The token's instance is terminated. Only a new token starts another one.</summary>
    public sealed record Ended : LaunchResult;
}

/// <summary>What there is too little of.</summary>
public enum Shortage
{
    /// <summary>Instances of this type, in this zone, with this <see cref="Cloud.Capacity"/>.</summary>
    Offering,

    /// <summary>Free addresses in the subnet.</summary>
    Subnet,

    /// <summary>Everything with this <see cref="Cloud.Capacity"/>: the account has no right to it.</summary>
    Account,

    /// <summary>The account's quota for instances of this type, with this <see cref="Cloud.Capacity"/>, in all zones.</summary>
    Type,
}
