using System.Text;
using Daytwo.Cloud;

namespace Daytwo.LocalCloud.Model;

/// <summary>An instance. Its state follows from the time alone.</summary>
internal sealed class Machine
{
    private static readonly TimeSpan Starting = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Stopping = TimeSpan.FromSeconds(20);

    private DateTimeOffset _ends = DateTimeOffset.MaxValue;
    private string? _reason;

    public required string Id { get; init; }

    public required InstanceLaunch Launch { get; init; }

    public required string Zone { get; init; }

    public required string Address { get; init; }

    public required DateTimeOffset Launched { get; init; }

    /// <summary>From when on requests find it.</summary>
    public required DateTimeOffset Found { get; init; }

    /// <summary>Whether it may pass on packets of others.</summary>
    public bool Forwards { get; set; }

    /// <summary>Whether others may have its share of the limits.</summary>
    public bool IsReleased { get; set; }

    /// <summary>Whether others may have its address.</summary>
    public bool HasLeftAddress { get; set; }

    public int Reboots { get; set; }

    public StringBuilder Console { get; } = new();

    /// <summary>When it runs.</summary>
    public DateTimeOffset Started => Launched + Starting;

    /// <summary>When it is terminated.</summary>
    public DateTimeOffset Terminated => _ends == DateTimeOffset.MaxValue ? _ends : _ends + Stopping;

    public Offering Offering => new(Launch.Type, Zone, Launch.Capacity);

    /// <returns>False when it ends earlier anyway.</returns>
    public bool End(DateTimeOffset at, string reason)
    {
        if (at >= _ends)
        {
            return false;
        }

        (_ends, _reason) = (at, reason);
        return true;
    }

    public InstanceState State(DateTimeOffset now) =>
        now >= Terminated ? InstanceState.Terminated
        : now >= _ends ? InstanceState.ShuttingDown
        : now >= Started ? InstanceState.Running
        : InstanceState.Pending;

    public Instance Describe(DateTimeOffset now)
    {
        var state = State(now);
        var isTerminated = state == InstanceState.Terminated;
        return new Instance
        {
            Id = Id,
            State = state,
            Type = Launch.Type,
            Zone = Zone,
            SubnetId = isTerminated ? null : Launch.SubnetId,
            Capacity = Launch.Capacity,
            PrivateAddress = isTerminated ? null : Address,
            Forwards = Forwards,
            Launched = Launched,
            Reason = now >= _ends ? _reason : null,
            Tags = Launch.Tags,
        };
    }
}
