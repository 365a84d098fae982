using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi;
using Daytwo.AgentApi.State;

namespace Daytwo.Agent.Machines.Components;

/// <summary>The components of a machine.</summary>
internal interface IComponents
{
    /// <param name="name">As tasks and <c>host.json</c> name it. One that does not exist is neither enabled nor active.</param>
    IComponent this[string name] { get; }

    /// <summary>The states of several, by name, at the cost of one.</summary>
    Task<IReadOnlyDictionary<string, ServiceState>> Read(IReadOnlyCollection<string> names, CancellationToken ct);

    /// <summary>Why another version of a running program would not start with the same flags; null when it would.</summary>
    Task<string?> ObjectionToFlags(WantedProgram program, CancellationToken ct);
}

/// <summary>One program on this machine, whether systemd or kubelet runs it.</summary>
internal interface IComponent
{
    /// <summary>Such as <c>etcd.service</c> or <c>etcd.pod</c>.</summary>
    string Name { get; }

    /// <summary>The files that say how it is started.</summary>
    IEnumerable<string> Files { get; }

    /// <summary>What <see cref="Files"/> say now; without words when there are none.</summary>
    UnitCommand NextCommand { get; }

    /// <summary>The program of the cluster that starts it, such as <c>kubelet</c>; null when it needs none.</summary>
    string? StartedBy { get; }

    /// <summary>Whether a drop-in can set its environment.</summary>
    bool TakesDropIns { get; }

    /// <summary>The files that one of its processes has open; none when its paths are not those of the machine.</summary>
    IReadOnlyList<string> OpenFiles(int process);

    /// <returns>Such as <c>1.36.3</c>; empty when it is unknown.</returns>
    Task<string> ReadRelease(CancellationToken ct);

    Task<ServiceState> ReadState(CancellationToken ct);

    /// <summary>How it is started, whether it runs or not.</summary>
    Task<ServiceStart> ReadStart(CancellationToken ct);

    /// <summary>The lines of its log that most likely say why it has ended; empty when there is no log.</summary>
    Task<string> ReadLog(CancellationToken ct);

    /// <summary>What keeps it from doing its work, as far as this machine can tell; null when nothing does.</summary>
    Task<ServiceFault?> Diagnose(CancellationToken ct);

    /// <summary>The same when it is known to run, and cheap enough to ask every few seconds.</summary>
    Task<ServiceFault?> DiagnoseRunning(CancellationToken ct);

    /// <summary>Why the cluster cannot do without it for a moment; null when it can. Stopping it does not ask this.</summary>
    Task<string?> ObjectionToStop(CancellationToken ct);

    /// <summary>
    /// The name of the component that must not run while this one restarts, because its clients would wait instead of going elsewhere;
    /// null when there is none.
    /// </summary>
    Task<string?> Dependent(CancellationToken ct);

    /// <summary>Gives its clients to another machine once it stops, until the result is disposed.</summary>
    /// <returns>Null when no other machine can take them, or they need none.</returns>
    Task<IAsyncDisposable?> StandIn(CancellationToken ct);

    /// <summary>Returns without waiting until it is ready.</summary>
    Task Start(CancellationToken ct);

    /// <summary>Returns when it has stopped. It starts again when the machine boots.</summary>
    Task Stop(CancellationToken ct);

    /// <summary>As <see cref="Stop"/>, but at once, whatever it is doing.</summary>
    Task Kill(CancellationToken ct);

    /// <summary>Starts it, or stops and starts it. Returns when it says that it is ready.</summary>
    /// <exception cref="HostException">It does not start; the message has the end of its log.</exception>
    Task Restart(CancellationToken ct);
}
