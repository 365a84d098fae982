using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Pods;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi.Facts;
using Daytwo.Releases;

namespace Daytwo.Agent.Machines.Processes;

/// <summary>Reads the states of components, by name.</summary>
internal delegate Task<IReadOnlyDictionary<string, ServiceState>> StateReader(IReadOnlyCollection<string> names, CancellationToken ct);

/// <summary>The processes of a cluster's programs on a machine.</summary>
/// <remarks>
/// Guarantee: a process counts for where systemd or kubelet started it, not for what it says. Anybody can start one with the name and the
/// flags of a program of Kubernetes, but only root can write a unit or the manifest of a static pod.
/// </remarks>
/// <param name="Services">Each program once.</param>
/// <param name="InContainers">The names of programs that run in other containers. Nothing else is known of them.</param>
internal sealed record ClusterProcesses(IReadOnlyList<ServiceProcess> Services, IReadOnlyList<string> InContainers)
{
    /// <summary>What Daytwo starts beside the cluster for a while, such as an etcd with restored data.</summary>
    private const string Own = "daytwo-";

    /// <summary>
    /// The programs that units are set up to run, and that do not run now: systemd has given up on them, waits before their next start, or
    /// somebody has stopped them.
    /// </summary>
    public IReadOnlyList<ServiceProcess> Stopped { get; private init; } = [];

    /// <summary>The units in <see cref="Stopped"/> that do not start when the machine boots either.</summary>
    public IReadOnlyList<string> Disabled { get; private init; } = [];

    /// <summary>Those that are the main processes of their services. The children of others do not count.</summary>
    public static async Task<ClusterProcesses> Read(MachineFiles files, StateReader readStates, CancellationToken ct)
    {
        var profile = ProfileFile.Read(files);
        var found = Find(files, profile);
        var units = await readStates([.. found.Services.Select(process => process.Unit).Distinct()], ct);
        found = found.Only(process => process.IsMainOf(units[process.Unit]));
        var stopped = SetUp(files, profile, ComponentPrograms.All.Contains).Where(service => found[service.Name] is null).ToArray();
        var states = await readStates([.. stopped.Select(service => service.Unit)], ct);
        return found with
        {
            Stopped = stopped,
            Disabled = [.. stopped.Select(service => service.Unit).Where(unit => states[unit] is { Enabled: false, Active: false })],
        };
    }

    /// <summary>
    /// The flags of a program, for callers that cannot ask systemd. Where the machine has noted which unit runs the program, no other unit
    /// counts. When it does not run, its unit says how it would.
    /// </summary>
    /// <returns>Null when this machine is not set up to run it.</returns>
    public static IReadOnlyDictionary<string, string>? FlagsOf(string program, MachineFiles files) => ServiceOf(program, files)?.Flags;

    /// <summary>The file of a program, for callers that cannot ask systemd.</summary>
    /// <inheritdoc cref="FlagsOf"/>
    public static string? FileOf(string program, MachineFiles files) => ServiceOf(program, files)?.Program;

    /// <summary>Whether a service runs a program of a cluster, for machines that have noted nothing.</summary>
    public static bool IsRunBy(string unit, MachineFiles files) => ProgramOf(unit, files) is not null;

    /// <summary>The program of a cluster that a service runs, for machines that have noted nothing; null when it runs none.</summary>
    public static string? ProgramOf(string unit, MachineFiles files) =>
        Find(files, null).Services.Concat(SetUp(files, null, ComponentPrograms.All.Contains))
            .FirstOrDefault(service => service.Unit == unit)?.Name;

    /// <summary>The unit that runs a program, or would if somebody started it; null when there is none.</summary>
    public string? UnitOf(string program)
    {
        var stopped = Stopped.Where(service => service.Name == program).OrderBy(service => Disabled.Contains(service.Unit));
        return (this[program] ?? stopped.FirstOrDefault())?.Unit;
    }

    public ServiceProcess? this[string program] => Services.FirstOrDefault(process => process.Name == program);

    /// <summary>The process of a program, for callers that cannot ask systemd.</summary>
    /// <inheritdoc cref="FlagsOf"/>
    public static ServiceProcess? ServiceOf(string program, MachineFiles files)
    {
        if (!ComponentPrograms.All.Contains(program))
        {
            return null;
        }

        var profile = ProfileFile.Read(files);
        return Running(files, profile, name => name == program).Select(found => found.Service)
                .FirstOrDefault(process => process is not null && (profile is null || profile.UnitOf(program) == process.Unit))
            ?? SetUp(files, profile, name => name == program).FirstOrDefault();
    }

    /// <returns>Null when the machine has no kubelet that runs static pods.</returns>
    public static ManifestFolder? Manifests(MachineFiles files) => KubeletManifests.Of(ServiceOf("kubelet", files), files);

    /// <returns>Null when no static pod runs the program now.</returns>
    public static ServiceProcess? InStaticPod(string program, MachineFiles files) =>
        Running(files, profile: null, name => name == program).Select(found => found.Service).FirstOrDefault(one => one?.Image is not null);

    /// <summary>All that run in services: first those in the units that the machine has noted for them, then the oldest.</summary>
    private static ClusterProcesses Find(MachineFiles files, HostProfile? profile)
    {
        var running = Running(files, profile, ComponentPrograms.All.Contains).ToArray();
        var services = running.Select(found => found.Service).OfType<ServiceProcess>();
        var contained = running.Where(found => found.Service is null).Select(found => found.Name);
        return new ClusterProcesses(
            [.. services.OrderBy(process => profile?.UnitOf(process.Name) != process.Unit)], [.. contained.Distinct()]);
    }

    /// <summary>The oldest first. It reads only as far as the caller does, since a busy machine has thousands of processes.</summary>
    /// <returns>No service for a program in another container than that of its static pod.</returns>
    private static IEnumerable<(string Name, ServiceProcess? Service)> Running(
        MachineFiles files, HostProfile? profile, Func<string, bool> isWanted)
    {
        var first = ProcessTable.Text(files.Locate("/proc/1/cgroup"));
        var pods = new Lazy<ManifestFolder?>(() => Manifests(files));
        foreach (var (id, words) in ProcessTable.Read(files.Locate("")))
        {
            var name = Path.GetFileName(words[0]);
            if (!isWanted(name) || ProcessOwner.Of(Text("status")) is not { } owner)
            {
                continue;
            }

            var (group, mayBePod) = (ControlGroup.Of(Text("cgroup"), first), MayBePod(name, profile));
            if (mayBePod && ControlGroup.PodOf(Text("cgroup"), first) is { } uid && ManifestFolder.IsStatic(uid)
                && pods.Value?.Runs(name, uid) == true)
            {
                var manifest = pods.Value.Of(name);
                var seen = manifest?.OnHost(words) ?? words;
                yield return (name, new ServiceProcess(id, name, ComponentNames.OfPod(name), seen, Environment, owner, files)
                {
                    Image = manifest?.Image ?? "",
                });
            }
            else if (group.IsContainer)
            {
                yield return (name, null);
            }
            else if (group.Service.Length > 0 && !group.Service.StartsWith(Own, StringComparison.Ordinal) && !IsReplacedByPod())
            {
                yield return (name, new ServiceProcess(id, name, group.Service, words, Environment, owner, files));
            }

            string Text(string file) => ProcessTable.Text(files.Locate($"/proc/{id}/{file}"));

            string Environment() => Text("environ");

            // Installing etcd's package for its etcdctl also starts an etcd.
            bool IsReplacedByPod() => mayBePod && profile?.UnitOf(name) != group.Service && pods.Value?.Of(name) is not null;
        }
    }

    private static bool MayBePod(string program, HostProfile? profile) =>
        profile is not { Adopted: false } && ComponentPrograms.OfControlPlane.Contains(program);

    /// <summary>What the machine would run: first in the units that it has noted, then in static pods, then in any other unit.</summary>
    private static IEnumerable<ServiceProcess> SetUp(MachineFiles files, HostProfile? profile, Func<string, bool> isWanted)
    {
        var units = new UnitFiles(files);
        string[] noted =
            [.. (profile?.Components ?? []).Select(one => one.Unit).Where(unit => unit.Length > 0 && !ComponentNames.IsPod(unit))];
        return InUnits(noted).Concat(InPods()).Concat(InUnits(units.Services().Except(noted))).DistinctBy(service => service.Name);

        IEnumerable<ServiceProcess> InUnits(IEnumerable<string> names) =>
            from unit in names
            where !unit.StartsWith(Own, StringComparison.Ordinal)
            let command = units.CommandOf(unit)
            where command.Words is [var program, ..] && isWanted(Path.GetFileName(program))
            select ServiceProcess.Of(unit, command, files);

        IEnumerable<ServiceProcess> InPods()
        {
            var mayHaveOne = ComponentPrograms.OfControlPlane.Any(program => isWanted(program) && MayBePod(program, profile));
            foreach (var manifest in (mayHaveOne ? Manifests(files)?.All : null) ?? [])
            {
                if (isWanted(manifest.Program))
                {
                    yield return ServiceProcess.Of(ComponentNames.OfPod(manifest.Program), manifest.Command, files);
                }
            }
        }
    }

    private ClusterProcesses Only(Func<ServiceProcess, bool> counts) =>
        this with { Services = [.. Services.Where(counts).DistinctBy(process => process.Name)] };
}
