using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Daytwo.Blockers;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Serialization;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Operator.Draining;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades.Blockers;

/// <summary>A cluster at one moment, in few enough words for the row of a theory. Its NodeUpgrade asks for v1.36.3.</summary>
internal static partial class Given
{
    public static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly JsonSerializerOptions Strict = new(CrdsJson.Default.Options)
    {
        TypeInfoResolverChain = { Node.Resource.Json.Options.TypeInfoResolver! },
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    };

    /// <summary>Merges fields of YAML into an object. T is now, and T-5m five minutes ago.</summary>
    public static T With<T>(this T value, string fields)
    {
        var yaml = Moment().Replace(fields, at => $"'{Now + Offset(at.Groups[2].Value) - Offset(at.Groups[1].Value):s}Z'");
        var (type, patch) = (Strict.GetTypeInfo<T>(), YamlReader.ReadAll($"{{{yaml}}}", "a row").Single());
        return Merge(JsonSerializer.SerializeToNode(value, type), patch).Deserialize(type)!;

        static TimeSpan Offset(string text) => GoDuration.TryParse(text, out var by) ? by : TimeSpan.Zero;
        static JsonNode? Merge(JsonNode? old, JsonNode? patch) => old is JsonObject known && patch is JsonObject changes
            ? new JsonObject(known.Concat(changes).DistinctBy(one => one.Key).Select(one => KeyValuePair.Create(
                one.Key, changes.ContainsKey(one.Key) ? Merge(known[one.Key], changes[one.Key]) : one.Value?.DeepClone())))
            : patch?.DeepClone();
    }

    /// <summary>Machines read "c0 etcd=3.6.15 --debug=1; w0=1.34.1". A c runs kube-apiserver, a w kubelet, by default v1.35.4.</summary>
    public static UpgradeSeen Seen(string spec = "", string machines = "c0; w0", string status = "")
    {
        Host[] hosts = [.. machines.Split("; ").Select(Machine)];
        var upgrade = new NodeUpgrade { Metadata = new() { Name = "next", Generation = 1, CreationTimestamp = Now } }
            .With("spec: {version: v1.36.3}").With($"spec: {{{spec}}}, status: {{{status}}}");
        Node[] nodes = [.. hosts.Where(host => host.Status.Role == HostRole.Worker).Select(host => NodeOf(host.Metadata.Name))];
        return new UpgradeSeen(upgrade, [], hosts, nodes, [], new Dictionary<string, Drain>(), [ModelBackup.Fresh(Now)], HasTurn: true);
    }

    public static UpgradeSeen WithHost(this UpgradeSeen seen, string name, string fields) =>
        seen with { Hosts = [.. seen.Hosts.Select(host => host.Metadata.Name == name ? host.With(fields) : host)] };

    public static UpgradeSeen WithNode(this UpgradeSeen seen, string name, string fields) =>
        seen with { Nodes = [.. seen.Nodes.Select(node => node.Metadata.Name == name ? NodeOf(name, fields) : node)] };

    public static UpgradeSeen WithCordon(this UpgradeSeen seen, string node, string upgrade = "next", params PlacedPod[] pods) =>
        (seen with { Drains = new Dictionary<string, Drain> { [node] = new(pods, null, []) } })
            .WithNode(node, $"metadata: {{annotations: {{{Kinds.UpgradeAnnotation}: {upgrade}}}}}, spec: {{unschedulable: true}}");

    public static UpgradeSeen WithTask(this UpgradeSeen seen, string host, HostTaskSpec spec, string status) => seen with
    {
        Tasks = [new HostTask { Spec = spec }.With($"metadata: {{name: {host}, creationTimestamp: T-5m}}, status: {{{status}}}")],
    };

    public static PlacedPod PodOn(string? node, string name, string cpu = "100m") => new PlacedPod { Spec = new() { NodeName = node } }
        .With($"metadata: {{name: {name}, namespace: shop, labels: {{app: {name}}}, ownerReferences: [{{kind: Job, controller: true}}]}}")
        .With($"spec: {{containers: [{{resources: {{requests: {{cpu: '{cpu}'}}}}}}]}}");

    public static UpgradeForecast Forecast(this UpgradeSeen seen, params PlacedPod[] pods) =>
        UpgradeForecast.Of(seen.Upgrade.Spec, seen.Hosts, new ClusterLoad(seen.Nodes, pods, []), Now);

    public static NodeUpgradeStatus Decided(this UpgradeSeen seen) => UpgradeDecisions.Decide(seen, Now).Status;

    public static string Message(this UpgradeSeen seen) => seen.Decided().Conditions!.Single(one => one.Type == "Ready").Message;

    public static string Names(this IEnumerable<UpgradeBlocker>? blockers) => string.Join(' ', blockers?.Select(one => one.Name) ?? []);

    public static string Names(this IEnumerable<Blocker> blockers) => blockers.Select(UpgradeBlockers.ToStatus).Names();

    public static IReadOnlyList<MachineEffect> Effects(this UpgradeSeen seen) =>
        UpgradeDecisions.Decide(seen, Now).Effect is { } effect ? (effect as UpgradeEffect.Several)?.Effects ?? [effect] : [];

    /// <summary>What the upgrade does now. Without an effect: its blockers, "complete" or "wait".</summary>
    public static string Next(this UpgradeSeen seen) => (seen.Effects(), seen.Decided()) switch
    {
        ([_, ..] effects, _) => string.Join(", ", effects.Select(effect => effect switch
        {
            MachineEffect.Order { Spec.Upgrade: not null } order => $"upgrade {order.Host.Metadata.Name}",
            MachineEffect.Order { Spec.TrySettings: not null } order => $"ask {order.Host.Metadata.Name}",
            MachineEffect.Order { Spec.MigrateFor: { } release } => $"migrate {release}",
            UpgradeEffect.Rehearse rehearse => $"rehearse {rehearse.Host.Metadata.Name}",
            UpgradeEffect.Cordon cordon => $"cordon {cordon.Node.Metadata.Name}",
            _ => effect.GetType().Name,
        })),
        (_, { Blockers: { } blockers }) => $"blocked by {blockers.Names()}",
        (_, var status) => status.Phase == UpgradePhase.Complete ? "complete" : "wait",
    };

    private static Node NodeOf(string name, string fields = "") => new Node()
        .With($"metadata: {{name: {name}, labels: {{host: {name}, zone: a}}}}, status: {{allocatable: {{cpu: '4', pods: '110'}}}}")
        .With(fields is "status: null" ? fields : $"status: {{conditions: [{{type: Ready, status: 'True'}}]}}, {fields}");

    private static Host Machine(string text)
    {
        var words = text.Split(' ').Select(word => word.Split('=', 2)).ToArray();
        var (role, main) = text[0] == 'c' ? (HostRole.Controller, "kube-apiserver") : (HostRole.Worker, "kubelet");
        List<HostProgram> programs = [new() { Name = main, Unit = main, Version = words[0].ElementAtOrDefault(1) ?? "1.35.4" }];
        foreach (var word in words[1..])
        {
            if (word[0] is ['-', '-', .. var flag])
            {
                programs[^1] = programs[^1].With($"flags: {{{flag}: '{word[1].Replace('_', ' ')}'}}");
                continue;
            }

            programs.Add(new() { Name = word[0], Unit = word[0], Version = word[1] });
        }

        return new Host { Metadata = new() { Name = words[0][0] }, Status = new() { Role = role, ReportedAt = Now, Programs = programs } };
    }

    [GeneratedRegex(@"\bT(?:-(\w+)|\+(\w+))?\b")]
    private static partial Regex Moment();
}
