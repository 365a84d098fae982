using Daytwo.Crds.Schema;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Crds.Hosts;

/// <summary>The result of a task.</summary>
public sealed record HostTaskStatus
{
    /// <summary>The metadata.generation that this status describes. It is -1 until the task has finished.</summary>
    public long? ObservedGeneration { get; init => field = Generations.Observed(value); }

    /// <summary>Complete: it was done. Failed and Stalled: it was refused, or did not work. They appear when it has finished.</summary>
    [ListType("map", "type"), Length(0, Reported.MaxShortList)]
    public IReadOnlyList<Condition>? Conditions { get; init; }

    /// <summary>Where it is.</summary>
    public HostTaskState? State { get; init; }

    /// <summary>What happened, or why nothing does.</summary>
    [Length(0, Reported.MaxText)]
    public string? Message { get; init => field = Reported.Cut(value, Reported.MaxText); }

    /// <summary>Of Prepare: the new key, sealed for each receiver.</summary>
    [Length(0, Reported.MaxShortList), ItemLength(0, 40_000)]
    public IReadOnlyDictionary<string, string>? Sealed { get; init; }

    /// <summary>Of upgrades: the SHA-256 of the release's file that the machine got, by its address at the publisher.</summary>
    [Length(0, Reported.MaxShortList), ItemLength(0, Reported.MaxName)]
    public IReadOnlyDictionary<string, string>? Digests { get; init; }

    /// <summary>Of Rewrite: its progress.</summary>
    public RewriteProgress? Rewrite { get; init; }

    /// <summary>Of system: what the step has found.</summary>
    public SystemResult? System { get; init; }

    /// <summary>Of findPatch: the release; empty when none is old enough.</summary>
    [Length(0, 30)]
    public string? Release { get; init; }

    /// <summary>Of rehearse: what it has found.</summary>
    public RehearsalResult? Rehearsal { get; init; }

    /// <summary>Of trySettings: what it has found.</summary>
    public SettingsResult? Settings { get; init; }

    /// <summary>When the agent started it.</summary>
    public DateTimeOffset? StartedAt { get; init => field = Reported.Date(value); }

    /// <summary>When it finished.</summary>
    public DateTimeOffset? CompletedAt { get; init => field = Reported.Date(value); }
}

/// <summary>Reasons in the conditions of a task.</summary>
public static class HostTaskReasons
{
    /// <summary>The agent ended during a restore test or a rehearsal, and did not resume it.</summary>
    public const string Interrupted = "Interrupted";
}

/// <summary>Where a task is.</summary>
public enum HostTaskState
{
    /// <summary>Something must change before it can start; the message says what.</summary>
    Waiting,

    /// <summary>The agent works on it.</summary>
    Running,

    /// <summary>It was done.</summary>
    Succeeded,

    /// <summary>It was refused, or did not work.</summary>
    Failed,
}
