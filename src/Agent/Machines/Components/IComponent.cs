using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;

namespace Daytwo.Agent.Machines.Components;

/// <summary>One program of the cluster on this machine, whatever runs it.</summary>
/// <remarks>
/// A component knows nothing of health, quorum or clients. Procedures therefore stop and start it through <see cref="IServices"/>, which
/// adds those.
/// </remarks>
internal interface IComponent
{
    /// <summary>As tasks and <c>host.json</c> name it, such as <c>etcd.service</c> or <c>etcd.pod</c>.</summary>
    string Name { get; }

    /// <summary>Such as <c>etcd</c>.</summary>
    string Program { get; }

    /// <summary>Those that it runs with, or would start with; null when it runs no program of a cluster.</summary>
    IReadOnlyDictionary<string, string>? Flags { get; }

    /// <summary>The files that say how it is started.</summary>
    IEnumerable<string> Files { get; }

    /// <summary>What <see cref="Files"/> say now; without words when there are none.</summary>
    UnitCommand NextCommand { get; }

    ComponentCommands Commands { get; }

    /// <summary>The program of the cluster that starts it, such as <c>kubelet</c>; null when it needs none.</summary>
    string? StartedBy { get; }

    /// <returns>Such as <c>1.36.3</c>; empty when it is unknown.</returns>
    Task<string> ReadRelease(CancellationToken ct);

    Task<ServiceState> ReadState(CancellationToken ct);

    /// <summary>How it is started, whether it runs or not.</summary>
    Task<ServiceStart> ReadStart(CancellationToken ct);

    /// <summary>The lines of its log that most likely say why it has ended.</summary>
    Task<string> ReadLog(CancellationToken ct);

    /// <summary>Returns at once.</summary>
    Task Start(CancellationToken ct);

    /// <summary>Returns when it has stopped. It starts again when the machine boots.</summary>
    Task Stop(TimeProvider time, CancellationToken ct);

    /// <summary>Ends its processes at once. It may start again, unless <see cref="Stop"/> follows.</summary>
    Task Kill(CancellationToken ct);

    /// <summary>Starts it, or stops and starts it. Returns when it says that it is ready.</summary>
    /// <exception cref="HostException">It does not start; the message has the end of its log.</exception>
    Task Restart(TimeProvider time, CancellationToken ct);
}
