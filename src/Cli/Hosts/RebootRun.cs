using Daytwo.Bootstrap.Objects;
using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Operator.Draining;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.NodeUpgrades.Stages;
using Daytwo.Waiting;

namespace Daytwo.Cli.Hosts;

/// <summary>Carries out the steps of <see cref="TurnStages"/>. A worker that does not work afterwards stays cordoned.</summary>
/// <param name="machine">As the filter has left it.</param>
/// <param name="policy">Which pods may be evicted.</param>
/// <param name="limit">For each of the steps that wait.</param>
internal sealed class RebootRun(
    IApiTransport transport, ReportedHosts cluster, Host machine, DrainPolicy policy, TimeSpan limit, Surroundings around)
    : IAsyncDisposable
{
    /// <summary>The drain, the other machines, the reboot, the reports and the test.</summary>
    private const int StepsThatWait = 5;

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);
    private static readonly ResourceType Services = new("", "v1", "services", "Service", Namespaced: true);

    private readonly KubernetesClient _client = new(transport);
    private readonly string _name = machine.Metadata.Name;
    private readonly string _holder = ControlPlaneTurn.Identity(TaskFollower.RebootCommand);
    private readonly Poll _poll = new(around.Time, PollInterval, limit);
    private ControlPlaneTurn _turn = ControlPlaneTurn.None;
    private bool _hasCordoned;
    private string? _said;

    private DateTimeOffset Now => around.Time.GetUtcNow();

    private bool IsServer => HostOrders.NeedsTurn(machine) || machine.Program("haproxy") is not null || machine.Status.Etcd is not null;

    public async Task Run(bool allowsDowntime, CancellationToken ct)
    {
        var hosts = cluster.All;
        var node = (await _client.Get(Node.Resource, null, _name, ct)).OrNull();
        if (Refusal(hosts, node, allowsDowntime) is { } refusal)
        {
            throw new CliException($"{refusal}. Nothing was changed");
        }

        var test = await TestFor(node, hosts, ct);
        await Do(new HostTaskSpec { System = new SystemOrder { Step = SystemStep.Check, Reboots = true } }, ct);
        var drain = new DrainSpec { Force = policy.Force, DeleteLocalData = policy.DeleteLocalData };
        var spec = new NodeUpgradeSpec { Reboot = UpgradeReboot.Always, Drain = drain };
        var visit = new MachineVisit(spec, machine, new UpgradingHost { Name = _name, StartedAt = Now }, () => test)
        {
            Entry = new RunMachine { Name = _name },
            Node = node,
            Drain = node is null ? null : await PodsToMove(node, ct),
            AwaitsHealth = true,
            WaitLimit = limit,
        };
        // An earlier reboot that has failed or was killed has left this cordon, so it is no person's.
        var findsOwnCordon = node is not null && RebootMark.IsCordoned(node);
        try
        {
            if (findsOwnCordon)
            {
                await TakeCordon(ct);
            }

            visit = await Observe(visit, ct);
            while (TurnStages.Next(visit, Now) is { Stage: not TurnStage.Uncordon } step)
            {
                visit = await Observe(await Take(step, visit, ct), ct);
            }

            await Uncordon(ct);
        }
        catch when (_hasCordoned)
        {
            ClusterCommand.Warn(around, $"{_name} stays cordoned, unless somebody runs or has run 'kubectl uncordon {_name}'");
            await NoteFailure();
            throw;
        }

        var staysCordoned = node?.Spec?.Unschedulable == true && !findsOwnCordon;
        around.Output.WriteLine($"{_name} has rebooted and works{(staysCordoned ? "; it stays cordoned, as it was" : "")}");
    }

    public ValueTask DisposeAsync() => _turn.DisposeAsync();

    private string? Refusal(IReadOnlyList<Host> hosts, Node? node, bool allowsDowntime)
    {
        if (machine.Spec.Paused)
        {
            return $"spec.paused of Host {_name} is true";
        }

        if (RestoreHold.Of(hosts) is { } restored)
        {
            return restored;
        }

        if (machine.Status.BootID is null)
        {
            return $"the agent of {_name} has not reported yet";
        }

        if (machine.Health(Now).IsSilent)
        {
            return $"the agent of {_name} does not report, and only it can reboot the machine; 'daytwo status' shows what else helps";
        }

        if (node is null && machine.Program("kubelet") is not null)
        {
            return $"{_name} runs a kubelet, and no Node has that name, so it cannot be drained; 'kubectl get nodes' lists them";
        }

        return !allowsDowntime && Servers.Downtime(machine, hosts) is { } cause
            ? $"{cause}, so the API is down while it reboots; pods keep running. To accept that, add --allow-downtime"
            : null;
    }

    private async Task<MachineTest> TestFor(Node? node, IReadOnlyList<Host> hosts, CancellationToken ct)
    {
        if (node is null)
        {
            return new MachineTest();
        }

        if (!await Exists(NetworkTest.DaemonSets, Kinds.SecretsNamespace, NetworkTest.DaemonSet))
        {
            ClusterCommand.Warn(
                around, $"the pod network is not tested: the DaemonSet {NetworkTest.DaemonSet} is installed with NodeUpgrades");
            return new MachineTest();
        }

        return new MachineTest { ApiService = NetworkTest.ApiService(hosts), Dns = await Exists(Services, "kube-system", "kube-dns") };

        async Task<bool> Exists(ResourceType type, string ns, string name) =>
            (await _client.Get(AnyMetadata.Of(type), ns, name, ct)).OrNull() is not null;
    }

    /// <summary>Carries out a step, and waits for its end. Pods leave as with <c>daytwo drain</c>, whose options it has.</summary>
    private async Task<MachineVisit> Take(WorkerStep step, MachineVisit visit, CancellationToken ct)
    {
        switch (step)
        {
            case { Stage: TurnStage.Drain }:
                await Drain(visit.Node!, ct);
                return visit with { Drain = null, Progress = visit.Progress with { UpdatedAt = Now } };
            case { Fault: { } fault }:
                throw new CliException(MachineVisit.HasBegun(visit.Progress) ? $"{_name} has rebooted, and does not work: {fault}" : fault);
            case { Effect: MachineEffect.Order { Spec: { Reboot: not null } reboot } }:
                Say("reboot");
                var end = await Do(reboot, ct);
                Say("test");
                return visit.After(reboot, end, Now);
            case { Effect: MachineEffect.Order { Spec: var task } }:
                return visit.After(task, await Order(task, ct), Now);
            case { Effect: null }:
                Say(step.Message);
                await Task.Delay(PollInterval, around.Time, ct);
                return visit;
            default:
                throw new InvalidOperationException($"'daytwo reboot' cannot carry out {step.Effect}");
        }
    }

    /// <summary>Before each step, because an agent takes an order for an earlier boot as done, and the waits may be long.</summary>
    private async Task<MachineVisit> Observe(MachineVisit visit, CancellationToken ct)
    {
        if (MachineVisit.HasBegun(visit.Progress))
        {
            return await _poll.Retry(AfterReboot, ApiOutage.IsAfterRestart, ct);
        }

        var peers = IsServer ? new ReportedHosts(await _client.ListIfInstalled(Kinds.Hosts, ct), cluster.Source).All : [];
        return visit with { Host = await Reported(), Peers = [.. peers.Where(HostOrders.NeedsTurn)] };

        async Task<MachineVisit> AfterReboot() =>
            visit with { Host = await Reported(), Node = visit.Node is null ? null : await NamedMachine.FindNode(_client, _name, ct) };

        // A Host that was created anew says nothing yet, and would seem to need no reboot.
        async Task<Host> Reported() =>
            cluster.Filter(await NamedMachine.FindHost(_client, _name, ct)) is { Status.BootID: not null } host ? host : visit.Host;
    }

    /// <returns>Null when the pods stay.</returns>
    /// <exception cref="CliException">They can neither stay nor go.</exception>
    private async Task<Drain?> PodsToMove(Node node, CancellationToken ct)
    {
        var nodes = (await _client.List(Node.Resource, new ListRequest(), ct)).Required().All;
        if (node.Status?.Ready == true && PodDestinations.Awaited(_name, nodes)?.Metadata.Name is { } away)
        {
            throw new CliException(
                $"the pods of {_name} have nowhere to go while Daytwo has {away} cordoned for a reboot or an upgrade. Try again when "
                + $"{away} is back; if no reboot or upgrade is running, run 'kubectl uncordon {away}'. Nothing was changed");
        }

        if (!nodes.Any(other => other.Metadata.Name != _name && PodDestinations.IsOpen(other)))
        {
            Say("its pods stay and are restarted, because no other Node takes pods");
            return null;
        }

        if (node.Status?.Ready != true)
        {
            Say("its pods stay and are restarted, because its Node is not Ready and could not end them");
            return null;
        }

        var pods = await DrainedPods.On(_client, _name, ct);
        var plan = DrainPlan.Of(pods, policy);
        if (NodeDrain.Objection(plan) is { } objection)
        {
            throw new CliException($"{objection}. Nothing was changed");
        }

        await new DrainPreview(_client, around).WarnOfStranded(_name, plan, ct);
        return new Drain(pods, null, []);
    }

    private async Task Drain(Node node, CancellationToken ct)
    {
        if (node.Spec?.Unschedulable != true)
        {
            await TakeCordon(ct);
        }

        await new NodeDrain(_client, around.Time, Say).Run(_name, policy, limit, ct);
    }

    private Task TakeCordon(CancellationToken ct)
    {
        _hasCordoned = true;
        return Cordon(until: Now + (limit * StepsThatWait), ct);
    }

    /// <summary>A test of the pod network needs its pod on the Node.</summary>
    private async Task<TaskEnd> Order(HostTaskSpec task, CancellationToken ct)
    {
        if (task.System?.Test?.ApiService is null)
        {
            return await Do(task, ct);
        }

        // If somebody has deleted the Node meanwhile, the kubelet has registered a new one.
        var node = await NamedMachine.FindNode(_client, _name, ct);
        try
        {
            (await NetworkTest.Apply(_client, node, isWanted: true, owner: null, ct)).Required();
            return await Do(task, ct);
        }
        finally
        {
            (await NetworkTest.Apply(_client, node, isWanted: false, owner: null, CancellationToken.None)).Required();
        }
    }

    /// <summary>A Node that a person has cordoned stays so.</summary>
    private async Task Uncordon(CancellationToken ct)
    {
        if (_hasCordoned)
        {
            Say("uncordon");
            await Cordon(until: null, ct);
            _hasCordoned = false;
        }
    }

    /// <summary>The Lease is held from the first task on. It expires when the API is down, and is then taken again.</summary>
    private async Task<TaskEnd> Do(HostTaskSpec task, CancellationToken ct)
    {
        if (IsServer && (!_turn.IsHeld || _turn.Lost.IsCancellationRequested))
        {
            await _turn.DisposeAsync();
            _turn = await ControlPlaneTurn.Take(transport, _holder, around, ct);
        }

        var end = await NamedMachine.Run(_client, machine, task with { Holder = _holder }, limit, around, ct);
        return end.Kind == TaskEnding.Succeeded ? end : throw new CliException(end.Message);
    }

    /// <summary>Lets 'status' name the Node at once. If the API does not take this, it does so when the mark's time has passed.</summary>
    private async Task NoteFailure()
    {
        using var patience = new CancellationTokenSource(TimeSpan.FromSeconds(10), around.Time);
        try
        {
            if (RebootMark.IsCordoned(await NamedMachine.FindNode(_client, _name, patience.Token)))
            {
                await Cordon(until: Now, patience.Token);
            }
        }
        catch (Exception e) when (e is ApiErrorException or ApiUnreachableException or CliException or OperationCanceledException)
        {
            // The user must see why the reboot has failed.
        }
    }

    /// <summary>The mark comes and goes with the cordon, and tells other reboots and upgrades that it will pass.</summary>
    /// <param name="until">Null uncordons the Node.</param>
    private async Task Cordon(DateTimeOffset? until, CancellationToken ct)
    {
        var meta = new ObjectMetaWrite
        {
            Name = _name,
            Uid = (await NamedMachine.FindNode(_client, _name, ct)).Metadata.Uid,
            Annotations = until is { } end ? RebootMark.Until(end) : null,
        };
        var request = new ApplyRequest("daytwo-reboot", Force: true);
        var write = new NodeWrite(meta, until is null ? null : new NodeSpec { Unschedulable = true });
        (await _client.Apply(Node.Resource, null, _name, write, KubernetesJson.Default.NodeWrite, request, ct)).Required();
    }

    private void Say(string what)
    {
        if (what != _said)
        {
            around.Error.WriteLine($"{_name}: {_said = what}");
        }
    }
}
