using Daytwo.AgentApi;

namespace Daytwo.Agent.Machines.Units;

/// <summary>What systemd does for units. Jobs start and stop a program through its component, since that may be a static pod.</summary>
internal interface IServices
{
    /// <summary>How units are, by name. One that does not exist is neither enabled nor active.</summary>
    Task<IReadOnlyDictionary<string, ServiceState>> Read(IReadOnlyCollection<string> names, CancellationToken ct);

    /// <summary>Reads changed unit files.</summary>
    Task ReadUnits(CancellationToken ct);

    /// <summary>Starts units whenever the machine boots.</summary>
    Task Enable(IReadOnlyCollection<string> names, CancellationToken ct);

    /// <summary>Stops a unit, and does not start it when the machine boots. One that does not exist is no error.</summary>
    Task Disable(string name, CancellationToken ct);

    /// <summary>Those of the units that do not start when the machine boots.</summary>
    Task<string[]> LeftOutAtBoot(IReadOnlyCollection<string> names, CancellationToken ct);

    /// <summary>Lets a unit read its configuration again.</summary>
    /// <exception cref="HostException">It refuses the configuration, and goes on with the old one.</exception>
    Task Reload(string name, CancellationToken ct);

    /// <summary>Lets a unit start that has reached its limit of starts.</summary>
    Task ForgetFailures(string name, CancellationToken ct);

    /// <summary>
    /// Starts a program for an hour at most, as a service that is forgotten when it ends. It gets a small part of the machine when others
    /// want theirs, and 2 GiB of memory.
    /// </summary>
    /// <param name="start">The program, its arguments, its user and its groups.</param>
    /// <param name="folder">Its working directory.</param>
    Task RunBeside(string name, ServiceStart start, string folder, CancellationToken ct);

    /// <summary>Starts a program as a service without limits, which outlives this process and is forgotten when it ends.</summary>
    /// <param name="log">Its output is added to this file.</param>
    Task RunDetached(string name, IReadOnlyList<string> words, string log, CancellationToken ct);

    /// <summary>Restarts the machine. Returns while it goes down.</summary>
    Task Reboot(CancellationToken ct);
}

/// <summary>How a service is.</summary>
/// <param name="Enabled">Whether it starts when the machine boots.</param>
internal sealed record ServiceState(bool Enabled, bool Active)
{
    /// <summary>The id of its main process; 0 when it has none, null when nobody says.</summary>
    public int? MainProcess { get; init; }

    /// <summary>Whether it runs as root.</summary>
    public bool IsRoots { get; init; } = true;

    /// <summary>Whether it has ended by itself, and systemd is about to start it again.</summary>
    public bool AwaitsRestart { get; init; }

    /// <summary>How often systemd has done that since somebody last started it.</summary>
    public int Restarts { get; init; }

    /// <summary>Whether it was started, and has not yet said that it is ready.</summary>
    public bool IsStarting { get; init; }

    /// <summary>Whether its processes are being ended.</summary>
    public bool IsStopping { get; init; }

    /// <summary>Whether the unit is in the state failed, from which systemd does not restart it.</summary>
    public bool HasFailed { get; init; }

    /// <summary>Whether systemd refuses to start it.</summary>
    public bool IsMasked { get; init; }

    /// <summary>Whether systemd finds no file for it.</summary>
    public bool IsMissing { get; init; }
}

/// <summary>How a service is started.</summary>
/// <param name="Words">The program and its arguments; none when there is no such service.</param>
/// <param name="User">Empty for root.</param>
internal sealed record ServiceStart(IReadOnlyList<string> Words, string User)
{
    /// <summary>The environment that its unit gives it.</summary>
    public IReadOnlyDictionary<string, string> Variables { get => field ?? new Dictionary<string, string>(); init; }

    /// <summary>Its unit's <c>Group=</c>; empty for that of its user.</summary>
    public string Group { get; init; } = "";

    /// <summary>Its unit's <c>SupplementaryGroups=</c>, separated by spaces.</summary>
    public string SupplementaryGroups { get; init; } = "";

    /// <summary>Whether the unit's files have changed since systemd read them.</summary>
    public bool IsEdited { get; init; }

    /// <summary>Its working directory, its files with variables and its other commands, unless the unit can do without them.</summary>
    public IReadOnlyList<string> NeededPaths { get; init; } = [];

    /// <summary>The files that it runs, and that must succeed: its program, and those before and after.</summary>
    public IReadOnlyList<string> Programs { get; init; } = [];

    public bool RefusesRestarts { get; init; }

    /// <inheritdoc cref="UnitCommand.Image"/>
    public string? Image { get; init; }

    /// <summary>The program, for a job that runs it a second time; null when it is no file of this machine.</summary>
    public string? Binary => Image is null && Words is [var program, ..] ? program : null;

    /// <summary>What else would keep it from starting, each as cause and remedy.</summary>
    public IReadOnlyList<string> Obstacles { get; init; } = [];

    /// <summary>Of a program that runs beside the cluster: systemd's properties in place of the usual limits.</summary>
    public IReadOnlyList<(string Name, string Value)> Limits { get; init; } = [];
}
