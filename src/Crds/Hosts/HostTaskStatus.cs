using Daytwo.Crds.Schema;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Crds.Hosts;

/// <summary>The result of a task.</summary>
public sealed record HostTaskStatus
{
    /// <summary>The metadata.generation that this status describes. It is -1 until the task has finished.</summary>
    public long? ObservedGeneration { get; init => field = Generations.Observed(value); }

    /// <summary>Set when the task ends. Complete: succeeded. Failed and Stalled: refused or failed.</summary>
    [ListType("map", "type"), Length(0, Reported.MaxShortList)]
    public IReadOnlyList<Condition>? Conditions { get; init; }

    /// <summary>The task's progress.</summary>
    public HostTaskState? State { get; init; }

    /// <summary>What happened, or why nothing does.</summary>
    [Length(0, Reported.MaxText)]
    public string? Message { get; init => field = Reported.Cut(value, Reported.MaxText); }

    /// <summary>For Prepare: the new key, sealed for each receiver.</summary>
    [Length(0, Reported.MaxShortList), ItemLength(0, 40_000)]
    public IReadOnlyDictionary<string, string>? Sealed { get; init; }

    /// <summary>For upgrades: SHA-256 of the downloaded release file, by publisher's URL.</summary>
    [Length(0, Reported.MaxShortList), ItemLength(0, Reported.MaxName)]
    public IReadOnlyDictionary<string, string>? Digests { get; init; }

    /// <summary>Progress of Rewrite.</summary>
    public RewriteProgress? Rewrite { get; init; }

    /// <summary>Findings of spec.system.</summary>
    public SystemResult? System { get; init; }

    /// <summary>For findPatch: the release; empty when none is old enough.</summary>
    [Length(0, 30)]
    public string? Release { get; init; }

    /// <summary>Findings of spec.rehearse.</summary>
    public RehearsalResult? Rehearsal { get; init; }

    /// <summary>Findings of spec.trySettings.</summary>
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

    /// <summary>The agent refused the task, because the cluster was restored from a backup since it was created.</summary>
    public const string Restored = "Restored";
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
