using Amazon.EC2;
using Model = Amazon.EC2.Model;

namespace Daytwo.Cloud.Ec2;

/// <summary>Instances as EC2 describes them.</summary>
internal static class Instances
{
    public static Instance Read(Model.Instance instance) => new()
    {
        Id = instance.InstanceId,
        State = State(instance.State?.Name?.Value),
        Type = instance.InstanceType,
        Zone = instance.Placement?.AvailabilityZone ?? "",
        SubnetId = NotEmpty(instance.SubnetId),
        Capacity = instance.InstanceLifecycle == InstanceLifecycleType.Spot ? Capacity.Spot : Capacity.OnDemand,
        PrivateAddress = NotEmpty(instance.PrivateIpAddress),
        Forwards = instance.SourceDestCheck == false,
        Launched = instance.LaunchTime is { } time ? new DateTimeOffset(time.ToUniversalTime()) : default,
        Reason = NotEmpty(instance.StateReason?.Message),
        Tags = (instance.Tags ?? []).ToDictionary(t => t.Key, t => t.Value ?? ""),
    };

    /// <param name="name">As EC2 writes it: <c>shutting-down</c>.</param>
    public static InstanceState State(string? name) => name switch
    {
        "running" => InstanceState.Running,
        "stopping" => InstanceState.Stopping,
        "stopped" => InstanceState.Stopped,
        "shutting-down" => InstanceState.ShuttingDown,
        "terminated" => InstanceState.Terminated,
        _ => InstanceState.Pending,
    };

    private static string? NotEmpty(string? text) => string.IsNullOrEmpty(text) ? null : text;
}
