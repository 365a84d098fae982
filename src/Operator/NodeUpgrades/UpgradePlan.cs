using Daytwo.AgentApi.Facts;
using Daytwo.Blockers;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Releases;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>A program of a machine that runs another release.</summary>
/// <param name="Running">The release that it runs.</param>
/// <param name="Target">The release that it should run.</param>
public sealed record Outdated(Host Host, string Program, string Unit, Version Running, Version Target)
{
    public const string Plugins = "cni-plugins";

    /// <summary>What a task upgrades; null when it does something else.</summary>
    public static string? UnitOf(HostTaskSpec task) => task.Plugins is null ? task.Upgrade?.Unit : Plugins;

    public HostTaskSpec Order => Program == Plugins
        ? new HostTaskSpec { Plugins = new PluginOrder { Version = $"v{Target}" } }
        : new HostTaskSpec { Upgrade = new UpgradeOrder { Unit = Unit, Version = $"v{Target}" } };
}

/// <summary>
/// What is left of an upgrade, as the machines report it. The order follows Kubernetes' rules for versions that work together: no part is
/// ever newer than an apiserver. etcd and containerd, which work with several releases, come before the programs that need them.
/// </summary>
public sealed class UpgradePlan
{
    private const int OldestKubelet = 3;

    /// <summary>The first etcd from which one can go on to a minor version, as its upgrade guides say.</summary>
    private static readonly Dictionary<Version, Version> ReadyForEtcd = new()
    {
        [new Version(3, 6)] = new Version(3, 5, 32),
        [new Version(3, 7)] = new Version(3, 6, 11),
    };

    private static readonly string[][] ControlPlanePrograms =
        [["etcd"], ["kube-apiserver"], [.. ComponentPrograms.Managers]];

    private static readonly string[] WorkerPrograms = ["containerd", Outdated.Plugins, .. ComponentPrograms.KubernetesWorker];

    /// <summary>Of programs with releases of their own; null for those that stay as they are.</summary>
    private readonly Dictionary<string, Version?> _others;

    private readonly IReadOnlyList<Host> _all;

    /// <summary>Null unless the spec asks for the newest patch release.</summary>
    private readonly Version? _minor;

    private UpgradePlan(NodeUpgradeSpec spec, IReadOnlyList<Host> hosts, UpgradeRun? run)
    {
        (_all, _minor) = (hosts, RunScope.Minor(spec));
        Target = RunScope.FixedRelease(spec);
        if (_minor is not null && RunScope.Parse(run?.Version) is { Build: >= 0 } patch && Minor(patch) == Minor(_minor))
        {
            Target = patch;
        }

        var covered = (run?.Machines ?? []).ToDictionary(machine => machine.Name, StringComparer.Ordinal);
        _others = new Dictionary<string, Version?>
        {
            ["etcd"] = RunScope.Parse(spec.Etcd),
            ["containerd"] = RunScope.Parse(spec.Containerd),
            [Outdated.Plugins] = RunScope.Parse(spec.CniPlugins),
        };
        var chosen = hosts.Where(host => spec.Hosts?.Contains(host.Metadata.Name) != false).ToArray();
        Stopped = chosen.Select(StoppedProgram).FirstOrDefault(stopped => stopped is not null);
        Hosts =
        [
            .. chosen.Where(host => Versions(host, [.. ControlPlanePrograms.SelectMany(programs => programs), .. WorkerPrograms]).Any())
                .UnionBy(hosts.Where(host => covered.ContainsKey(host.Metadata.Name)), host => host.Metadata.Name)
                .OrderBy(host => host.Metadata.Name, StringComparer.Ordinal),
        ];
        ControlPlane = [.. ControlPlanePrograms.SelectMany(stage => Hosts.SelectMany(host => Of(host, stage)))];
        WorkerParts = [.. Hosts.SelectMany(host => Of(host, WorkerPrograms))];
        Workers = WorkerParts.DistinctBy(part => part.Host).ToDictionary(part => part.Host.Metadata.Name, StringComparer.Ordinal);
        Visits = [.. Hosts.Where(host => Workers.ContainsKey(host.Metadata.Name) || IsDue(host))];
        var unknown = RunScope.IsTested(spec) ? covered.Values.Where(machine => !machine.Checked).Select(machine => machine.Name) : [];
        var unfinished = Visits.Concat(ControlPlane.Select(part => part.Host)).Select(host => host.Metadata.Name).Union(unknown);
        Upgraded = Hosts.ExceptBy(unfinished, host => host.Metadata.Name).Count();
        Refusal = Refuse(spec);

        bool IsDue(Host host) => covered.TryGetValue(host.Metadata.Name, out var machine) && MachineVisit.IsDue(machine, host, spec);
    }

    /// <summary>The machines of the upgrade, by name.</summary>
    public IReadOnlyList<Host> Hosts { get; }

    /// <summary>Parts of the control plane, in the order in which they are upgraded.</summary>
    public IReadOnlyList<Outdated> ControlPlane { get; }

    /// <summary>Everything that workers upgrade.</summary>
    public IReadOnlyList<Outdated> WorkerParts { get; }

    /// <summary>The release of Kubernetes that the machines should run; null when it stays as it is.</summary>
    public Version? Target { get; }

    /// <summary>The machines that have their turn after the programs of the control plane: for programs, packages or a reboot.</summary>
    public IReadOnlyList<Host> Visits { get; }

    /// <summary>The names of those of them that have pods.</summary>
    public IEnumerable<string> Drained => Visits
        .Where(host => Workers.ContainsKey(host.Metadata.Name) || host.Program("kubelet") is not null)
        .Select(host => host.Metadata.Name);

    /// <summary>What each worker upgrades next, by its name.</summary>
    public IReadOnlyDictionary<string, Outdated> Workers { get; }

    /// <summary>A program that should run and does not, so that nobody knows its release; null when there is none.</summary>
    public Blocker? Stopped { get; }

    /// <summary>Why the cluster cannot go to this release, and what to do; null when it can.</summary>
    public Blocker? Refusal { get; }

    public int Upgraded { get; }

    public static UpgradePlan Of(NodeUpgradeSpec spec, IReadOnlyList<Host> hosts, UpgradeRun? run = null) => new(spec, hosts, run);

    /// <summary>A program that its agent has upgraded, and that still reports another release; null when there is none.</summary>
    public Outdated? Unchanged(UpgradingHost host) => ControlPlane.Concat(WorkerParts).FirstOrDefault(
        part => part.Host.Metadata.Name == host.Name && host.Done?.Contains(Outdated.UnitOf(part.Order) ?? "") == true);

    /// <summary>A program of a worker that should go back to what it ran before; null when there is none.</summary>
    /// <param name="previous">The releases before, by program.</param>
    public Outdated? GoingBack(string worker, IReadOnlyDictionary<string, string>? previous) => (
        from host in Hosts
        where host.Metadata.Name == worker
        from name in WorkerPrograms.Reverse()
        where previous?.ContainsKey(name) == true
        from found in Versions(host, [name])
        where found.Version == TargetOf(name)
        select new Outdated(host, name, found.Program.Unit ?? "", found.Version, RunScope.Parse(previous![name])!)).FirstOrDefault();

    /// <summary>A report lists only the programs that run, so one that is missing there may still have the old release.</summary>
    private Blocker? StoppedProgram(Host host)
    {
        var name = host.Metadata.Name;
        var needed = host.Status.Role switch { HostRole.Controller => "kube-apiserver", HostRole.Worker => "kubelet", _ => null };
        var faulty = (host.Status.Health?.Faults ?? []).Where(fault => fault.Folder is null).Select(fault => fault.Program).ToArray();
        var expected = ControlPlanePrograms.SelectMany(programs => programs).Concat(WorkerPrograms)
            .Where(program => program == needed || (faulty.Contains(program) && TargetOf(program) is not null));
        if (expected.FirstOrDefault(program => !Versions(host, [program]).Any()) is { } stopped)
        {
            return Blocker.On(
                name, $"{stopped} does not run, so its release is unknown; '{ComponentCommands.Of(stopped).Log}' there shows why");
        }

        // The checkup names the program only when it has confirmed the fault.
        var ready = host.Status.Conditions?.FirstOrDefault(condition => condition.Type == ConditionTypes.Ready);
        var mayLackOne = ready is { Status: "False" } && faulty.Length == 0 && needed is not null && Target is not null;
        return mayLackOne ? Blocker.On(name, ready!.Message) : null;
    }

    /// <summary>A kube-proxy that runs in pods is the business of its DaemonSet.</summary>
    private IEnumerable<Outdated> Of(Host host, IReadOnlyCollection<string> names) =>
        from name in names
        let target = TargetOf(name)
        where target is not null
        from found in Versions(host, [name])
        where found.Version != target && (name != "kube-proxy" || found.Program.Unit is { Length: > 0 })
        // A release that nobody has named is never a step back, or to another minor version.
        where _minor is null || _others.ContainsKey(name) || (found.Version < target && Minor(found.Version) == Minor(target))
        select new Outdated(host, name, found.Program.Unit ?? "", found.Version, target);

    /// <summary>Null when the program stays as it is.</summary>
    private Version? TargetOf(string program) => _others.TryGetValue(program, out var own) ? own : Target;

    private static IEnumerable<(HostProgram Program, Version Version)> Versions(Host host, IReadOnlyCollection<string> names) =>
        from program in host.Status.Programs ?? []
        where names.Contains(program.Name)
        let version = Version.TryParse(program.Version, out var parsed) ? parsed : null
        where version is not null
        select (program, version);

    private Blocker? Refuse(NodeUpgradeSpec spec)
    {
        var named = (spec.Hosts ?? []).Select(name => (Field: "spec.hosts", Name: name))
            .Concat((spec.Canary?.Hosts ?? []).Select(name => (Field: "spec.canary.hosts", Name: name)));
        if (named.FirstOrDefault(named => _all.All(host => host.Metadata.Name != named.Name)) is { Name: { } unknown, Field: var field })
        {
            return new($"{field}: there is no Host {unknown}; 'kubectl get hosts' lists them");
        }

        if ((UpgradeRoute.Gap(spec) ?? RefuseEtcd() ?? ContainerdUpgrade.Refusal(WorkerParts)) is { } refusal)
        {
            return new(refusal);
        }

        var servers = Running(["kube-apiserver"]).OrderBy(server => server.Version).ToArray();
        if (servers.Length == 0)
        {
            return new("No agent reports a kube-apiserver; 'daytwo install --spec' installs agents");
        }

        if (_minor is not null && servers.FirstOrDefault(server => Minor(server.Version) != Minor(_minor)) is { Host: not null } other)
        {
            return new($"spec.version: {spec.Version} stands for its patch releases, and {other.Host} runs v{other.Version}: "
                + $"write v{other.Version.ToString(2)}. Another minor version needs a NodeUpgrade that names its release in full");
        }

        if (Target is not null && RefuseSkew(Target, servers[0], servers[^1]) is { } skew)
        {
            return skew;
        }

        return ControlPlane.Concat(WorkerParts).FirstOrDefault(part => part is { Unit: "", Program: not Outdated.Plugins }) is { } loose
            ? new($"{loose.Program} of {loose.Host.Metadata.Name} is not a systemd service, so Daytwo cannot upgrade it")
            : null;
    }

    private Blocker? RefuseSkew(Version target, (string Host, Version Version) oldest, (string Host, Version Version) newest)
    {
        if (Minor(target) > Minor(oldest.Version) + 1)
        {
            return Blocker.That(
                oldest.Host,
                $"runs v{oldest.Version}, and Kubernetes cannot skip a minor version",
                $"upgrade to v{oldest.Version.Major}.{oldest.Version.Minor + 1} first, or name the releases in between in spec.via");
        }

        if (Minor(target) < Minor(newest.Version))
        {
            return Blocker.That(newest.Host, $"runs v{newest.Version}, and Kubernetes cannot go back a minor version");
        }

        var behind = Running(["kube-apiserver"]).FirstOrDefault(
            server => Minor(server.Version) < Minor(target) && ControlPlane.All(part => part.Host.Metadata.Name != server.Host));
        if (Workers.Count > 0 && behind.Host is not null)
        {
            return new($"spec.hosts lacks {behind.Host}, which runs v{behind.Version}: no kubelet may be newer than a kube-apiserver");
        }

        var outlived = Running([.. ComponentPrograms.KubernetesWorker])
            .FirstOrDefault(worker => Minor(worker.Version) < Minor(target) - OldestKubelet);
        if (outlived.Host is { } old)
        {
            return Blocker.That(old, $"runs v{outlived.Version}, which does not work with v{target}", "upgrade this worker first");
        }

        return null;
    }

    private string? RefuseEtcd()
    {
        if (TargetOf("etcd") is not { } target)
        {
            return null;
        }

        foreach (var (host, running) in Running(["etcd"]))
        {
            var what = $"spec.etcd: {host} runs v{running}, and etcd ";
            if (running.Major != target.Major || running.Minor + 1 < target.Minor)
            {
                return what + $"cannot skip a minor version: upgrade to v{running.Major}.{running.Minor + 1} first";
            }

            if (target.Minor < running.Minor)
            {
                return what + "cannot go back a minor version";
            }

            var minor = new Version(target.Major, target.Minor);
            if (target.Minor > running.Minor && ReadyForEtcd.TryGetValue(minor, out var ready) && running < ready)
            {
                return what + $"must be v{ready} or later before it goes to v{minor}: upgrade to that first";
            }
        }

        return null;
    }

    private IEnumerable<(string Host, Version Version)> Running(string[] programs) =>
        _all.SelectMany(host => Versions(host, programs).Select(found => (host.Metadata.Name, found.Version)));

    /// <summary>A number that rises by one from each minor version to the next.</summary>
    internal static int Minor(Version version) => (version.Major * 1000) + version.Minor;
}
