using Daytwo.Crds.Schema;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Crds.Upgrades;

/// <summary>How far an upgrade is.</summary>
public sealed record NodeUpgradeStatus
{
    /// <summary>The metadata.generation that this status describes. It is -1 until the operator has seen the object.</summary>
    public long? ObservedGeneration { get; init => field = Generations.Observed(value); }

    /// <summary>
    /// Ready: nothing blocks the upgrade. Complete: all machines are done; without spec.repeat the object has no further effect.
    /// Reconciling: machines are being upgraded. Stalled: the upgrade has stopped or cannot start, and needs a person.
    /// </summary>
    [ListType("map", "type")]
    public IReadOnlyList<Condition>? Conditions { get; init; }

    /// <summary>What is being upgraded.</summary>
    public UpgradePhase? Phase { get; init; }

    /// <summary>How many machines the upgrade is for.</summary>
    public int? Hosts { get; init; }

    /// <summary>How many machines are done.</summary>
    public int? Upgraded { get; init; }

    /// <summary>The machines that are being upgraded.</summary>
    [ListType("map", "name")]
    public IReadOnlyList<UpgradingHost>? Working { get; init; }

    /// <summary>What did not work. No further machine starts until the spec is changed.</summary>
    public UpgradeFailure? Failure { get; init; }

    /// <summary>Failures being retried after a spec change, each until its machine is done.</summary>
    [ListType("map", "host")]
    public IReadOnlyList<UpgradeFailure>? Retrying { get; init; }

    /// <summary>What blocks the upgrade before it starts. Resolve each, or name it in spec.acknowledge.</summary>
    [ListType("map", "name")]
    public IReadOnlyList<UpgradeBlocker>? Blockers { get; init; }

    /// <summary>Machines that are left out, because a drain would delete local data. See spec.drain.deleteLocalData.</summary>
    [ListType("map", "name")]
    public IReadOnlyList<HeldMachine>? Held { get; init; }

    /// <summary>Why the release waits for a snapshot, while packages and reboots go ahead.</summary>
    public string? Postponed { get; init; }

    /// <summary>When all was done except what is held or postponed. With spec.repeat, the next window begins a new run.</summary>
    public DateTimeOffset? OthersDoneAt { get; init; }

    /// <summary>The machine that is the canary while all of spec.canary.hosts are held.</summary>
    public string? StandIn { get; init; }

    /// <summary>The releases for which the control plane has begun to change; empty before.</summary>
    public string? BegunFor { get; init; }

    /// <summary>Before a minor upgrade: whether each release on the way accepts each machine's settings.</summary>
    [ListType("map", "host")]
    public IReadOnlyList<TriedSettings>? Settings { get; init; }

    /// <summary>With spec.rehearse: the last rehearsal.</summary>
    public UpgradeRehearsal? Rehearsal { get; init; }

    /// <summary>With spec.trial: the last trial.</summary>
    public UpgradeTrial? Trial { get; init; }

    /// <summary>With spec.via: the release being installed now, to which phase, counts and times refer.</summary>
    public string? Target { get; init; }

    /// <summary>With spec.via: the release for which stored objects were last written again.</summary>
    public string? MigratedFor { get; init; }

    /// <summary>The release CoreDNS was upgraded to.</summary>
    public string? CoreDNS { get; init; }

    /// <summary>API availability during the upgrade.</summary>
    public UpgradeProbe? Probe { get; init; }

    /// <summary>
    /// SHA-256 of each release file as the first machine downloaded it, by publisher's URL. Other machines require the same digests.
    /// </summary>
    public IReadOnlyDictionary<string, string>? Digests { get; init; }

    /// <summary>How long each phase took.</summary>
    [ListType("map", "name")]
    public IReadOnlyList<UpgradePart>? Parts { get; init; }

    /// <summary>When the workers of spec.canary were done.</summary>
    public DateTimeOffset? CanaryDoneAt { get; init; }

    /// <summary>When the first machine started.</summary>
    public DateTimeOffset? StartedAt { get; init; }

    /// <summary>When the last machine was done.</summary>
    public DateTimeOffset? CompletedAt { get; init; }

    /// <summary>The packages, reboots and patch release of the current run, or of the last one.</summary>
    public UpgradeRun? Run { get; init; }

    /// <summary>With spec.repeat: when the run before this one was complete.</summary>
    public DateTimeOffset? PreviousCompletedAt { get; init; }
}

/// <summary>What is being upgraded.</summary>
public enum UpgradePhase
{
    /// <summary>kube-apiserver on one control plane machine after the other, then kube-controller-manager and kube-scheduler.</summary>
    ControlPlane,

    /// <summary>kubelet and kube-proxy, on machines whose pods were moved elsewhere.</summary>
    Workers,

    /// <summary>All machines are done.</summary>
    Complete,

    /// <summary>Before all others: machines find their updates, are tested as they are, and try their settings with new releases.</summary>
    Checking,

    /// <summary>After the workers: packages and reboots of control plane machines, then of load balancers.</summary>
    Servers,

    /// <summary>Before the control plane: the new release has not yet passed its rehearsal.</summary>
    Rehearsing,

    /// <summary>Before the workers: the control plane emulates the old release.</summary>
    Trial,

    /// <summary>The emulation ends on one machine after the other.</summary>
    Committing,

    /// <summary>The control plane gets its old binaries back.</summary>
    Undoing,

    /// <summary>The trial was undone. Nothing happens until the spec changes.</summary>
    Undone,
}

/// <summary>A machine that is being upgraded.</summary>
public sealed record UpgradingHost
{
    /// <summary>The Host's name.</summary>
    [Required]
    public string Name { get => field ?? ""; init; }

    /// <summary>When the machine's upgrade started.</summary>
    public DateTimeOffset? StartedAt { get; init; }

    /// <summary>When the last of its binaries was upgraded.</summary>
    public DateTimeOffset? UpdatedAt { get; init; }

    /// <summary>Finished units and steps. A unit appears twice if it still reported the old release and was upgraded again.</summary>
    public IReadOnlyList<string>? Done { get; init; }

    /// <summary>A worker's previous releases, for rollback if its Node does not become Ready.</summary>
    public IReadOnlyDictionary<string, string>? Previous { get; init; }

    /// <summary>The Host's status.bootID at the start.</summary>
    public string? BootID { get; init; }

    /// <summary>What is being done.</summary>
    public string? Message { get; init; }
}

/// <summary>What did not work.</summary>
public sealed record UpgradeFailure
{
    /// <summary>The machine.</summary>
    [Required]
    public string Host { get => field ?? ""; init; }

    /// <summary>What happened.</summary>
    public string? Message { get; init; }

    /// <summary>The spec's generation at the failure.</summary>
    public long? Generation { get; init; }
}

/// <summary>Something that would block an upgrade.</summary>
public sealed record UpgradeBlocker
{
    /// <summary>The name for spec.acknowledge, such as PodDisruptionBudget/default/db.</summary>
    [Required]
    public string Name { get => field ?? ""; init; }

    /// <summary>The problem, and what to do.</summary>
    [Required]
    public string Message { get => field ?? ""; init; }
}

/// <summary>Reads that the operator sends through the load balancer while machines are upgraded.</summary>
public sealed record UpgradeProbe
{
    /// <summary>Requests sent.</summary>
    public long Requests { get; init; }

    /// <summary>Requests with an error or no answer.</summary>
    public long Failed { get; init; }

    /// <summary>The longest time without an answer.</summary>
    public TimeSpan? LongestGap { get; init; }

    /// <summary>Cause of the latest failure.</summary>
    public string? LastFault { get; init; }

    /// <summary>Operator restarts. No requests are counted during a restart, even one caused by an outage.</summary>
    public int? Restarts { get; init; }

    /// <summary>Why requests are not counted; absent when they are.</summary>
    public string? Message { get; init; }
}

/// <summary>A part of an upgrade.</summary>
public sealed record UpgradePart
{
    /// <summary>The phase.</summary>
    [Required]
    public UpgradePhase Name { get; init; }

    /// <summary>When its first machine started.</summary>
    [Required]
    public DateTimeOffset StartedAt { get; init; }

    /// <summary>How long it took; absent until it has finished.</summary>
    public long? Seconds { get; init; }
}
