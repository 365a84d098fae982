using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Crds;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Operator.Fencing;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades.Trials;
using Daytwo.Tests.Support.Sweeping;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Clusters;

/// <summary>Every request of the commands that change machines through the API alone is refused in turn.</summary>
[Collection(RefusalSweep.Alone)]
public sealed class ApiCommandSweeps : IDisposable
{
    /// <summary>Commands need one; the embedded API does not look at it.</summary>
    private readonly string _kubeconfig = Path.GetTempFileName();

    /// <summary>What the last command wrote to standard error.</summary>
    private string _error = "";

    public ApiCommandSweeps() => File.WriteAllText(
        _kubeconfig,
        "{clusters: [{name: a, cluster: {server: 'https://127.0.0.1:1'}}], "
        + "contexts: [{name: a, context: {cluster: a}}], current-context: a}");

    [Fact]
    public Task Restart() => new RefusalSweep(async run =>
    {
        var restarts = 0;
        run.Cluster.Install(Kinds.Hosts.Type, Kinds.HostTasks.Type);
        run.Report("c0");
        run.Every(TimeSpan.FromSeconds(1), () =>
        {
            if (run.Cluster.Find(Kinds.HostTasks, "c0") is { Status.State: null } task)
            {
                run.Check("the task is made under the Lease", task.Spec.Holder == run.Cluster.LeaseHolder);
                restarts++;
                run.Cluster.Apply("HostTask", "c0", $"status: {{state: Succeeded, message: done, completedAt: {run.Now()}}}");
            }
        });
        var failure = await Run(run, "restart", "c0", "kube-apiserver");
        return new SweepOutcome($"{restarts} restarts\n{run.Cluster.Describe(Kinds.HostTasks.Type)}", failure);
    })
    {
        Dispensable = request => RefusalSweep.IsLeaseUpdateOrEvent(request) || RefusalSweep.IsDescription(request),
    }.Verify(SweepDepth.Full);

    [Fact]
    public Task Reboot() => new RefusalSweep(async run =>
    {
        var steps = new List<string>();
        run.Cluster.Install(Kinds.Hosts.Type, Kinds.HostTasks.Type);
        run.Report("w1", "role: Worker, bootID: first");
        run.AddNode("w0");
        run.AddNode("w1");
        run.AddPod("web-1", "w1");
        run.StartKubelets();
        run.StartAgents(task =>
        {
            steps.Add(task.Spec.System?.Step.ToString() ?? "Reboot");
            if (task.Spec.Reboot is not null)
            {
                run.Check("it is drained first", !run.HasPods("w1"));
                run.Report("w1", "role: Worker, bootID: second");
                run.ChangeNode("w1", "status: {nodeInfo: {bootID: second}}");
            }
        });
        var failure = await Run(run, "reboot", "w1");
        var isCordoned = run.Cluster.Find(Node.Resource, "w1")!.Spec?.Unschedulable == true;
        run.Check("success means tested and uncordoned", failure is not null || (steps is ["Check", "Reboot", "Test"] && !isCordoned));
        run.Check("a cordon that stays is named", !isCordoned || _error.Contains("stays cordoned", StringComparison.Ordinal));
        return new SweepOutcome(string.Join(' ', steps), failure);
    })
    {
        Dispensable = request => RefusalSweep.IsDescription(request) || IsForForecast(request),
    }.Verify(SweepDepth.Quick);

    [Fact]
    public Task Reboot_lifts_the_cordon_of_one_that_was_killed() => new RefusalSweep(async run =>
    {
        run.Cluster.Install(Kinds.Hosts.Type, Kinds.HostTasks.Type);
        run.Report("w1", "role: Worker, bootID: first");
        run.AddNode("w0");
        run.AddNode("w1");
        var mark = new ObjectMetaWrite { Name = "w1", Annotations = RebootMark.Until(run.Clock.GetUtcNow().AddHours(1)) };
        var (cordon, killed) = (new NodeWrite(mark, new NodeSpec { Unschedulable = true }), new ApplyRequest("daytwo-reboot", Force: true));
        (await run.Cluster.Client.Apply(Node.Resource, null, "w1", cordon, KubernetesJson.Default.NodeWrite, killed, default)).Required();
        run.StartKubelets();
        run.StartAgents(task =>
        {
            if (task.Spec.Reboot is not null)
            {
                run.Report("w1", "role: Worker, bootID: second");
                run.ChangeNode("w1", "status: {nodeInfo: {bootID: second}}");
            }
        });
        var failure = await Run(run, "reboot", "w1");
        run.Check("success means uncordoned", failure is not null || run.Cluster.Find(Node.Resource, "w1")!.Spec?.Unschedulable != true);
        return new SweepOutcome("", failure);
    })
    {
        SweptElsewhere = request => !request.StartsWith("PATCH /api/v1/nodes/", StringComparison.Ordinal),
    }.Verify(SweepDepth.Quick);

    /// <summary>Each command ends as it does with a worker that tells the truth.</summary>
    [Theory]
    [InlineData("role: Controller", "reboot c0", "has the only kube-apiserver")]
    [InlineData("restoreEpoch: 1777600000", "reboot c0", "has the only kube-apiserver")]
    [InlineData("role: Controller", "upgrade rehearse v1.36.4 --host w1", "'w1' is not a control plane machine")]
    [InlineData("trial: {id: a, from: v1.36.3, to: v1.37.1, state: Running, programs: [kube-apiserver]}", "upgrade undo", "no upgrade is on trial")]
    public Task Command_does_not_believe_a_worker(string claim, string command, string refusal) => new RefusalSweep(async run =>
    {
        run.Cluster.Install(Kinds.Hosts.Type, Kinds.HostTasks.Type, Kinds.NodeUpgrades.Type);
        run.Cluster.DescribeMachines();
        run.Report("c0", "bootID: first, programs: [{name: kube-apiserver, unit: api.service, version: 1.36.3}]");
        run.Report("w1", claim);
        var failure = await Run(run, command.Split(' '));
        run.Check($"it says '{refusal}'", run.Api.WasInjected || _error.Contains(refusal, StringComparison.Ordinal));
        return new SweepOutcome("", failure);
    })
    {
        FailsWithoutFaults = true,
        SweptElsewhere = RefusalSweep.IsDescription,
    }.Verify(SweepDepth.Quick);

    [Fact]
    public Task Reboot_of_a_machine_whose_agent_is_silent() => new RefusalSweep(async run =>
    {
        run.Cluster.Install(Kinds.Hosts.Type, Kinds.HostTasks.Type);
        run.Cluster.Apply("Host", "w1", $"spec: {{}}, status: {{role: Worker, bootID: first, reportedAt: {run.Now(days: -0.01)}}}");
        var failure = await Run(run, "reboot", "w1");
        run.Check("it says why", run.Api.WasInjected || _error.Contains("does not report, and only it can", StringComparison.Ordinal));
        return new SweepOutcome(run.Cluster.Describe(Kinds.HostTasks.Type), failure);
    })
    {
        FailsWithoutFaults = true,
        SweptElsewhere = RefusalSweep.IsDescription,
    }.Verify(SweepDepth.Quick);

    [Fact]
    public Task Drain() => new RefusalSweep(async run =>
    {
        run.AddNode("w1");
        run.AddPod("web", "w1");
        run.StartKubelets();
        var failure = await Run(run, "drain", "w1");
        run.Check("a node that is said to be drained has no pods", failure is not null || !run.HasPods("w1"));
        return new SweepOutcome(run.Cluster.Describe(Node.Resource.Type, Pod.Resource.Type), failure);
    })
    {
        Dispensable = IsForForecast,
    }.Verify(SweepDepth.Full);

    [Fact]
    public Task Drain_of_a_node_that_somebody_uncordons() => new RefusalSweep(async run =>
    {
        run.AddNode("w1");
        run.AddPod("web", "w1");
        run.Cluster.Apply("{apiVersion: v1, kind: Pod, metadata: {name: web, namespace: default, finalizers: [example.com/slow]}}");
        run.Every(TimeSpan.FromSeconds(3), () => run.ChangeNode("w1", "spec: {unschedulable: false}"));
        var failure = await Run(run, "drain", "w1");
        run.Check("it says why it stops", run.Api.WasInjected || _error.Contains("has uncordoned w1", StringComparison.Ordinal));
        return new SweepOutcome("", failure);
    })
    {
        FailsWithoutFaults = true,
        Dispensable = IsForForecast,
    }.Verify(SweepDepth.Quick);

    [Fact]
    public Task Fence() => new RefusalSweep(async run =>
    {
        run.ChangeNode("w1", "spec: {podCIDR: 10.200.1.0/24}");
        run.AddPod("db-0", "w1");
        run.Every(TimeSpan.FromSeconds(20), () =>
        {
            if (FenceTaints.IsFenced(run.Cluster.Find(Node.Resource, "w1")!) && run.HasPods("w1"))
            {
                run.Cluster.Delete(Pod.Resource.Type, "db-0", "default");
            }
        });
        var failure = await Run(run, "fence", "w1", "--is-off");
        run.Check("pods that are said to have left are gone", failure is not null || !run.HasPods("w1"));
        return new SweepOutcome(run.Cluster.Describe(Node.Resource.Type, Pod.Resource.Type), failure);
    }).Verify(SweepDepth.Quick);

    [Theory]
    [InlineData("kube-node-lease", "its kubelet")]
    [InlineData(Kinds.HeartbeatNamespace, "its agent")]
    public Task Fence_of_a_machine_that_runs_with_a_wrong_clock(string leases, string witness) => new RefusalSweep(async run =>
    {
        run.ChangeNode("w1", "spec: {podCIDR: 10.200.1.0/24}");
        run.Every(TimeSpan.FromSeconds(10), () => run.Cluster.Apply($$"""
            {apiVersion: v1, kind: Namespace, metadata: {name: {{leases}} } }
            ---
            apiVersion: coordination.k8s.io/v1
            kind: Lease
            metadata: {name: w1, namespace: {{leases}} }
            spec: {renewTime: "{{run.Clock.GetUtcNow().AddDays(-1):s}}.000000Z"}
            """));
        run.Always("it is not fenced", () => !FenceTaints.IsFenced(run.Cluster.Find(Node.Resource, "w1")!));
        var failure = await Run(run, "fence", "w1", "--is-off");
        run.Check("the sign of life is named", run.Api.WasInjected || _error.Contains(witness, StringComparison.Ordinal));
        return new SweepOutcome("", failure);
    })
    {
        FailsWithoutFaults = true,
    }.Verify(SweepDepth.Quick);

    [Fact]
    public Task Resume() => new RefusalSweep(async run =>
    {
        run.Cluster.Install(Kinds.Hosts.Type);
        run.Cluster.DescribeMachines();
        run.Report("c0", "restoreEpoch: 1777600000");
        run.Report("w1", "restoreEpoch: 1777600000");
        var failure = await Run(run, "resume", "--yes");
        run.Check("every refusal is named", !run.Api.WasInjected || _error.Contains(Injection.Cause, StringComparison.Ordinal));
        return new SweepOutcome(run.Cluster.Describe(Kinds.Hosts.Type), failure);
    })
    {
        // The description only decides what is shown. Without it the command warns, and writes the same.
        Dispensable = RefusalSweep.IsDescription,
    }.Verify(SweepDepth.Full);

    [Theory]
    [InlineData("undo", "Undone")]
    [InlineData("commit", "Committed")]
    public Task End_of_a_trial(string wish, string goal) => new RefusalSweep(async run =>
    {
        const string Trial = "id: a, from: v1.36.3, to: v1.37.1";
        run.Cluster.Install(Kinds.Hosts.Type, Kinds.NodeUpgrades.Type);
        run.Cluster.DescribeMachines();
        run.Report("c0", $"trial: {{{Trial}, state: Running, programs: [kube-apiserver]}}");
        Enter("Running");
        run.Every(TimeSpan.FromSeconds(2.5), () => Enter(TrialCourse.IsAskedTo(wish, Upgrade()) ? goal : "Running"));
        var failure = await Run(run, "upgrade", wish);
        run.Check("success means that the trial is over", failure is not null || !TrialCourse.IsOpen(Upgrade().Status.Trial));
        return new SweepOutcome($"{Upgrade().Status.Trial!.Stage}", failure);

        NodeUpgrade Upgrade() => run.Cluster.Find(Kinds.NodeUpgrades, "next")!;

        void Enter(string stage) =>
            run.Cluster.Apply("NodeUpgrade", "next", $"spec: {{version: v1.37.1}}, status: {{trial: {{{Trial}, stage: {stage}}} }}");
    })
    {
        // The operator checks the roles of the machines itself.
        Dispensable = RefusalSweep.IsDescription,
    }.Verify(SweepDepth.Quick);

    public void Dispose() => File.Delete(_kubeconfig);

    /// <summary>A user who may only drain is warned that there is no forecast, and the drain goes on.</summary>
    private static bool IsForForecast(string request) => request.Split('/') is
    [
        .., "nodes" or "poddisruptionbudgets" or "persistentvolumes" or "persistentvolumeclaims" or "storageclasses" or "csinodes" or "namespaces",
    ];

    /// <returns>The command's error; null when it succeeded.</returns>
    private async Task<string?> Run(SweepRun run, params string[] words)
    {
        using var error = new StringWriter();
        var around = DaytwoProgram.Surroundings(TextWriter.Null, TextWriter.Synchronized(error), run.Clock) with
        {
            Api = (_, _) => new ApiLink(run.Api),
        };
        var code = await CommandRun.Invoke([.. words, "--kubeconfig", _kubeconfig], around);
        _error = error.ToString();
        return code == 0 ? null : _error;
    }
}
