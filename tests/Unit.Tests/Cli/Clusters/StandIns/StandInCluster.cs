using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi.Joining;
using Daytwo.AgentApi.Keys;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Joining;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Programs;
using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Transport;
using Daytwo.Pki.Issuing;
using Daytwo.Tests.Support.Sweeping;
using Daytwo.Unit.Tests.Cli.Support;
using ClusterConnection = Daytwo.Kubernetes.Configuration.ClusterConnection;

namespace Daytwo.Unit.Tests.Cli.Clusters.StandIns;

/// <summary>
/// The sample's cluster for whole commands: six machines in folders with real agents, the embedded API, and stand-ins for etcd, kubelets
/// and the operator's pods. Nothing opens a socket.
/// </summary>
internal sealed class StandInCluster : IMachines, IProgramSource, IApiTransport, IDisposable
{
    public const string NoRoute = "ssh: connect to host 10.240.0.21 port 22: No route to host";

    /// <summary>The machines after the first 'cluster apply'. Copying them is much faster than making keys again.</summary>
    private static Dictionary<string, MachineImage>? _built;

    private readonly SweepRun _run;
    private readonly Dictionary<string, TestMachine> _machines;
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("daytwo-stand-ins-");
    private readonly Lock _gate = new();

    private StandInCluster(SweepRun run)
    {
        _run = run;
        _machines = Spec.Machines.ToDictionary(machine => machine.Name, machine => new TestMachine(machine.Name, run.Clock));
        Etcd = new StandInEtcd(Spec, name => Runs(name, "etcd"), IsSetUp);
        WriteSpec(SpecSample.Text);
    }

    public static ClusterSpec Spec { get; } = SpecReader.Read(SpecSample.Text, "the sample");

    public string SpecFile => PathOf("cluster.yaml");

    /// <summary>It trusts the CA of the machines. The stand-in for the API does not look at it.</summary>
    public string Kubeconfig => PathOf("kubeconfig");

    public SweptCluster Api => _run.Cluster;

    public StandInEtcd Etcd { get; }

    /// <summary>What ssh says of machines that it does not reach.</summary>
    public Dictionary<string, string> Unreachable { get; } = [];

    public bool IsAdopted { get; private set; }

    public HashSet<string> MissingPrograms { get; } = [];

    /// <summary>Answers a request in place of the API; null lets it pass.</summary>
    public Func<ApiRequest, ApiResponse?> Intercept { get; set; } = _ => null;

    /// <summary>Called with machine and verb before an order is carried out.</summary>
    public Func<string, string, Task> BeforeOrder { get; set; } = (_, _) => Task.CompletedTask;

    /// <summary>As "c1 remove".</summary>
    public ConcurrentQueue<string> Orders { get; } = new();

    public string LeaseHolder => Api.Find(Lease.Resource, Kinds.ControlPlaneLease, Kinds.SecretsNamespace)?.Spec.HolderIdentity ?? "";

    public IEnumerable<string> Described => RecordedCluster.Read(Api.Find(ConfigMap.Resource, JoinOrder.Cluster, JoinOrder.Namespace))!
        .Machines.Select(machine => machine.Name);

    /// <summary>Machines, etcd and what the API says of them, for comparing runs.</summary>
    public string State => string.Join(
        '\n',
        [
            .. _machines.Values.SelectMany(machine => machine.Tree("/").Select(line => $"{machine.Name} {line.Split(' ')[0]}")),
            .. _machines.Values.Select(machine => $"{machine.Name} started {string.Join(' ', machine.Services.Started)}"),
            $"members {string.Join(' ', Etcd.Members)}, defragmented {string.Join(' ', Etcd.Defragmented)}",
            Api.Describe(Node.Resource.Type, Kinds.Hosts.Type, Pod.Resource.Type, ConfigMap.Resource.Type),
        ]);

    public TestMachine this[string name] => _machines[name];

    /// <summary>A running cluster with Daytwo installed, and a pod on w1.</summary>
    public static async Task<StandInCluster> Start(SweepRun run)
    {
        if (_built is null)
        {
            using var first = new StandInCluster(run);
            await new ClusterBuilder(Spec, first.Open, first, run.Clock, (_, _) => { })
                .Apply(new(), CancellationToken.None);
            _built = first._machines.ToDictionary(machine => machine.Key, machine => new MachineImage(machine.Value));
        }

        var cluster = new StandInCluster(run);
        foreach (var (name, image) in _built)
        {
            await image.CopyTo(cluster[name]);
        }

        cluster.Trust(cluster["c0"].Files.Read(KeyPaths.ClusterAuthority)!);
        await cluster.Install();
        return cluster;
    }

    public string PathOf(string file) => Path.Combine(_folder.FullName, file);

    public void WriteSpec(string text) => File.WriteAllText(SpecFile, text);

    /// <summary>Writes a kubeconfig that trusts this CA; the system's if it is empty.</summary>
    public void Trust(string authority) => File.WriteAllText(
        Kubeconfig,
        "{clusters: [{name: a, cluster: {server: 'https://127.0.0.1:1', "
        + $"certificate-authority-data: '{Convert.ToBase64String(Encoding.ASCII.GetBytes(authority))}'}}}}], "
        + "contexts: [{name: a, context: {cluster: a}}], current-context: a}");

    public bool IsSetUp(string machine) => _machines[machine].Files.Exists("/var/lib/daytwo/host.json");

    /// <summary>Puts a new machine in the place of one.</summary>
    public void Lose(string machine)
    {
        _machines[machine].Dispose();
        _machines[machine] = new TestMachine(machine, _run.Clock);
    }

    /// <summary>Puts machines that were set up by hand in the place of all, and gives them agents.</summary>
    public async Task Adopt()
    {
        using var authority = CertificateAuthority.Create("by hand", _run.Clock.GetUtcNow(), TimeSpan.FromDays(100));
        foreach (var machine in Spec.Machines)
        {
            Lose(machine.Name);
        }

        const string certificate = "/var/lib/kubernetes/ca.pem";
        foreach (var machine in Spec.Controllers.Select(controller => this[controller.Name]))
        {
            machine.Write(certificate, authority.CertificatePem);
            machine.Write("/var/lib/kubernetes/ca-key.pem", authority.ExportKeyPem());
            machine.Run(7, "manager.service", "/usr/local/bin/kube-controller-manager", "--cluster-signing-cert-file=" + certificate);
            machine.Run(8, "etcd.service", "/usr/local/bin/etcd", "--trusted-ca-file=" + certificate);
        }

        Trust(authority.CertificatePem);
        IsAdopted = true;
        WriteSpec(SpecSample.Text + "adopted: true\n");
        await new ClusterBuilder(Spec with { Adopted = true }, Open, this, _run.Clock, (_, _) => { })
            .Apply(new(), CancellationToken.None);
    }

    /// <summary>Runs a command line. SPEC and LOGIN stand for the options that name the spec and the kubeconfig.</summary>
    public async Task<Ran> Run(string line)
    {
        string[] words =
        [
            .. line.Split(' ').SelectMany<string, string>(word => word switch
            {
                "SPEC" => ["-f", SpecFile],
                "LOGIN" => ["--kubeconfig", Kubeconfig],
                _ => [word],
            }),
        ];
        using var output = new StringWriter();
        using var error = new StringWriter();
        var around = DaytwoProgram.Surroundings(output, TextWriter.Synchronized(error), _run.Clock) with
        {
            Machines = _ => this,
            Api = (_, _) => new ApiLink(new Borrowed(this)),
        };
        var code = await CommandRun.Invoke(words, around);
        return new Ran(code, output.ToString(), error.ToString());
    }

    public async Task<HostSession> Open(MachineSpec machine, CancellationToken ct)
    {
        var name = Spec.Machines.FirstOrDefault(one => one.Address == machine.Address)?.Name ?? machine.Name;
        if (Unreachable.TryGetValue(name, out var said))
        {
            throw SshErrors.ConnectionLost(machine.Name, said);
        }

        return StandInAgent.Before(await _machines[name].Connect(), (verb, content) => Order(name, verb, content));
    }

    public ApiLink Link(ClusterSpec spec, ClusterConnection connection, TimeProvider time, string? except = null) =>
        new(new Borrowed(this));

    public IProgramSource Programs(ProgramFinder finder) => this;

    public Task<ProgramFile> Find(string name, string? version, CancellationToken ct)
    {
        if (MissingPrograms.Contains(name))
        {
            throw new BootstrapException($"{name} {version}: dl.k8s.io could not be reached");
        }

        var content = Encoding.UTF8.GetBytes(name);
        lock (_gate)
        {
            if (!File.Exists(PathOf("program-" + name)))
            {
                File.WriteAllBytes(PathOf("program-" + name), content);
            }
        }

        return Task.FromResult(new ProgramFile(name, PathOf("program-" + name), Convert.ToHexStringLower(SHA256.HashData(content))));
    }

    public async ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct)
    {
        await Task.Yield();
        lock (_gate)
        {
            PlayKubelets();
        }

        return Intercept(request) ?? await _run.Api.Send(request, ct);
    }

    public void Dispose()
    {
        foreach (var machine in _machines.Values)
        {
            machine.Dispose();
        }

        _folder.Delete(recursive: true);
    }

    private bool Runs(string machine, string program) =>
        !Unreachable.ContainsKey(machine)
        && _machines[machine].Services.Read([program + ".service"], default).Result.Values.Single().Active;

    private async Task<JsonNode?> Order(string machine, string verb, JsonElement content)
    {
        await BeforeOrder(machine, verb);
        Orders.Enqueue($"{machine} {verb}");
        lock (_gate)
        {
            return Etcd.Answer(machine, verb, content);
        }
    }

    private async Task Install()
    {
        Api.Install(Kinds.Hosts.Type);
        Api.Apply($"{{apiVersion: v1, kind: Namespace, metadata: {{name: {JoinOrder.Namespace}}}}}");
        await ClusterDescription.Write(Api.Client, Spec, CancellationToken.None);
        foreach (var machine in Spec.Machines)
        {
            Api.Apply($"{{apiVersion: daytwo.dev/v1alpha1, kind: Host, metadata: {{name: {machine.Name}}}}}");
        }

        PlayKubelets();
        _run.AddPod("web", "w1");
    }

    /// <summary>Running kubelets register their Nodes, end the pods that were deleted, and start the operator's.</summary>
    private void PlayKubelets()
    {
        foreach (var worker in Spec.Workers.Where(one => Runs(one.Name, "kubelet") && Api.Find(Node.Resource, one.Name) is null))
        {
            _run.AddNode(worker.Name);
        }

        if (Api.Find(Pod.Resource, "web", "default")?.Metadata.DeletionTimestamp is not null)
        {
            Api.Delete(Pod.Resource.Type, "web", "default");
        }

        var deployment = Api.Read($"/apis/apps/v1/namespaces/{Kinds.SecretsNamespace}/deployments/daytwo-operator");
        var generation = deployment?["metadata"]?["generation"]?.ToJsonString() ?? "1";
        if (deployment is not null && deployment["status"]?["observedGeneration"]?.ToJsonString() != generation)
        {
            Api.Apply(
                $$"""
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: daytwo-operator, namespace: {{Kinds.SecretsNamespace}} }
                status: {observedGeneration: {{generation}}, replicas: 1, updatedReplicas: 1, readyReplicas: 1}
                """);
        }
    }

    /// <summary>A link disposes its transport, and the cluster outlives it.</summary>
    private sealed class Borrowed(IApiTransport transport) : IApiTransport
    {
        public ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct) => transport.Send(request, ct);
    }

    private sealed class MachineImage(TestMachine machine)
    {
        private readonly string _root = machine.Files.Locate("");
        private readonly string[] _services = [.. machine.Services.Started];

        private readonly (string Path, string? Link, byte[] Content, UnixFileMode Mode)[] _files =
        [
            .. machine.Tree("/").Select(line => line.Split(' ')[0]).Select(path => (
                path,
                machine.Files.LinkTarget(path),
                machine.Files.LinkTarget(path) is null ? File.ReadAllBytes(machine.Files.Locate(path)) : [],
                machine.Files.LinkTarget(path) is null ? File.GetUnixFileMode(machine.Files.Locate(path)) : default)),
        ];

        public async Task CopyTo(TestMachine other)
        {
            foreach (var (path, link, content, mode) in _files)
            {
                var file = other.Files.Locate(path);
                Directory.CreateDirectory(Path.GetDirectoryName(file)!);
                if (link is null)
                {
                    File.WriteAllBytes(file, content);
                    File.SetUnixFileMode(file, mode);
                }
                else
                {
                    File.CreateSymbolicLink(file, link.Replace(_root, other.Files.Locate(""), StringComparison.Ordinal));
                }
            }

            await other.Services.Enable(_services, default);
            foreach (var service in _services)
            {
                await other.Services.Restart(service, default);
            }

            other.Services.Started.Clear();
        }
    }
}
