using Daytwo.Agent.Machines.Routes;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.State;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Spec;
using Daytwo.Releases;

namespace Daytwo.Bootstrap.Rendering;

/// <summary>What each machine of a cluster should have. The same spec and facts always give the same result.</summary>
/// <param name="facts">Of each machine, by name.</param>
/// <param name="programs">The SHA-256 of each program.</param>
/// <param name="authorities">The certificates of the cluster's authorities; null before they exist.</param>
/// <param name="found">What runs on each machine of an adopted cluster, by name; null for others.</param>
/// <param name="routes">To the pods of workers that are off, which have no facts.</param>
internal sealed class ClusterRendering(
    ClusterSpec spec,
    IReadOnlyDictionary<string, HostFacts> facts,
    IReadOnlyDictionary<string, string> programs,
    IReadOnlyDictionary<Authority, string>? authorities,
    IReadOnlyDictionary<string, HostDescription>? found = null,
    IReadOnlyList<PodRoute>? routes = null)
{
    private const string Agent = "daytwo";

    private static readonly string[] ControllerPrograms = ["etcd", "etcdctl", .. ComponentPrograms.KubernetesControlPlane];
    private static readonly string[] WorkerPrograms = ["containerd", "containerd-shim-runc-v2", "ctr", "kubelet"];

    private readonly IReadOnlyDictionary<string, string> _pods = found is null ? PodRanges.Of(spec, facts, routes) : PodRanges.None;

    /// <summary>Everything that machines run and Daytwo installs.</summary>
    public static IReadOnlyList<string> Programs { get; } = [.. ControllerPrograms, .. WorkerPrograms, KubeProxy.Program, Agent];

    /// <summary>Digests for a rendering of which only the names of programs count.</summary>
    public static IReadOnlyDictionary<string, string> NoDigests { get; } = Programs.ToDictionary(name => name, _ => "");

    private bool HasBridge => spec.Network.Plugin == PodNetwork.Bridge;

    public HostState Of(MachineSpec machine)
    {
        var state = WithAgent(machine, found is not null ? new HostState(machine.Name)
            : machine == spec.Balancer ? Balancer.Render(spec, authorities?[Authority.Cluster])
            : spec.Workers.Contains(machine) ? Worker(machine)
            : Controller(machine));
        var profile = found is null
            ? Profile(state)
            : AdoptedHost.Profile(spec.Name, machine.Name, facts[machine.Name].MachineId, found[machine.Name]) with
            {
                OtherApiServers = ApiEndpoints.OthersOfAgent(spec, Adopted(machine), AllAdopted()),
            };
        // First of all: a machine that was half set up is known, too.
        profile = profile with { Mirror = spec.Mirror, Digests = spec.Digests };
        return state with
        {
            Files = [new WantedFile(HostProfile.Path, profile.ToJson()), .. state.Files],
            // When the agent starts, it looks whether it has routes to keep.
            Services =
            [
                .. state.Services.Select(service =>
                    service.Name == HostAgentUnit.Service ? service.RestartsFor(RouteFile.Path) : service),
            ],
        };
    }

    /// <summary>The same files and programs, but kube-apiserver and its clients are neither enabled nor started.</summary>
    public HostState WithApiStopped(MachineSpec machine)
    {
        var state = Of(machine);
        var stopped = ComponentPrograms.KubernetesControlPlane;
        return state with { Services = [.. state.Services.ExceptBy(stopped, service => Path.GetFileNameWithoutExtension(service.Name))] };
    }

    private HostState WithAgent(MachineSpec machine, HostState state) => WithUnits(
        state with
        {
            Programs = [.. state.Programs, .. Wanted([Agent])],
            Certificates = [.. state.Certificates, HostAgentUnit.WantedCertificate(machine, spec.Controllers.Contains(machine))],
            Files = [.. state.Files, .. HostAgentUnit.Files(ApiOf(machine), authorities?[Authority.Cluster])],
        },
        [HostAgentUnit.Unit(facts[machine.Name].AgentProgram)]);

    private string ApiOf(MachineSpec machine) => found is null ? spec.Server : ApiEndpoints.OfAgent(spec, Adopted(machine), AllAdopted());

    private AdoptedMachine Adopted(MachineSpec machine) => new(machine, facts[machine.Name], found![machine.Name]);

    private AdoptedMachine[] AllAdopted() => [.. spec.Machines.Where(machine => found!.ContainsKey(machine.Name)).Select(Adopted)];

    private HostProfile Profile(HostState state) => new(
        spec.Name,
        state.Host,
        facts[state.Host].MachineId,
        [
            .. state.Services.Select(service => new HostComponent(
                Path.GetFileNameWithoutExtension(service.Name),
                service.Name,
                [.. state.Certificates.Select(certificate => certificate.Path).Where(path => Uses(state, service, path))])),
        ])
    {
        Etcd = state.Programs.Any(program => program.Name == "etcd") ? EtcdAccess.Usual : null,
        // A worker that gets its bridge back has the same addresses as before.
        Pods = _pods.GetValueOrDefault(state.Host) ?? facts[state.Host].Profile?.Pods,
    };

    /// <summary>Whether a service's unit names the file, or a kubeconfig that the unit names.</summary>
    private static bool Uses(HostState state, WantedService service, string path) => state.Files
        .Where(file => service.RestartedFor.Contains(file.Path))
        .Any(file => file.Content?.Contains(path, StringComparison.Ordinal) == true);

    private HostState Controller(MachineSpec host) => WithUnits(
        new HostState(host.Name)
        {
            Programs = Wanted(ControllerPrograms),
            Certificates = [.. EtcdMember.Certificates(host), .. ControlPlane.Certificates(spec, host)],
            Files =
            [
                EtcdMember.FirstStart(spec, host, [.. EtcdMember.Others(spec, facts, host.Name)]),
                .. ControlPlane.Files(),
                // Webhooks are called by the addresses of their pods, whatever connects these. Where it is not the bridge, the agent adds
                // the routes when Nodes say which addresses their pods have.
                .. PodRoutes.Files(HasBridge ? spec : spec with { Workers = [] }, host, _pods),
            ],
            Services = [PodRoutes.WantedService],
        },
        [
            EtcdMember.Unit(spec, host), ControlPlane.ApiServer(spec, host),
            ControlPlane.ControllerManager(spec), ControlPlane.Scheduler(spec),
        ]);

    private HostState Worker(MachineSpec host)
    {
        var machine = new HostState(host.Name)
        {
            Programs = Wanted(WorkerPrograms),
            Certificates = [.. Rendering.Worker.Certificates(host)],
            Files =
            [
                new WantedFile(KeyPaths.ClusterAuthority, authorities?[Authority.Cluster]) { Once = true },
                .. Rendering.Worker.Files(spec, _pods.GetValueOrDefault(host.Name), facts[host.Name]),
            ],
        };
        var state = WithUnits(
            HasBridge
                ? machine with { Files = [.. machine.Files, .. PodRoutes.Files(spec, host, _pods)], Services = [PodRoutes.WantedService] }
                : machine with { Replaced = [Rendering.Worker.ReplacedBridge] },
            [.. Rendering.Worker.Units(spec, host)]);
        return spec.Network.Proxy == ServiceProxy.KubeProxy
            ? WithProxy(host, state)
            // First: when nothing has replaced it, the rest stays as it is, too.
            : state with { Replaced = [KubeProxy.Replaced(spec), .. state.Replaced] };
    }

    private HostState WithProxy(MachineSpec host, HostState state) => WithUnits(
        state with
        {
            Programs = [.. state.Programs, .. Wanted([KubeProxy.Program])],
            Certificates = [.. state.Certificates, KubeProxy.Certificate],
            Files = [.. state.Files, KubeProxy.File(spec)],
        },
        [KubeProxy.Unit(spec, host)]);

    private WantedProgram[] Wanted(string[] names) => [.. names.Select(name => new WantedProgram(name, programs[name]))];

    /// <summary>
    /// Adds the units, which start in this order. A service restarts when its unit changes, or a file that the unit names.
    /// </summary>
    private static HostState WithUnits(HostState state, SystemdUnit[] units) => state with
    {
        Files = [.. state.Files, .. units.Select(unit => new WantedFile(Paths.Units + unit.Name, unit.Render()))],
        Services =
        [
            .. state.Services,
            .. units.Select(unit => new WantedService(unit.Name, [Paths.Units + unit.Name, .. Named(state, unit)])),
        ],
    };

    private static IEnumerable<string> Named(HostState state, SystemdUnit unit) => state.Files
        .Select(file => file.Path)
        .Where(path =>
            unit.Arguments.Any(argument => argument.EndsWith('=' + path, StringComparison.Ordinal))
            || path.StartsWith($"/etc/{Path.GetFileNameWithoutExtension(unit.Name)}/", StringComparison.Ordinal));
}
