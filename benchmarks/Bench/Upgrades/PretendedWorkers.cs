using System.Collections.Concurrent;
using System.Threading.Channels;
using Daytwo.Bench.Measuring;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Writes;
using Daytwo.Downloads;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Transport;
using Daytwo.LocalCluster.Processes;

namespace Daytwo.Bench.Upgrades;

/// <summary>
/// Many workers that only pretend. kwok keeps their nodes and pods alive; their agents are here, and upgrade at once. It watches what an
/// upgrade must keep to.
/// </summary>
internal sealed class PretendedWorkers : IAsyncDisposable
{
    public const string Before = "1.35.4";
    public const string Release = "v1.36.3";

    private const int PodsOfEach = 50;
    private static readonly TimeSpan ReportInterval = TimeSpan.FromMinutes(1);
    private static readonly ApplyRequest Status = new("pretended-agent", Force: true, Subresource: "status");

    private static readonly Condition Ready = new()
    {
        Type = ConditionTypes.Ready,
        Status = "True",
        Reason = "Pretended",
        Message = "",
        LastTransitionTime = DateTimeOffset.UnixEpoch,
    };

    private readonly CancellationTokenSource _stop = new();
    private readonly HttpApiTransport _transport;
    private readonly KubernetesClient _client;
    private readonly ChildProcess _kwok;
    private readonly Dictionary<string, ConcurrentDictionary<string, string>> _programs;
    private readonly Dictionary<string, SemaphoreSlim> _reporting;
    private readonly ConcurrentQueue<string> _upgraded = [];
    private readonly HashSet<string> _cordoned = [];
    private Task _working = Task.CompletedTask;

    private PretendedWorkers(HttpApiTransport transport, ChildProcess kwok, int count)
    {
        (_transport, _client, _kwok) = (transport, new KubernetesClient(transport), kwok);
        _programs = Enumerable.Range(0, count)
            .ToDictionary(i => $"w{i:000}", _ => new ConcurrentDictionary<string, string> { ["kubelet"] = Before, ["kube-proxy"] = Before });
        _programs["c0"] = new ConcurrentDictionary<string, string> { ["kube-apiserver"] = Release[1..] };
        _reporting = _programs.Keys.ToDictionary(name => name, _ => new SemaphoreSlim(1));
    }

    /// <summary>The names of the nodes.</summary>
    public IEnumerable<string> Nodes => _programs.Keys.Where(name => name != "c0");

    /// <summary>The most nodes that were cordoned at a time.</summary>
    public int MostCordoned { get; private set; }

    /// <summary>The workers in the order in which their kubelets were upgraded.</summary>
    public IReadOnlyCollection<string> Upgraded => _upgraded;

    /// <summary>How often a budget had fewer available pods than it wants.</summary>
    public int Violations { get; private set; }

    /// <summary>Returns when all pods run.</summary>
    /// <param name="folder">For logs.</param>
    public static async Task<PretendedWorkers> Start(
        FoundProgram kwok, string kubeconfig, string folder, int workers, int pods, CancellationToken ct)
    {
        var stages = Path.Combine(Path.GetDirectoryName(kwok.Path)!, "stages.yaml");
        var process = ChildProcess.Start(
            kwok.Path,
            [$"--kubeconfig={kubeconfig}", "--manage-all-nodes=true", "--node-lease-duration-seconds=40", $"--config={stages}"],
            Path.Combine(folder, "kwok.log"));
        var connection = ConnectionLoader.Load(
            new ConnectionRequest { KubeconfigPath = kubeconfig }, Surroundings.OfProcess, TimeProvider.System);
        var started = new PretendedWorkers(new HttpApiTransport(connection, TimeProvider.System), process, workers);
        await started.Fill(pods, ct);
        started._working = started.Run(started._stop.Token);
        return started;
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _working;
        await _kwok.DisposeAsync();
        _transport.Dispose();
        _stop.Dispose();
    }

    private async Task Fill(int pods, CancellationToken ct)
    {
        foreach (var name in Nodes)
        {
            await _client.CreateJson("", "v1", "nodes", "Node", null, $$$$"""
                {"metadata": {"name": "{{{{name}}}}"}, "status": {"allocatable": {"cpu": "8", "memory": "32Gi", "pods": "110"},
                 "capacity": {"cpu": "8", "memory": "32Gi", "pods": "110"}, "nodeInfo": {"kubeletVersion": "v{{{{Before}}}}"}}}
                """, ct);
        }

        await DescribedCluster.Write(_client, ct);
        await Parallel.ForEachAsync(_programs.Keys, ct, async (name, token) =>
        {
            var write = new HostWrite { Metadata = new ObjectMetaWrite { Name = name } };
            (await _client.Create(Kinds.Hosts, null, write, CrdsJson.Default.HostWrite, token)).Required();
            await Report(name, token);
        });
        for (var app = 0; app < pods / PodsOfEach; app++)
        {
            await _client.CreateJson("apps", "v1", "deployments", "Deployment", "default", $$$$"""
                {"metadata": {"name": "app{{{{app}}}}"}, "spec": {"replicas": {{{{PodsOfEach}}}}, "selector": {"matchLabels": {"app": "app{{{{app}}}}"}},
                 "template": {"metadata": {"labels": {"app": "app{{{{app}}}}"}}, "spec": {"terminationGracePeriodSeconds": 2, "containers": [{"name": "c", "image": "pretended"}]} } } }
                """, ct);
            await _client.CreateJson("policy", "v1", "poddisruptionbudgets", "PodDisruptionBudget", "default", $$$$"""
                {"metadata": {"name": "app{{{{app}}}}"}, "spec": {"maxUnavailable": "20%", "selector": {"matchLabels": {"app": "app{{{{app}}}}"} } } }
                """, ct);
        }

        while ((await _client.List(PodDisruptionBudget.Resource, new ListRequest(), ct)).Required().Readable
            .Sum(budget => budget.Status?.CurrentHealthy) < pods)
        {
            await Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System, ct);
        }
    }

    private Task Run(CancellationToken stop)
    {
        var tasks = Channel.CreateUnbounded<HostTask>();
        return Task.WhenAll(
            _client.Follow(Node.Resource, Note, stop),
            _client.Follow(PodDisruptionBudget.Resource, Note, stop),
            _client.Follow(Kinds.HostTasks, task => tasks.Writer.TryWrite(task), stop),
            UntilStopped(Parallel.ForEachAsync(
                tasks.Reader.ReadAllAsync(stop).Where(task => task.Status.State is null),
                new ParallelOptions { MaxDegreeOfParallelism = 16, CancellationToken = stop },
                async (task, ct) => await Do(task, ct))),
            UntilStopped(KeepReporting(stop)));
    }

    private async Task UntilStopped(Task work)
    {
        try
        {
            await work;
        }
        catch (OperationCanceledException) when (_stop.IsCancellationRequested)
        {
            // That is how it ends.
        }
    }

    private async Task KeepReporting(CancellationToken stop)
    {
        while (true)
        {
            foreach (var name in _programs.Keys)
            {
                await Task.Delay(ReportInterval / _programs.Count, TimeProvider.System, stop);
                await Report(name, stop);
            }
        }
    }

    private async Task Do(HostTask task, CancellationToken ct)
    {
        var (name, order) = (task.Metadata.Name, task.Spec.Upgrade!);
        var program = Path.GetFileNameWithoutExtension(order.Unit);
        _programs[name][program] = order.Version[1..];
        if (program == "kubelet")
        {
            _upgraded.Enqueue(name);
            await _client.JsonPatch(
                Node.Resource, null, name, [JsonPatchOperation.Add("/status/nodeInfo/kubeletVersion", order.Version)], "status", ct);
        }

        var done = new HostTaskStatus { State = HostTaskState.Succeeded, CompletedAt = ApiTime.Of(TimeProvider.System.GetUtcNow()), Message = "done" };
        await _client.Apply(
            Kinds.HostTasks, null, name, HostTaskWrite.StatusOf(task.Metadata, done), CrdsJson.Default.HostTaskWrite, Status, ct);
        await Report(name, ct);
    }

    /// <summary>As with a real agent, a machine's reports never overtake each other.</summary>
    private async Task Report(string name, CancellationToken ct)
    {
        await _reporting[name].WaitAsync(ct);
        var status = new HostStatus
        {
            Role = name == "c0" ? HostRole.Controller : HostRole.Worker,
            ReportedAt = ApiTime.Of(TimeProvider.System.GetUtcNow().AddSeconds(1)),
            // The operator sets Ready to Unknown when the setup took minutes, and only a report takes that back.
            Conditions = [Ready],
            Programs = [.. _programs[name].Select(program => new HostProgram { Name = program.Key, Unit = program.Key + ".service", Version = program.Value })],
        };
        var write = new HostWrite { Metadata = new ObjectMetaWrite { Name = name }, Status = status };
        (await _client.Apply(Kinds.Hosts, null, name, write, CrdsJson.Default.HostWrite, Status, ct)).Required();
        _reporting[name].Release();
    }

    private void Note(Node node)
    {
        _ = node.Spec?.Unschedulable == true ? _cordoned.Add(node.Metadata.Name) : _cordoned.Remove(node.Metadata.Name);
        MostCordoned = Math.Max(MostCordoned, _cordoned.Count);
    }

    private void Note(PodDisruptionBudget budget) => Violations += budget.Status?.CurrentHealthy < budget.Status?.DesiredHealthy ? 1 : 0;
}
