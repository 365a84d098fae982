namespace Daytwo.Cloud.Ec2;

/// <summary>Tells the refusals of a launch that callers branch on from those that are errors.</summary>
public static class LaunchRefusals
{
    /// <summary>
    /// The token has started an instance already, with other values: the answer to that request was lost, and what the instance runs first
    /// has changed since.
    /// </summary>
    public const string OtherValues = "IdempotentParameterMismatch";

    /// <returns>Null for an error.</returns>
    public static LaunchResult? Result(CloudException refusal) => refusal.Code switch
    {
        "IdempotentInstanceTerminated" => new LaunchResult.Ended(),
        { } code when ShortageOf(code) is { } shortage => new LaunchResult.Unavailable(code, refusal.Message, shortage),
        _ => null,
    };

    /// <param name="found">The instances of a token.</param>
    /// <returns>Null when none is visible yet.</returns>
    public static LaunchResult? Started(IReadOnlyList<Instance> found) => found switch
    {
        [{ State: InstanceState.ShuttingDown or InstanceState.Terminated }, ..] => new LaunchResult.Ended(),
        [var instance, ..] => new LaunchResult.Launched(instance),
        _ => null,
    };

    private static Shortage? ShortageOf(string code) => code switch
    {
        "InsufficientInstanceCapacity" or "InsufficientCapacity" or "InsufficientHostCapacity" or "UnfulfillableCapacity"
            or "SpotMaxPriceTooLow" or "Unsupported" => Shortage.Offering,
        "InsufficientFreeAddressesInSubnet" => Shortage.Subnet,

        // Families share quotas in groups, and other groups may have room.
        "VcpuLimitExceeded" or "InstanceLimitExceeded" or "MaxSpotInstanceCountExceeded" => Shortage.Type,
        "AuthFailure.ServiceLinkedRoleCreationNotPermitted" => Shortage.Account,
        _ => null,
    };
}
