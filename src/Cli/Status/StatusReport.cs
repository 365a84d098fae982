using System.Text.Json.Serialization;
using Daytwo.Crds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;

namespace Daytwo.Cli.Status;

/// <summary>What <c>daytwo status</c> prints for programs. The page and everything else that says how a cluster is uses it, too.</summary>
/// <param name="Good">Whether nothing needs a person.</param>
/// <param name="Hosts">Empty where no agents run.</param>
internal sealed record StatusReport(
    bool Good, IReadOnlyList<BackupState> EtcdBackups, IReadOnlyList<HostState> Hosts, IReadOnlyList<PoolState> NodePools)
{
    public IReadOnlyList<UpgradeState> NodeUpgrades { get; init; } = [];

    public IReadOnlyList<RotationState> CertRotations { get; init; } = [];

    public IReadOnlyList<RuleState> AdmissionRules { get; init; } = [];

    /// <summary>Everything that needs a person, what concerns the whole cluster first.</summary>
    public IReadOnlyList<Concern> Concerns { get; init; } = [];

    /// <summary>What a person should know, although all is well; null when there is nothing.</summary>
    public IReadOnlyList<Concern>? Notices { get; init; }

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

    /// <summary>Judges a cluster. A further source of concerns is a file beside this one, and a line in the list here.</summary>
    public static StatusReport Of(ClusterObjects seen, DateTimeOffset now)
    {
        var backups = Sorted(seen.EtcdBackups, backup => BackupState.Of(backup, now));
        var hosts = Sorted(seen.Hosts, host => HostState.Of(host, now));
        var pools = Sorted(seen.NodePools, PoolState.Of);
        var rotations = Sorted(seen.CertRotations, RotationState.Of);
        var rules = Sorted(seen.AdmissionRules, rule => RuleState.Of(rule, now));
        var isUpgrading = seen.NodeUpgrades.Items.Any(upgrade => upgrade.Status.StartedAt is not null && !UpgradeState.IsComplete(upgrade));
        var upgrades = Sorted(seen.NodeUpgrades, upgrade => UpgradeState.Of(upgrade, isUpgrading, now));
        var hold = RestoreHold.Of(seen.Hosts.Items);
        Concern[] concerns =
        [
            .. hold is null ? [] : new[] { new Concern(Concern.Cluster, "restored", hold, "daytwo resume") },
            .. hold is null ? seen.NotResumed.Select(NotResumed) : [],
            .. seen.EtcdBackups is { Items: [], Refusal: null, IsRead: true } ? [BackupState.NoBackup] : Array.Empty<Concern>(),
            .. backups.Where(state => !state.Good).Select(state => Described(Kinds.EtcdBackups.Type, state.Name, state.Problem)),
            .. LoginConcerns.Of(seen, now),
            .. KeyCopyConcerns.Of(seen),
            .. Found(Kinds.Hosts.Type, hosts.Select(state => (state.Name, state.Problem))),
            .. Found(Kinds.NodeUpgrades.Type, upgrades.Select(state => (state.Name, state.Problem))),
            .. Found(Kinds.CertRotations.Type, rotations.Select(state => (state.Name, state.Problem))),
            .. Found(Kinds.NodePools.Type, pools.Select(state => (state.Name, state.Problem))),
            .. Found(Kinds.AdmissionRules.Type, rules.Select(state => (state.Name, state.Problem))),
        ];
        return new StatusReport(concerns.Length == 0, backups, hosts, pools)
        {
            NodeUpgrades = upgrades,
            CertRotations = rotations,
            AdmissionRules = rules,
            Concerns = concerns,
            Notices = KeyCopyConcerns.Notice(seen) is { } notice ? [notice] : null,
            Hold = hold,
            UnknownNodes = Unknown(seen) is [_, ..] unknown ? unknown : null,
            UncheckedRoles = seen.UncheckedRoles,
            Missing = seen.Missing is { Count: > 0 } missing ? missing : null,
            KnowsBackups = seen.EtcdBackups.IsInstalled,
        };
    }

    private static Concern NotResumed(string host) =>
        new(Kinds.Hosts.Type.Kind, host, "reports a restore from a backup, so its agent starts no task", "daytwo resume");

    /// <summary>Kubernetes renews the certificate of a removed machine's kubelet, which can register its Node again.</summary>
    private static string[] Unknown(ClusterObjects seen)
    {
        if (seen.NodeClaims.Missing is not null)
        {
            // Any Node may be that of a claim.
            return [];
        }

        var known = seen.Hosts.Items.Select(host => host.Metadata.Name).Concat(seen.NodeClaims.Items.Select(claim => claim.Metadata.Name));
        return [.. seen.Nodes.Items.Select(node => node.Metadata.Name).Except(known).Order(StringComparer.Ordinal)];
    }

    private static List<TState> Sorted<T, TState>(Listed<T> objects, Func<T, TState> state) where T : IObject =>
        [.. objects.Items.OrderBy(item => item.Metadata.Name, StringComparer.Ordinal).Select(state)];

    private static IEnumerable<Concern> Found(ResourceType type, IEnumerable<(string Name, string? Problem)> states) =>
        states.Where(state => state.Problem is not null).Select(state => Described(type, state.Name, state.Problem));

    private static Concern Described(ResourceType type, string name, string? problem) =>
        Concern.Described(type.Kind, name, problem ?? "is not ready");
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UseStringEnumConverter = true)]
[JsonSerializable(typeof(StatusReport))]
internal sealed partial class StatusJson : JsonSerializerContext;
