using Daytwo.Releases;

namespace Daytwo.AgentApi.Trials;

/// <summary>What a control plane machine knows of its last trial. The API may be down, or restored from a backup.</summary>
/// <param name="From">The release that its apiserver had, such as <c>v1.36.3</c>.</param>
/// <param name="Programs">Those that have begun, and are neither undone nor committed.</param>
public sealed record TrialRecord(string Id, string From, string To, TrialState State, TriedProgram[] Programs)
{
    public const string ApiServer = "kube-apiserver";
    public const string Flag = "emulated-version";
    public const string ForwardFlag = "emulation-forward-compatible";

    /// <summary>In the order in which they start, and are upgraded.</summary>
    public static IReadOnlyList<string> ControlPlane { get; } = ComponentPrograms.KubernetesControlPlane;

    /// <summary>Why it is undone; null when a person has asked for that.</summary>
    public string? Fault { get; init; }

    /// <summary>
    /// The steps of an undo, with and without the API. Apiservers go back last, so that nothing is ever newer than one. A broken machine
    /// goes first, because no client misses it.
    /// </summary>
    public static IEnumerable<(T Machine, string Program)> UndoOrder<T>(
        IEnumerable<T> machines, Func<T, string, bool> isOnTrial, Func<T, bool> works) =>
        from program in ControlPlane.Reverse()
        from machine in machines.OrderBy(works)
        where isOnTrial(machine, program)
        select (machine, program);

    public TriedProgram? Find(string program) => Array.Find(Programs, tried => tried.Name == program);

    public TrialRecord With(TriedProgram program) => this with { Programs = [.. Without(program.Name).Programs, program] };

    public TrialRecord Without(string program) => this with { Programs = Array.FindAll(Programs, tried => tried.Name != program) };
}

/// <summary>All machines are prepared before any commits. So one that is still running knows by itself that it can go back.</summary>
public enum TrialState
{
    Running,
    Prepared,
    Committed,
    Undone,
}

/// <summary>A program on trial.</summary>
/// <param name="Place">Its file.</param>
/// <param name="Former">The SHA-256 of the binary that it had before.</param>
/// <param name="Flags">What it starts with besides the flags of its unit; empty when it is leaving the trial.</param>
public sealed record TriedProgram(string Name, string Unit, string Place, string Former, string Flags)
{
    /// <summary>Whether it worked when its undo began.</summary>
    public bool HasWorked { get; init; }
}

/// <summary>A step of a trial on one machine.</summary>
/// <param name="Program">Null to only note the decision.</param>
public sealed record TrialRequest(string Id, string? Program)
{
    /// <summary>To begin: the SHA-256 of the new binary.</summary>
    public string? Digest { get; init; }

    /// <summary>To begin: its release.</summary>
    public string? Release { get; init; }

    /// <inheritdoc cref="TrialRecord.Fault"/>
    public string? Fault { get; init; }
}

/// <param name="Trial">Null when the machine has never had one.</param>
/// <param name="ApiServerWorks">Only asked while it is on trial.</param>
public sealed record TrialAnswer(TrialRecord? Trial, bool ApiServerWorks);
