using System.Text.Json.Serialization;
using Daytwo.AgentApi.Upgrades;
using Daytwo.Crds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;

namespace Daytwo.Status;

/// <summary>What <c>daytwo status</c> prints for programs. The page and everything else that says how a cluster is uses it, too.</summary>
/// <param name="Good">Whether nothing needs a person.</param>
/// <param name="Hosts">Empty where no agents run.</param>
public sealed record StatusReport(
    bool Good, IReadOnlyList<BackupState> EtcdBackups, IReadOnlyList<HostState> Hosts, IReadOnlyList<PoolState> NodePools)
{
    public IReadOnlyList<UpgradeState> NodeUpgrades { get; init; } = [];

    public IReadOnlyList<RotationState> CertRotations { get; init; } = [];

    public IReadOnlyList<RuleState> AdmissionRules { get; init; } = [];

    /// <summary>Everything that needs a person: the gravest cause first, and behind each cause what follows from it.</summary>
    public IReadOnlyList<Concern> Concerns { get; init; } = [];

    /// <summary>What a person should know, although all is well; null when there is nothing.</summary>
    public IReadOnlyList<Concern>? Notices { get; init; }

    public OperatorState Operator { get; init; } = new(OperatorPresence.Unknown);

    /// <summary>Null when no member that works was heard.</summary>
    public EtcdState? Etcd { get; init; }

    /// <inheritdoc cref="Overview.Versions"/>
    public IReadOnlyDictionary<string, int> Versions { get; init; } = new Dictionary<string, int>();

    public NextCertificate? NextCertificate { get; init; }

    public IReadOnlyList<WorkState> UnderWay { get; init; } = [];

    /// <summary>Why the operator changes nothing at present; null when it does.</summary>
    public string? Hold { get; init; }

    /// <summary>
    /// Nodes with neither a Host nor a NodeClaim; null when there are none. Other tools may add nodes, so they are no concern.
    /// </summary>
    public IReadOnlyList<string>? UnknownNodes { get; init; }

    /// <inheritdoc cref="DescribedHosts.Unchecked"/>
    public string? UncheckedRoles { get; init; }

    /// <summary>Kinds that the user may not read, by their plural, with the API's answer; null when there are none.</summary>
    public IReadOnlyDictionary<string, string>? Missing { get; init; }

    /// <summary>Whether the kind EtcdBackup is installed.</summary>
    [JsonIgnore]
    public bool KnowsBackups { get; init; } = true;

    [JsonIgnore]
    public bool HasGaps { get; init; }

    /// <summary>Whether no backup has the keys without which a lost control plane cannot be rebuilt.</summary>
    [JsonIgnore]
    public bool LacksKeys { get; init; }

    /// <summary>Whether the cluster has machines, and none has an agent.</summary>
    [JsonIgnore]
    public bool LacksAgents { get; init; }

    /// <summary>What is said in place of "All is well" when evidence is missing; else null.</summary>
    [JsonIgnore]
    public string? Reservation => this switch
    {
        _ when HasGaps => "No fault was found, but the cluster has critical gaps",
        { Missing: not null } => "Nothing that you may read needs attention",
        { Operator.State: OperatorPresence.Unknown } => "No fault was found, but it is unknown whether an operator runs",
        { EtcdBackups.Count: > 0 } when EtcdBackups.All(backup => backup is { LastSuccess: null, Snapshots: null or 0 }) =>
            "No fault was found, but there is no backup yet: 'daytwo backup now' takes one",
        { LacksKeys: true } => "No fault was found, but no backup has the cluster's keys",
        { LacksAgents: true } => "No fault was found in the API, but nothing has looked at the machines, or stored their keys",
        _ => null,
    };

    /// <summary>Judges a cluster. A further source of concerns is a file beside this one, and a line in <see cref="Found"/>.</summary>
    public static StatusReport Of(ClusterObjects seen, DateTimeOffset now)
    {
        var health = seen.Assess(now);
        var @operator = OperatorState.Of(health.Operator, seen.Deployments.Items.SingleOrDefault());
        var machines = health.Machines;
        var hasOperator = @operator.State != OperatorPresence.Absent;
        var isUpgrading = seen.NodeUpgrades.Items.Any(upgrade => upgrade.Status.StartedAt is not null && !upgrade.IsComplete());
        var etcd = EtcdState.Of(machines, seen.DescribedEtcd, isChanging: CommandLease.Holder(seen.ControlPlaneLease, now) is not null);
        var rules = Sorted(seen.AdmissionRules, rule => RuleState.Of(rule, now));
        var kit = KitConcerns.Of(seen, now);
        Concern[] gaps = [.. GapNotices.Of(seen)];
        Concern?[] noticed =
        [
            PlacementConcerns.Notice(seen),
            etcd?.Notice, KeyCopyConcerns.Notice(seen), .. PatchNotices.Of(seen, machines, now),
            .. NodeConcerns.WithoutRange(seen), kit.Notice, UnwatchedMachines.Notice(seen), .. gaps,
        ];
        var report = new StatusReport(
            Good: false,
            Sorted(seen.EtcdBackups, backup => BackupState.Of(backup, now, hasOperator)),
            Hosts: [],
            Sorted(seen.NodePools, PoolState.Of))
        {
            NodeUpgrades = Sorted(seen.NodeUpgrades, upgrade => UpgradeState.Of(upgrade, isUpgrading, seen.Hosts.Items, now)),
            CertRotations = Sorted(seen.CertRotations, RotationState.Of),
            AdmissionRules = rules,
            Notices = noticed.OfType<Concern>().ToArray() is [_, ..] notices ? notices : null,
            Operator = @operator,
            Etcd = etcd,
            Versions = Overview.Versions(seen.Hosts.Items),
            NextCertificate = Overview.Certificate(seen.Hosts.Items),
            UnderWay = Overview.UnderWay(seen, machines, @operator, now),
            Hold = RestoreHold.Reported(seen.Hosts.Items),
            UnknownNodes = Unknown(seen) is [_, ..] unknown ? unknown : null,
            UncheckedRoles = seen.UncheckedRoles,
            Missing = seen.Missing is { Count: > 0 } missing ? missing : null,
            HasGaps = gaps.Length > 0,
            LacksKeys = KitConcerns.IsNotMade(seen) || KeyCopyConcerns.AreNeverStored(seen),
            LacksAgents = UnwatchedMachines.Exist(seen),
            KnowsBackups = seen.EtcdBackups.IsInstalled,
        };
        var concerns = Causes.Sort(report.Found(seen, health, kit.Concern, now).OfType<Concern>(), machines);
        if (concerns.Count == 0)
        {
            // That no source objects does not make a cluster well.
            concerns = [.. health.Unproven.Select(ClusterConcerns.Unproven)];
        }

        return report with { Good = concerns.Count == 0, Concerns = concerns, Hosts = HostState.Of(machines, concerns) };
    }

    /// <summary>Each cause with what follows from it.</summary>
    public IReadOnlyList<(Concern Cause, List<Concern> Consequences)> Incidents()
    {
        var incidents = new List<(Concern Cause, List<Concern> Consequences)>();
        foreach (var concern in Concerns)
        {
            if (concern.Cause is null)
            {
                incidents.Add((concern, []));
            }
            else
            {
                incidents[^1].Consequences.Add(concern);
            }
        }

        return incidents;
    }

    private Concern?[] Found(ClusterObjects seen, ClusterHealth health, Concern? kit, DateTimeOffset now) =>
    [
        .. Restored(seen),
        .. UnreadableConcerns.Of(seen),
        .. ClusterConcerns.Of(seen, health, now),
        .. health.Machines.SelectMany(MachineConcerns.Of),
        .. health.Machines.SelectMany(PackageConcerns.Of),
        .. ExpiryConcerns.Of(health.Machines, seen.CertRotations, now),
        .. UnreachedApiServers.Of(health.Machines, now),
        Operator.Concern,
        PlacementConcerns.Of(seen),
        .. UnmanagedObjects.Of(seen),
        .. HeldDeletions.Of(seen, now),
        Etcd?.Concern,
        ScheduleConcerns.Of(seen.EtcdBackups),
        .. EtcdBackups.Select(state => state.Concern),
        kit,
        .. JobConcerns.Of(seen, health.Machines),
        .. LoginConcerns.Of(seen, now).Select(concern => concern with { Reason = ConcernReasons.Expiring }),
        .. KeyCopyConcerns.Of(seen).Select(concern => concern with { Reason = ConcernReasons.KeyCopy }),
        .. UnfinishedRotations.Of(seen.Hosts.Items, seen.CertRotations),
        .. TrialConcerns.Of(seen),
        .. NodeUpgrades.Select(state => state.Concern),
        .. CertRotations.Select(state => state.Concern),
        .. NodePools.Select(state => state.Concern),
        .. AdmissionRules.Select(state => state.Concern),
        DeliveryConcerns.Of(seen.Ledgers),
    ];

    private IEnumerable<Concern> Restored(ClusterObjects seen)
    {
        const string Waits = "reports a restore from a backup, so its agent starts no task";
        var concerns = Hold is { } hold
            ? [new Concern(Concern.Cluster, "restored", hold, "daytwo resume")]
            : seen.NotResumed.Select(host => new Concern(Kinds.Hosts.Type.Kind, host, Waits, "daytwo resume"));
        return concerns.Select(concern => concern with { Reason = ConcernReasons.Restored });
    }

    /// <summary>Kubernetes renews the certificate of a removed machine's kubelet, which can register its Node again.</summary>
    private static string[] Unknown(ClusterObjects seen)
    {
        if (seen.Hosts.Items.Count == 0 || seen.NodeClaims.Missing is not null)
        {
            // Without agents no Node has a Host, and without the claims any Node may be that of one.
            return [];
        }

        var known = seen.Hosts.Items.Select(host => host.Metadata.Name).Concat(seen.NodeClaims.Items.Select(claim => claim.Metadata.Name));
        return [.. seen.Nodes.Items.Select(node => node.Metadata.Name).Except(known).Order(StringComparer.Ordinal)];
    }

    private static List<TState> Sorted<T, TState>(Listed<T> objects, Func<T, TState> state) where T : IObject =>
        [.. objects.Items.OrderBy(item => item.Metadata.Name, StringComparer.Ordinal).Select(state)];
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UseStringEnumConverter = true)]
[JsonSerializable(typeof(StatusReport))]
public sealed partial class StatusJson : JsonSerializerContext;
