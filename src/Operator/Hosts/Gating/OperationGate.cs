using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Operator.Health;
using Daytwo.Operator.Scheduling;

namespace Daytwo.Operator.Hosts.Gating;

/// <summary>An operation that wants to begin, or to take its next step.</summary>
/// <param name="Name">As in <see cref="Operation.Name"/>.</param>
public sealed record GateRequest(OperationKind Kind, string Name)
{
    public bool IsPaused { get; init; }

    public MaintenanceWindow? Window { get; init; }

    /// <summary>The machine of the next step; null when that is not known yet.</summary>
    public Host? Machine { get; init; }

    /// <summary>Whether the step may stop a part of the control plane, so that all machines there must be well.</summary>
    public bool NeedsControlPlane { get; init; }

    /// <summary>Whether the step may be what <see cref="Machine"/> needs to get well, so that only the others must be.</summary>
    public bool MayCure { get; init; }
}

/// <summary>Why an operation waits.</summary>
/// <param name="WakeAt">When to ask again; null when a change of an object will tell.</param>
/// <param name="Awaited">The operation that it waits for; null when it waits for something else.</param>
public sealed record GateHold(string Message, DateTimeOffset? WakeAt = null, Operation? Awaited = null)
{
    /// <summary>Whether an operation that was running stays so. A command only interrupts it, and no other one begins meanwhile.</summary>
    public bool KeepsPlace => Awaited is { IsCommand: true };
}

/// <summary>Decides whether a long operation may take its next step. It stores nothing.</summary>
/// <remarks>
/// Guarantee: no two operations wait for each other. Only one that runs blocks others, and of two that run, one always goes on.
/// </remarks>
/// <param name="UnderWay">As <see cref="Operations"/> reads them.</param>
public sealed record OperationGate(IReadOnlyList<Operation> UnderWay)
{
    /// <summary>No event tells an operation that another one has ended.</summary>
    public static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(10);

    /// <summary>The gate while nothing is under way.</summary>
    public static OperationGate Idle { get; } = new([]);

    public OverlapTable Table { get; init; } = OverlapTable.Default;

    /// <summary>For the operator's operations. Commands ask only for <see cref="Awaited"/>: they are how a cluster is repaired.</summary>
    /// <returns>Null when the step may be taken.</returns>
    public GateHold? Decide(GateRequest request, IReadOnlyList<Host> hosts, DateTimeOffset wall)
    {
        if (RestoreHold.Of(hosts) is { } restored)
        {
            return new GateHold(restored);
        }

        if (request.IsPaused)
        {
            return new GateHold("spec.paused is true");
        }

        // The certificate could expire before the window opens.
        if (request.Kind != OperationKind.UrgentRenewal && WindowState.Of(request.Window, wall) is { IsOpen: false } closed)
        {
            return new GateHold(closed.Problem ?? $"the window opens at {closed.ChangesAt:yyyy-MM-dd'T'HH:mm:ss'Z'}", closed.ChangesAt);
        }

        if (Awaited(request.Kind, request.Name) is { } awaited)
        {
            return new GateHold($"{awaited.Name} is under way", wall + PollInterval, awaited);
        }

        if (request.NeedsControlPlane && Trouble(hosts, request.MayCure ? request.Machine : null, wall) is { } trouble)
        {
            return new GateHold(trouble);
        }

        // Its task would keep the Lease from all others until a person comes.
        if (request.Machine is { Spec.Paused: true } paused)
        {
            return new GateHold($"spec.paused of Host {paused.Metadata.Name} is true");
        }

        return null;
    }

    /// <param name="name">Of the operation that asks, which does not wait for itself.</param>
    /// <returns>The operation to wait for; null when there is none.</returns>
    public Operation? Awaited(OperationKind kind, string name)
    {
        var self = UnderWay.FirstOrDefault(operation => operation.Name == name);
        return UnderWay
            .Where(other => other.IsRunning && other.Name != name && Table.Waits(kind, other.Kind))
            .OrderByDescending(other => other.IsCommand)
            .FirstOrDefault(other => self is not { IsRunning: true } || GoesFirst(other, self));
    }

    /// <summary>Both run when a machine comes back for which one of them had waited, or after a restore.</summary>
    private static bool GoesFirst(Operation other, Operation self) =>
        other.IsCommand || other.Machines.Count > 0 || string.CompareOrdinal(other.Name, self.Name) < 0;

    private static string? Trouble(IReadOnlyList<Host> hosts, Host? except, DateTimeOffset wall) => hosts
        .Where(host => host.Status.Role is HostRole.Controller or HostRole.Etcd && host.Metadata.Name != except?.Metadata.Name)
        .Select(host => host.Health(wall).Trouble)
        .FirstOrDefault(trouble => trouble is not null);
}
