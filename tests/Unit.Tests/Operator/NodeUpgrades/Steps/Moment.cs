using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Operator.Draining;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Runtime.Rules;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades.Steps;

/// <summary>
/// What an upgrade of generation 2 sees at one decision. Machines are those of a <see cref="RunWorld"/>, with traits: <c>w0:old:down</c>.
/// Spec and status are YAML, in which <c>@-60</c> is a minute ago.
/// </summary>
internal static partial class Moment
{
    /// <summary>The release that all machines run, unless they are old.</summary>
    public const string Release = "version: v1.36.3, ";
    public const string Updates = "system: {updates: All}, ";
    public const string Trial = "version: v1.37.1, trial: 1h, ";
    public const string Plane = "c0 c1 c2 ";

    /// <summary>A window that has opened just now.</summary>
    public const string Noon = "window: {schedule: '0 12 * * *', duration: 1h}, ";
    public const string Night = "window: {schedule: '0 1 * * *', duration: 1h}, ";
    public const string Failed = "failure: {host: w0, generation: 2}, ";

    public static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly JsonSerializerOptions Strict =
        new(CrdsJson.Default.Options) { UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow };

    public static UpgradeSeen See(string machines, string spec, string status = "")
    {
        var all = machines.Split(' ', StringSplitOptions.RemoveEmptyEntries).Except(["undescribed"]).Select(word => word.Split(':'))
            .Select(Machine).ToArray();
        var stored = Read<NodeUpgradeStatus>(status);
        var run = (stored.Run ?? new()) with { Generation = stored.Run?.Generation ?? 2, Machines = [.. all.Select(one => one.Entry)] };
        var upgrade = new NodeUpgrade { Metadata = new() { Name = "next", Generation = 2, CreationTimestamp = Now.AddDays(-2) } };
        upgrade = upgrade with { Spec = Read<NodeUpgradeSpec>(spec), Status = stored with { Run = run } };
        var drains = all.Where(one => one.Model.IsCordoned)
            .ToDictionary(one => one.Model.Name, one => new Drain(one.Model.HasPod ? [one.Model.Pod()] : [], null, []));
        Node[] nodes = [.. all.Select(one => one.Node).OfType<Node>()];
        return new UpgradeSeen(upgrade, [], [.. all.Select(one => one.Host)], nodes, [], drains, [ModelBackup.Fresh(Now)], HasTurn: true)
        {
            Pods = [.. all.Select(one => one.Model.Pod())],
            ClusterUnknown = machines.Contains("undescribed", StringComparison.Ordinal) ? "no description" : null,
        };
    }

    public static UpgradeSeen Doing(this UpgradeSeen seen, string host, string task, string status = "state: Running")
    {
        var added = new HostTask { Spec = Read<HostTaskSpec>(task), Status = Read<HostTaskStatus>(status) };
        return seen with { Tasks = [.. seen.Tasks, added with { Metadata = new() { Name = host, CreationTimestamp = Now } }] };
    }

    public static Decision<NodeUpgradeStatus, MachineEffect> Decide(this UpgradeSeen seen) => UpgradeDecisions.Decide(seen, Now);

    public static string Does(this UpgradeSeen seen) => Tell(seen.Decide().Effect);

    public static int? Seconds(this DateTimeOffset? time) => (int?)(time - Now)?.TotalSeconds;

    public static bool Is(this NodeUpgradeStatus status, string type) =>
        status.Conditions?.Any(condition => condition.Type == type && condition.Status == "True") == true;

    public static string Words<T>(this IEnumerable<T>? all, Func<T, string?> word) => string.Join(' ', (all ?? []).Select(word));

    public static T Read<T>(string fields)
    {
        var yaml = Time().Replace(fields, time => $"'{Now.AddSeconds(int.Parse(time.ValueSpan[1..], CultureInfo.InvariantCulture)):s}Z'");
        return YamlReader.ReadAll($"{{{yaml}}}", "the test").Single().Deserialize(Strict.GetTypeInfo<T>())!;
    }

    private static string Tell(MachineEffect? effect) => effect switch
    {
        UpgradeEffect.Several several => string.Join(", ", several.Effects.Select(Tell)),
        MachineEffect.Order order => order.Host.Metadata.Name + " " + order.Spec switch
        {
            { Upgrade: { } upgrade } => upgrade.Version,
            { Trial: { } trial } => $"{trial.Step} {trial.Program}".Trim(),
            { FindPatch: { } search } => "from " + search.From,
            { Reboot: not null } => "Reboot",
            var other => other.CoreDNS ?? $"{other.System?.Step}",
        },
        MachineEffect.Clear clear => "clear " + clear.Task.Metadata.Name,
        UpgradeEffect.Cordon cordon => "cordon " + cordon.Node.Metadata.Name,
        UpgradeEffect.Uncordon uncordon => "uncordon " + uncordon.Node.Metadata.Name,
        UpgradeEffect.Evict evict => "evict " + evict.Node.Metadata.Name,
        _ => effect?.GetType().Name ?? "",
    };

    private static (ModelMachine Model, Host Host, Node? Node, RunMachine Entry) Machine(string[] words)
    {
        var model = new ModelMachine(words[0]) { Owner = "next", IsDown = Has("down"), Version = Has("sick") ? "breaks-service" : "1" };
        (model.IsCordoned, model.HasPod, model.HasLocalData) = (Has("cordoned") || Has("draining"), !Has("cordoned"), Has("data"));
        (model.NeedsReboot, model.Unfinished, model.IsMarked) = (Has("reboot"), Has("dpkg") ? ["linux"] : null, Has("marked"));
        words.Intersect(["etcd", "haproxy", "kube-scheduler"]).ToList().ForEach(program => model.Programs[program] = "1.36.3");
        if ((Has("old") ? "1.36.2" : words.FirstOrDefault(word => word[0] == '1')) is { } release)
        {
            model.Programs[model.Programs.ContainsKey("kubelet") ? "kubelet" : "kube-apiserver"] = release;
        }

        foreach (var state in Enum.GetValues<HostTrialState>().Where(state => Has($"{state}")))
        {
            string[] programs = [.. model.Programs.Keys];
            var onTrial = state is HostTrialState.Running or HostTrialState.Prepared ? programs : null;
            model.Trial = new() { Id = "7", From = "v1.36.3", To = "v1.37.1", State = state, Programs = onTrial };
            Array.ForEach(programs, program => model.Programs[program] = state == HostTrialState.Undone ? "1.36.3" : "1.37.1");
        }

        var host = model.Host(Now);
        host = host with
        {
            Metadata = host.Metadata with { CreationTimestamp = Has("replaced") ? Now : null },
            Spec = host.Spec with { Paused = Has("paused") },
            Status = Has("unheard") ? new() : host.Status with { RestoreEpoch = Has("restored") ? 1 : 0 },
        };
        var node = model.Programs.ContainsKey("kubelet") ? model.Node() : null;
        node = Has("unready") ? node! with { Status = node.Status! with { Ready = false } } : node;
        node = Has("closed") || Has("rebooting") ? node! with { Spec = new() { Unschedulable = true } } : node;
        node = Has("rebooting") ? node! with { Metadata = node.Metadata with { Annotations = RebootMark.Until(Now.AddHours(1)) } } : node;
        var entry = new RunMachine { Name = model.Name, Uid = host.Metadata.Uid, Checked = !Has("unchecked"), Outdated = Has("outdated") };
        return (model, host, node, entry with { Untested = Has("untested"), TestedAt = Has("tested") ? Now : Now.AddSeconds(-1) });

        bool Has(string trait) => words.Contains(trait);
    }

    [GeneratedRegex(@"@-?\d+")]
    private static partial Regex Time();
}
