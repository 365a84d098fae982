namespace Daytwo.Cloud.Notices;

/// <summary>A notice about an instance.</summary>
/// <param name="Time">When the cloud announced it.</param>
public abstract record SpotNotice(string InstanceId, DateTimeOffset Time)
{
    /// <summary>The cloud takes the instance back two minutes later.</summary>
    public sealed record Interruption(string InstanceId, DateTimeOffset Time) : SpotNotice(InstanceId, Time);

    /// <summary>The instance is more likely than others to be taken back. That may also never happen.</summary>
    public sealed record Rebalance(string InstanceId, DateTimeOffset Time) : SpotNotice(InstanceId, Time);

    public sealed record StateChange(string InstanceId, DateTimeOffset Time, InstanceState State) : SpotNotice(InstanceId, Time);
}
