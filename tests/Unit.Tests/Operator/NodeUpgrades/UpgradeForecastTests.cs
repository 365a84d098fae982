using System.Text.Json;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.NodePools.Pools;
using Daytwo.Operator.NodeUpgrades;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades;

public sealed class UpgradeForecastTests
{
    private static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly Host[] Machines =
        [Machine("c0", HostRole.Controller, "kube-apiserver"), Machine("w0", HostRole.Worker, "kubelet"), Machine("w1", HostRole.Worker, "kubelet")];

    [Fact]
    public void Steps_have_their_order_and_workers_their_pods()
    {
        var forecast = Of("v1.36.3", Machines, [PodOf("web", "w0", "ReplicaSet"), PodOf("log", "w0", "DaemonSet")]);

        Assert.Equal(
            [
                new UpgradeStep("c0", "kube-apiserver", "v1.35.4", 0), new UpgradeStep("w0", "kubelet", "v1.35.4", 1),
                new UpgradeStep("w1", "kubelet", "v1.35.4", 0),
            ],
            forecast.Steps);
        Assert.Empty(forecast.Blockers);
        Assert.InRange(forecast.Seconds, 30, 300);
    }

    [Fact]
    public void Apiserver_that_waits_for_its_watches_takes_a_minute_longer_unless_it_is_the_only_one()
    {
        var flags = new Dictionary<string, string> { ["shutdown-watch-termination-grace-period"] = "10s" };
        var slow = Machines[0];
        var quick = slow with { Status = slow.Status with { Programs = [slow.Status.Programs![0] with { Flags = flags }] } };
        var other = Machine("c1", HostRole.Controller, "kube-apiserver");

        Assert.Equal(60, Of("v1.36.3", [slow, other], []).Seconds - Of("v1.36.3", [quick, other], []).Seconds);
        Assert.Equal(Of("v1.36.3", [quick], []).Seconds, Of("v1.36.3", [slow], []).Seconds);
    }

    [Fact]
    public void Pods_add_their_grace_period()
    {
        var slow = PodOf("db", "w0", "StatefulSet");
        slow = slow with { Spec = slow.Spec! with { TerminationGracePeriodSeconds = 600 } };

        var forecast = Of("v1.36.3", Machines, [slow, PodOf("web", "w1", "ReplicaSet")]);

        Assert.Equal((630, 630), (forecast.GraceSeconds, forecast.Seconds - Of("v1.36.3", Machines, []).Seconds));
    }

    [Fact]
    public void Pods_that_fit_only_once_fit_for_each_worker()
    {
        Host[] machines = [.. Machines, Machine("w2", HostRole.Worker, "kubelet")];

        Assert.Empty(Blockers("v1.36.3", machines, [PodOf("a", "w0", "ReplicaSet", "3"), PodOf("b", "w1", "ReplicaSet", "3")]));
    }

    [Fact]
    public void Budgets_and_pods_that_never_leave_block_by_name()
    {
        var budget = new PodDisruptionBudget
        {
            Metadata = new ObjectMeta { Name = "db", Namespace = "default" },
            Spec = new PodDisruptionBudgetSpec { Selector = new LabelSelector { MatchLabels = new Dictionary<string, string> { ["app"] = "db" } } },
            Status = new PodDisruptionBudgetStatus { ExpectedPods = 1, DesiredHealthy = 1 },
        };

        Assert.Equal(
            ["PodDisruptionBudget/default/db", "Pod/default/alone"],
            Blockers("v1.36.3", Machines, [PodOf("db", "w0", "StatefulSet"), PodOf("alone", "w1", null)], budget).Select(blocker => blocker.Name));
    }

    [Fact]
    public void Pods_that_find_no_place_elsewhere_block()
    {
        PlacedPod[] pods = [PodOf("large", "w0", "ReplicaSet", "3"), PodOf("a", "w1", "ReplicaSet", "900m"), PodOf("b", "w1", "ReplicaSet", "200m")];

        var blocker = Assert.Single(Blockers("v1.36.3", Machines, pods), blocker => blocker.Name == "Capacity/w0");

        Assert.Equal("Capacity/w0", blocker.Name);
        Assert.StartsWith("default/large of w0 do not fit on the other nodes", blocker.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Budget_that_waits_for_a_successor_without_a_place_blocks()
    {
        var budget = new PodDisruptionBudget
        {
            Metadata = new ObjectMeta { Name = "all", Namespace = "default" },
            Spec = new PodDisruptionBudgetSpec { Selector = new LabelSelector() },
            Status = new PodDisruptionBudgetStatus { ExpectedPods = 3, CurrentHealthy = 3, DesiredHealthy = 2, DisruptionsAllowed = 1 },
        };
        PlacedPod[] pods = [PodOf("a", "w0", "ReplicaSet", "2"), PodOf("b", "w0", "ReplicaSet", "2"), PodOf("c", "w1", "ReplicaSet", "3")];

        Assert.Equal(
            ["PodDisruptionBudget/default/all", "Capacity/w0", "Capacity/w1"],
            Blockers("v1.36.3", Machines, pods, budget).Select(blocker => blocker.Name));
    }

    [Fact]
    public void Pod_with_a_local_volume_blocks_with_that_reason()
    {
        var db = PodOf("db", "w0", "StatefulSet");
        db = db with { Spec = db.Spec! with { Volumes = [new PodVolume { PersistentVolumeClaim = new ClaimedVolume { ClaimName = "data" } }] } };
        var volume = JsonSerializer.Deserialize(
            """
            {"metadata": {"name": "disk"}, "spec": {"claimRef": {"namespace": "default", "name": "data"}, "nodeAffinity": {"required":
              {"nodeSelectorTerms": [{"matchFields": [{"key": "metadata.name", "operator": "In", "values": ["w0"]}]}]}}}}
            """,
            PersistentVolume.Resource.Json)!;
        var load = new ClusterLoad([.. Machines[1..].Select(NodeOf)], [db], []) { Storage = new ClusterStorage([], [volume], [], []) };

        var blocker = Assert.Single(UpgradeForecast.Of(new NodeUpgradeSpec { Version = "v1.36.3" }, Machines, load, Now).Blockers);

        Assert.Equal("Capacity/w0", blocker.Reason);
        Assert.Contains("1 that cannot use its volume", blocker.Message, StringComparison.Ordinal);
    }

    /// <summary>They would not start: every release says with --help which flags it knows.</summary>
    [Fact]
    public void Flags_and_feature_gates_that_the_release_does_not_know_block()
    {
        var old = Machine("w0", HostRole.Worker, "kubelet", "1.36.3", new Dictionary<string, string>
        {
            ["containerd"] = "/run/containerd/containerd.sock",
            ["config.featureGates"] = "SidecarContainers=true,KubeletPodResources=true",
        });
        Host[] machines = [Machine("c0", HostRole.Controller, "kube-apiserver", "1.36.3"), old];

        Assert.Equal(
            ["FeatureGate/kubelet/SidecarContainers", "Flag/kubelet/containerd"],
            Blockers("v1.37.1", machines, []).Select(blocker => blocker.Name));
        Assert.Empty(Blockers("v1.36.9", machines, []));
    }

    [Theory]
    [InlineData("1.35.4", "v1.36.3", 2, "feature-gates", "KubeletPSI=False", "FeatureGate/kubelet/KubeletPSI")]
    [InlineData("1.35.4", "v1.36.3", 2, "feature-gates", "KubeletPSI=true", "")]
    [InlineData("1.34.3", "v1.35.4", 2, "pod-infra-container-image", "pause", "Flag/kubelet/pod-infra-container-image")]
    [InlineData("1.34.3", "v1.35.4", 1, "v", "2", "Cgroups/v1")]
    [InlineData("1.34.3", "v1.35.4", 1, "config.failCgroupV1", "false", "")]
    [InlineData("1.33.4", "v1.34.3", 1, "v", "2", "")]
    public void Kubelet_is_blocked_by_what_the_next_release_refuses(
        string running, string target, int cgroups, string flag, string value, string name)
    {
        var worker = Machine("w0", HostRole.Worker, "kubelet", running, new Dictionary<string, string> { [flag] = value });
        worker = worker with { Status = worker.Status with { CgroupVersion = cgroups } };

        var blockers = Blockers(target, [Machine("c0", HostRole.Controller, "kube-apiserver", running), worker], []);

        Assert.Equal(name, string.Concat(blockers.Select(blocker => blocker.Name)));
    }

    [Fact]
    public void Apis_that_the_release_removes_block_with_their_callers()
    {
        var server = Machine("c0", HostRole.Controller, "kube-apiserver", "1.36.3");
        server = server with
        {
            Status = server.Status with
            {
                DeprecatedApis =
                [
                    new HostDeprecatedApi { Name = "networking.k8s.io/v1beta1/ipaddresses", RemovedIn = "1.37", Callers = ["system:serviceaccount:cni:agent"] },
                    new HostDeprecatedApi { Name = "v1/later", RemovedIn = "1.40" },
                    new HostDeprecatedApi { Name = "v1/gone", RemovedIn = "1.36" },
                ],
            },
        };

        var blocker = Assert.Single(Blockers("v1.37.1", [server], []));

        Assert.Equal("API/networking.k8s.io/v1beta1/ipaddresses", blocker.Name);
        Assert.Contains("v1.37 removes it. Move its clients to a newer version of the API first: system:serviceaccount:cni:agent", blocker.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Certificates_and_disks_that_will_not_last_block()
    {
        var status = Machines[1].Status with { CertificatesExpireAt = Now.AddHours(20), FreeDiskBytes = 1 << 20 };
        var worker = Machines[1] with { Status = status };

        Assert.Equal(
            ["Disk/w0", "Certificates/w0"],
            Blockers("v1.36.3", [Machines[0], worker, Machines[2]], []).Select(blocker => blocker.Name));
    }

    [Theory]
    [InlineData("kube-apiserver", "Edited/kube-apiserver/c0")]
    [InlineData("etcd", null)]
    [InlineData("kubelet", null)]
    public void Edit_blocks_where_the_control_plane_would_start_with_it(string name, string? expected)
    {
        var hosts = Machines.Select(host => host with { Status = host.Status with { Programs = [.. host.Status.Programs!.Select(Edit)] } });

        Assert.Equal(expected, Blockers("v1.36.3", [.. hosts], []).SingleOrDefault()?.Name);

        HostProgram Edit(HostProgram program) => program.Name == name ? program with { Edited = "it has other flags" } : program;
    }

    [Fact]
    public void Program_that_daytwo_cannot_exchange_blocks()
    {
        var worker = Machines[1];
        worker = worker with
        {
            Status = worker.Status with { Programs = [.. worker.Status.Programs!.Select(program => program with { Fixed = "it is a snap" })] },
        };

        var blocker = Assert.Single(Blockers("v1.36.3", [Machines[0], worker, Machines[2]], []));

        Assert.Equal(("Program/kubelet/w0", "w0: kubelet cannot be upgraded: it is a snap"), (blocker.Name, blocker.Message));
    }

    [Fact]
    public void Machines_that_are_not_fit_block()
    {
        var silent = Machine("w1", HostRole.Worker, "kubelet");
        silent = silent with { Status = silent.Status with { ReportedAt = Now.AddHours(-1) } };

        Assert.Equal("Host/w1", Assert.Single(Blockers("v1.36.3", [.. Machines[..2], silent], [])).Name);
    }

    [Fact]
    public void Planned_restart_does_not_block()
    {
        var worker = Machine("w1", HostRole.Worker, "kubelet");
        var changing = new Condition { Type = ConditionTypes.Ready, Status = "False", Reason = HostReadyReasons.Changing };
        worker = worker with { Status = worker.Status with { Conditions = [changing] } };

        Assert.Empty(Blockers("v1.36.3", [.. Machines[..2], worker], []));
    }

    [Fact]
    public void Nodes_that_are_gone_or_have_other_names_block_before_anything_is_touched()
    {
        var nodes = Machines.Where(machine => machine.Status.Role == HostRole.Worker).Select(NodeOf).ToArray();
        var lost = new Node { Metadata = new ObjectMeta { Name = "old-worker" }, Status = new NodeStatus() };
        var renamed = nodes[0] with { Metadata = new ObjectMeta { Name = "10.0.0.20" } };

        Assert.Equal(["Node/old-worker"], Names([.. nodes, lost]));
        Assert.Equal(["Node/w0"], Names([renamed, .. nodes[1..]]));

        static IEnumerable<string> Names(Node[] nodes) => UpgradeForecast
            .Of(new NodeUpgradeSpec { Version = "v1.36.3" }, Machines, new ClusterLoad(nodes, [], []), Now).Blockers
            .Select(blocker => blocker.Reason!);
    }

    /// <summary>A DaemonSet upgrades it.</summary>
    [Fact]
    public void Proxy_that_no_service_runs_is_left_alone()
    {
        var worker = Machine("w1", HostRole.Worker, "kubelet");
        worker = worker with
        {
            Status = worker.Status with { Programs = [.. worker.Status.Programs!, new HostProgram { Name = "kube-proxy", Version = "1.35.4" }] },
        };

        Assert.Empty(Blockers("v1.36.3", [.. Machines[..2], worker], []));
    }

    [Fact]
    public void Release_out_of_reach_is_the_only_thing_that_is_said() =>
        Assert.Contains("cannot skip a minor version", Assert.Single(Blockers("v1.37.1", Machines, [])).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("1.7.28", "v2.0.7", ""), InlineData("1.7.28", "v2.3.2", ""), InlineData("2.3.2", "v2.4.2", "")]
    [InlineData("2.4.2", "v2.4.1", ""), InlineData("1.6.20", "v1.7.28", "")]
    [InlineData("1.7.28", "v2.4.2", "upgrade to v2.3 first"), InlineData("1.7.28", "v2.1.0", "upgrade to v2.0 first")]
    [InlineData("2.0.7", "v2.2.0", "upgrade to v2.1 first"), InlineData("2.4.2", "v2.3.2", "choose v2.4 or later")]
    public void Containerd_goes_only_the_steps_that_it_supports(string running, string target, string remedy) =>
        Assert.Equal(remedy, string.Concat(OfProgram("containerd", running, target).Select(blocker => blocker.Message.Split(": ")[1])));

    [Theory]
    [InlineData("1.7.28", "v2.0.0", "deprecation.runtime-v1", "removed in containerd v2.0.", "Deprecation/containerd/runtime-v1")]
    [InlineData("1.7.28", "v2.0.0", "deprecation.unknown", "cannot be read", "Deprecation/containerd/unknown")]
    [InlineData("1.7.28", "v1.7.30", "deprecation.unknown", "cannot be read", "")]
    [InlineData("1.7.28", "v2.3.2", "deprecation.cri-registry-mirrors", "will be removed in containerd v2.4.", "")]
    [InlineData("2.3.2", "v2.4.2", "deprecation.cgroup-v1", "will be removed in 2029", "")]
    [InlineData("2.1.0", "v2.0.7", "config.bin_dirs", "true", "Version")]
    public void Containerd_is_blocked_by_what_the_release_lacks(string running, string target, string flag, string value, string name) =>
        Assert.Equal(name, string.Concat(OfProgram("containerd", running, target, flag, value).Select(blocker => blocker.Name)));

    [Fact]
    public void Experimental_flags_block_the_etcd_that_has_none()
    {
        const string flag = "experimental-watch-progress-notify-interval";

        Assert.Equal("Flag/etcd/" + flag, Assert.Single(OfProgram("etcd", "3.6.16", "v3.7.1", flag)).Name);
        Assert.Empty(OfProgram("etcd", "3.5.35", "v3.6.16", flag));
    }

    [Theory]
    [InlineData(0, 9, 0), InlineData(9, 0, 1)]
    public void Disk_that_holds_the_programs_counts(long rootGiB, long programsGiB, int blockers)
    {
        var status = Machines[0].Status with { FreeDiskBytes = rootGiB << 30, FreeProgramDiskBytes = programsGiB << 30 };

        Assert.Equal(blockers, Blockers("v1.36.3", [Machines[0] with { Status = status }], []).Count);
    }

    private static IReadOnlyList<UpgradeBlocker> OfProgram(string name, string running, string target, string flag = "a", string value = "")
    {
        var spec = new NodeUpgradeSpec { Version = "v1.35.4", Etcd = target, Containerd = target };
        var machine = Machine("m0", HostRole.Etcd, name, running, new Dictionary<string, string> { [flag] = value });
        var forecast = UpgradeForecast.Of(spec, [Machines[0], machine], new ClusterLoad([], [], []), Now);
        return [.. forecast.Blockers.Select(UpgradeBlockers.ToStatus)];
    }

    private static IReadOnlyList<UpgradeBlocker> Blockers(
        string version, Host[] machines, PlacedPod[] pods, params PodDisruptionBudget[] budgets) =>
        [.. Of(version, machines, pods, budgets).Blockers.Select(UpgradeBlockers.ToStatus)];

    private static UpgradeForecast Of(string version, Host[] machines, PlacedPod[] pods, params PodDisruptionBudget[] budgets)
    {
        var nodes = machines.Where(machine => machine.Status.Role == HostRole.Worker).Select(NodeOf);
        return UpgradeForecast.Of(new NodeUpgradeSpec { Version = version }, machines, new ClusterLoad([.. nodes], pods, budgets), Now);
    }

    private static Host Machine(
        string name, HostRole role, string program, string version = "1.35.4", IReadOnlyDictionary<string, string>? flags = null) => new()
        {
            Metadata = new ObjectMeta { Name = name },
            Status = new HostStatus
            {
                Role = role,
                ReportedAt = Now,
                Programs = [new HostProgram { Name = program, Unit = program + ".service", Version = version, Flags = flags }],
            },
        };

    private static Node NodeOf(Host machine) => new()
    {
        Metadata = new ObjectMeta { Name = machine.Metadata.Name },
        Status = new NodeStatus { Ready = true, Allocatable = new Dictionary<string, string> { ["cpu"] = "4", ["pods"] = "110" } },
    };

    private static PlacedPod PodOf(string name, string node, string? owner, string cpu = "100m") => new()
    {
        Metadata = new ObjectMeta
        {
            Name = name,
            Namespace = "default",
            Labels = new Dictionary<string, string> { ["app"] = name },
            OwnerReferences = owner is null ? null : [new OwnerReference { Kind = owner, Name = name, Controller = true }],
        },
        Spec = new PlacedPodSpec
        {
            NodeName = node,
            Containers = [new PodContainer { Resources = new PodResources { Requests = new Dictionary<string, string> { ["cpu"] = cpu } } }],
        },
    };
}
