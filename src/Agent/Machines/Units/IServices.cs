using Daytwo.AgentApi;
using Daytwo.AgentApi.State;

namespace Daytwo.Agent.Machines.Units;

/// <summary>The services of a machine.</summary>
public interface IServices
{
    /// <summary>The fault of a service that does not run.</summary>
    const string Ended = "it exited";

    /// <summary>How services are, by name. One that does not exist is neither enabled nor active.</summary>
    Task<IReadOnlyDictionary<string, ServiceState>> Read(IReadOnlyCollection<string> names, CancellationToken ct);

    /// <summary>How a service is started, whether it runs or not.</summary>
    Task<ServiceStart> ReadStart(string name, CancellationToken ct);

    /// <summary>Reads changed unit files.</summary>
    Task ReadUnits(CancellationToken ct);

    /// <summary>Starts services whenever the machine boots.</summary>
    Task Enable(IReadOnlyCollection<string> names, CancellationToken ct);

    /// <summary>Lets a service read its configuration again.</summary>
    /// <exception cref="HostException">It refuses the configuration, and goes on with the old one.</exception>
    Task Reload(string name, CancellationToken ct);

    /// <summary>Starts a service, or stops and starts it; returns when it reports that it is ready.</summary>
    /// <exception cref="HostException">It does not start; the message has the end of its log.</exception>
    Task Restart(string name, CancellationToken ct);

    /// <summary>Starts a service without waiting until it is ready.</summary>
    Task Launch(string name, CancellationToken ct);

    /// <summary>Stops a service for a moment; returns when it has stopped.</summary>
    Task Halt(string name, CancellationToken ct);

    /// <summary>
    /// Starts a program for an hour at most, as a service that is forgotten when it ends. It gets a small part of the machine when others
    /// want theirs, and 2 GiB of memory.
    /// </summary>
    /// <param name="start">The program, its arguments, its user and its groups.</param>
    /// <param name="folder">Its working directory.</param>
    Task RunBeside(string name, ServiceStart start, string folder, CancellationToken ct);

    /// <summary>Starts a program as a service without limits, which outlives this process and is forgotten when it ends.</summary>
    /// <param name="log">Its output is added to this file.</param>
    internal Task RunDetached(string name, IReadOnlyList<string> words, string log, CancellationToken ct);

    /// <summary>The lines of a service's log that most likely say why it has ended; empty when there is no log.</summary>
    internal Task<string> EndOfLog(string name, CancellationToken ct);

    /// <summary>Lets a service start that has reached its limit of starts.</summary>
    internal Task ForgetFailures(string name, CancellationToken ct);

    /// <summary>Those of the services that do not start when the machine boots.</summary>
    internal Task<string[]> LeftOutAtBoot(IReadOnlyCollection<string> names, CancellationToken ct);

    /// <summary>Kills a service at once, whatever it is doing; returns when it has stopped.</summary>
    Task Kill(string name, CancellationToken ct);

    /// <summary>
    /// The service that must not run while another one restarts, because its clients would wait instead of going elsewhere; null when there
    /// is none.
    /// </summary>
    Task<string?> DependentOf(string name, CancellationToken ct);

    /// <summary>Gives the clients of a service that is about to stop to another machine, until the result is disposed.</summary>
    /// <returns>Null when no other machine can take them, or they need none.</returns>
    Task<IAsyncDisposable?> StandInFor(string name, CancellationToken ct);

    /// <summary>Why the cluster cannot do without a service for a moment; null when it can.</summary>
    Task<string?> ObjectionToStop(string name, CancellationToken ct);

    /// <summary>Why another version of a running program would not start with the same flags; null when it would.</summary>
    Task<string?> ObjectionToFlags(WantedProgram program, CancellationToken ct);

    /// <summary>What keeps a service from doing its work, as far as this machine can tell; null when nothing does.</summary>
    internal Task<ServiceFault?> Diagnose(string name, CancellationToken ct);

    /// <summary>The same for a service that is known to run, and cheap enough to ask every few seconds.</summary>
    internal Task<ServiceFault?> DiagnoseRunning(string name, CancellationToken ct);

    /// <summary>Restarts the machine. Returns while it goes down.</summary>
    Task Reboot(CancellationToken ct);

    /// <summary>Stops a service, and does not start it when the machine boots. One that does not exist is no error.</summary>
    Task Stop(string name, CancellationToken ct);
}

/// <summary>How a service is.</summary>
/// <param name="Enabled">Whether it starts when the machine boots.</param>
public sealed record ServiceState(bool Enabled, bool Active)
{
    /// <summary>The id of its main process; 0 when it has none, null when nobody says.</summary>
    public int? MainProcess { get; init; }

    /// <summary>Whether it runs as root.</summary>
    public bool IsRoots { get; init; } = true;

    /// <summary>Whether it has ended by itself, and systemd is about to start it again.</summary>
    internal bool AwaitsRestart { get; init; }

    /// <summary>How often systemd has done that since somebody last started it.</summary>
    internal int Restarts { get; init; }

    /// <summary>Whether it was started, and has not yet said that it is ready.</summary>
    internal bool IsStarting { get; init; }

    /// <summary>Whether its processes are being ended.</summary>
    internal bool IsStopping { get; init; }

    /// <summary>Whether the unit is in the state failed, from which systemd does not restart it.</summary>
    internal bool HasFailed { get; init; }

    /// <summary>Whether systemd refuses to start it.</summary>
    internal bool IsMasked { get; init; }
}

/// <summary>How a service is started.</summary>
/// <param name="Words">The program and its arguments; none when there is no such service.</param>
/// <param name="User">Empty for root.</param>
public sealed record ServiceStart(IReadOnlyList<string> Words, string User)
{
    /// <summary>The environment that its unit gives it.</summary>
    public IReadOnlyDictionary<string, string> Variables { get => field ?? new Dictionary<string, string>(); init; }

    /// <summary>Its unit's <c>Group=</c>; empty for that of its user.</summary>
    internal string Group { get; init; } = "";

    /// <summary>Its unit's <c>SupplementaryGroups=</c>, separated by spaces.</summary>
    internal string SupplementaryGroups { get; init; } = "";

    /// <summary>Whether the unit's files have changed since systemd read them.</summary>
    internal bool IsEdited { get; init; }

    /// <summary>Its working directory, its files with variables and its other commands, unless the unit can do without them.</summary>
    internal IReadOnlyList<string> NeededPaths { get; init; } = [];

    /// <summary>The files that it runs, and that must succeed: its program, and those before and after.</summary>
    internal IReadOnlyList<string> Programs { get; init; } = [];

    internal bool RefusesRestarts { get; init; }

    /// <inheritdoc cref="UnitCommand.Image"/>
    internal string? Image { get; init; }

    /// <summary>What else would keep it from starting, each as cause and remedy.</summary>
    internal IReadOnlyList<string> Obstacles { get; init; } = [];

    /// <summary>Of a program that runs beside the cluster: systemd's properties in place of the usual limits.</summary>
    internal IReadOnlyList<(string Name, string Value)> Limits { get; init; } = [];
}
