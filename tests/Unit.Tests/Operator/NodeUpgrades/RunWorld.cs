using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Draining;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.NodeUpgrades.Trials;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades;

/// <summary>
/// Machines with one package, whose agents do what an upgrade orders. Names begin with w (worker), c (control plane), a (both) or lb.
/// It begins on Friday, 1 May 2026 at 12:00.
/// </summary>
internal sealed class RunWorld
{
    private const string Package = "debian/ssl";

    private readonly List<EtcdBackup> _oneOffs = [];
    private readonly List<HostTask> _tasks = [];
    private readonly List<NodeUpgrade> _others = [];
    private DateTimeOffset _now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);

    public RunWorld() => Upgrade = new NodeUpgrade { Metadata = new() { Name = "weekly", CreationTimestamp = _now } };

    public NodeUpgrade Upgrade { get; set; }

    public List<ModelMachine> Machines { get; } = [];

    /// <summary>The version of the package that the archive has.</summary>
    public string Offered { get; set; } = "1";

    /// <summary>The patch release that is old enough.</summary>
    public string Patch { get; set; } = "";

    /// <summary>The newest one. A rehearsal finds nothing in "clean", fails with "lost", and otherwise finds its name.</summary>
    public string? Snapshot { get; set; }

    public ModelBackup Backup { get; } = new();

    public List<(string Machine, string Step)> Happened { get; } = [];

    /// <summary>Says whether an effect is lost, as when the operator dies after writing the status.</summary>
    public Func<bool> LosesEffect { get; init; } = () => false;

    public int FailedRequests { get; set; }

    /// <summary>The upgrade as a backup has it.</summary>
    public NodeUpgrade? Saved { get; set; }

    public bool IsOverdue => RunSchedule.DueAt(Upgrade) < _now;

    public void Apply(NodeUpgradeSpec spec) =>
        Upgrade = Upgrade with { Spec = spec, Metadata = Upgrade.Metadata with { Generation = Upgrade.Metadata.Generation + 1 } };

    /// <summary>From now on the world is about a second upgrade.</summary>
    public void BeginAnother()
    {
        _others.Add(Upgrade);
        Upgrade = new NodeUpgrade { Metadata = new() { Name = "other", CreationTimestamp = _now } };
    }

    /// <summary>As 'daytwo upgrade undo' and 'commit' do.</summary>
    public void Ask(string wish)
    {
        var annotations = new Dictionary<string, string> { ["daytwo.dev/trial"] = TrialCourse.Request(wish, Upgrade) };
        Upgrade = Upgrade with { Metadata = Upgrade.Metadata with { Annotations = annotations } };
    }

    /// <summary>With 'daytwo resume'.</summary>
    public void Restore()
    {
        Upgrade = Saved!;
        Machines.ForEach(machine => machine.Epoch = _now.ToUnixTimeSeconds());
    }

    public void Delete() => Upgrade = Upgrade with { Metadata = Upgrade.Metadata with { DeletionTimestamp = _now } };

    public void Pass(TimeSpan time)
    {
        for (var end = _now + time; _now < end; _now += TimeSpan.FromSeconds(1))
        {
            var decision = UpgradeDecisions.Decide(Seen(), _now);
            Upgrade = Upgrade with { Status = decision.Status };
            if (decision.Effect is { } effect)
            {
                Act(effect);
            }
            else if (_tasks.FindIndex(task => task.Status.State == HostTaskState.Running && !Named(task).IsDown) is >= 0 and var next)
            {
                _tasks[next] = _tasks[next] with { Status = Do(Named(_tasks[next]), _tasks[next].Spec) with { CompletedAt = _now } };
            }
            else
            {
                _now = decision.WakeAt < end ? decision.WakeAt.Value : end;
            }
        }
    }

    public ModelMachine Named(string name) => Machines.Single(machine => machine.Name == name);

    private ModelMachine Named(IObject item) => Named(item.Metadata.Name);

    private void Act(MachineEffect effect)
    {
        switch (effect)
        {
            case UpgradeEffect.Several several:
                several.Effects.ToList().ForEach(Act);
                break;
            case not null when LosesEffect():
                break;
            case MachineEffect.Order { Host.Metadata.Name: var name } order:
                Assert.DoesNotContain(_tasks, task => task.Metadata.Name == name || (name[0] != 'w' && task.Metadata.Name[0] != 'w'));
                var spec = order.Spec with { RestoreEpoch = Named(name).Epoch };
                var running = new HostTaskStatus { State = HostTaskState.Running };
                _tasks.Add(new() { Metadata = new() { Name = name, CreationTimestamp = _now }, Spec = spec, Status = running });
                break;
            case UpgradeEffect.Rehearse rehearse:
                var source = new DrillOrder { Snapshot = rehearse.Backup.Status.LastSuccess!.Id! };
                Act(new MachineEffect.Order(rehearse.Host, new() { Rehearse = new() { Version = rehearse.Version, Source = source } }));
                break;
            case UpgradeEffect.BackUp backUp:
                Happened.Add(("c0", "back up"));
                var taken = new EtcdBackupStatus { LastSuccess = new() { Id = "clean", StartedAt = _now } };
                _oneOffs.Add(new() { Metadata = new() { Name = backUp.Name }, Spec = backUp.Spec, Status = taken });
                break;
            case UpgradeEffect.RequestRun request:
                Happened.Add(("etcd", "snapshot"));
                Backup.Request(request.At);
                break;
            case MachineEffect.Clear clear:
                _tasks.Remove(clear.Task);
                break;
            case UpgradeEffect.MarkForTest mark:
                (Named(mark.Node).IsMarked, Named(mark.Node).Owner) = (mark.IsWanted, Upgrade.Metadata.Name);
                break;
            case UpgradeEffect.Cordon cordon:
                if (Named(cordon.Node).IsUncordonedByHand)
                {
                    Happened.Add((cordon.Node.Metadata.Name, "cordon again"));
                }

                (Named(cordon.Node).IsCordoned, Named(cordon.Node).IsUncordonedByHand) = (true, false);
                Named(cordon.Node).Owner = Upgrade.Metadata.Name;
                break;
            case UpgradeEffect.Evict evict:
                Happened.Add((evict.Node.Metadata.Name, Named(evict.Node).HasLocalData ? "lose data" : "drain"));
                Named(evict.Node).HasPod = false;
                _now += Named(evict.Node).DrainTime;
                break;
            case UpgradeEffect.Uncordon { Node: var node }:
                Happened.Add((node.Metadata.Name, "uncordon"));
                (Named(node).IsCordoned, Named(node).HasPod) = (false, true);
                break;
            default:
                throw new InvalidOperationException($"{effect}");
        }
    }

    private HostTaskStatus Do(ModelMachine machine, HostTaskSpec task)
    {
        var done = new HostTaskStatus { State = HostTaskState.Succeeded };
        var agreed = task.System?.Packages?.GetValueOrDefault(Package);
        Assert.Equal(task.System?.Test?.ApiService is not null, machine.IsMarked);
        if (task.System?.Test is not null && machine.Version is "breaks-network" or "breaks-service")
        {
            return new HostTaskStatus { State = HostTaskState.Failed, Message = "it fails its test" };
        }

        switch (task)
        {
            case { Rehearse.Source.Snapshot: "lost" }:
                return Noted("rehearse") with { State = HostTaskState.Failed, Message = "the store lacks it" };
            case { Rehearse.Source.Snapshot: "crashing" }:
                Condition[] interrupted = [new() { Type = "Failed", Status = "True", Reason = HostTaskReasons.Interrupted }];
                return Noted("rehearse") with { State = HostTaskState.Failed, Message = "interrupted", Conditions = interrupted };
            case { Rehearse.Source.Snapshot: var data }:
                return Noted("rehearse") with { Rehearsal = new() { Findings = data == "clean" ? null : [new() { Name = data, Message = "a fault" }] } };
            case { Trial: { } trial }:
                return ModelTrial.Do(machine, trial, Machines) is { } fault
                    ? new HostTaskStatus { State = HostTaskState.Failed, Message = fault }
                    : Noted(trial.Program == "kube-scheduler" ? $"{trial.Step} scheduler" : $"{trial.Step}");
            case { MigrateFor: not null }:
                return Noted("migrate");
            case { CoreDNS: not null }:
                return Noted("CoreDNS");
            case { FindPatch: not null }:
                return done with { Release = Patch };
            case { System.Step: SystemStep.Check } when agreed is not null && agreed != (machine.Offered ?? agreed):
                return new HostTaskStatus { State = HostTaskState.Failed, Message = $"its mirror lacks {agreed}" };
            case { System: { Step: SystemStep.Check, Updates: not null } } when machine.Version != (machine.Offered ?? Offered):
                var found = new Dictionary<string, string> { [Package] = machine.Offered ?? Offered };
                return done with { System = new() { Outdated = true, Packages = found } };
            case { System.Step: SystemStep.Update } when agreed != (machine.Offered ?? agreed):
                return new HostTaskStatus { State = HostTaskState.Failed, Message = "that version is gone", System = new() { Refused = true, NeedsCheck = true } };
            case { System.Step: SystemStep.Update }:
                (machine.Version, machine.NeedsReboot) = (agreed!, true);
                return Noted($"install {agreed}");
            case { System.Step: SystemStep.Test }:
                return Noted("test");
            case { Upgrade: { } upgrade }:
                Assert.DoesNotContain(Machines, one => one.Trial?.Programs is not null);
                machine.Programs[Path.GetFileNameWithoutExtension(upgrade.Unit)] = upgrade.Version[1..];
                return Noted(upgrade.Version);
            case { Reboot: { } reboot } when reboot.BootID == $"{machine.Boots}":
                (machine.Boots, machine.NeedsReboot) = (machine.Boots + 1, false);
                machine.IsDown = machine.Version == "breaks-boot";
                return Noted("reboot") with { State = HostTaskState.Running };
            default:
                return done;
        }

        HostTaskStatus Noted(string step)
        {
            Happened.Add((machine.Name, step));
            return done;
        }
    }

    public UpgradeSeen Seen() => new(
        Upgrade,
        _others,
        [.. Machines.Select(machine => machine.Host(_now))],
        [.. Machines.Where(machine => machine.Programs.ContainsKey("kubelet")).Select(machine => machine.Node())],
        [.. _tasks],
        Machines.Where(machine => machine.IsCordoned)
            .ToDictionary(machine => machine.Name, machine => new Drain(machine.HasPod ? [machine.Pod()] : [], null, [])),
        [.. Rehearsed(), .. Backup.At(_now), .. _oneOffs],
        HasTurn: true)
    {
        Probe = new() { Requests = 100, Failed = FailedRequests, LastFault = "503" },
        Load = Upgrade is { Spec.Trial: not null, Status.StartedAt: null } ? new ClusterLoad([], [], []) : null,
        // As the operator reads them.
        Pods = Upgrade.Status is { StartedAt: null } or { Held: not null } ? [.. Machines.Select(machine => machine.Pod())] : [],
    };

    private EtcdBackup[] Rehearsed() => Snapshot is null
        ? []
        : [new() { Spec = new() { Store = new() { S3 = new() } }, Status = new() { LastSuccess = new() { Id = Snapshot } } }];
}

internal sealed class ModelMachine(string name)
{
    private readonly string _uid = $"{Guid.NewGuid()}";

    public string Name => name;

    public Dictionary<string, string> Programs { get; } = name[0] switch
    {
        'w' => new() { ["kubelet"] = "1.36.3" },
        'c' => new() { ["kube-apiserver"] = "1.36.3" },
        'a' => new() { ["kube-apiserver"] = "1.36.3", ["kubelet"] = "1.36.3" },
        _ => [],
    };

    public string Version { get; set; } = "1";

    /// <summary>What its own mirror has; null when that is the archive.</summary>
    public string? Offered { get; set; }

    public HostTrial? Trial { get; set; }

    public string[]? Alpha { get; set; }

    public string? Edited { get; set; }

    public long Epoch { get; set; }

    public int Boots { get; set; }

    public bool NeedsReboot { get; set; }

    public bool IsDown { get; set; }

    /// <summary>Whether its Node still says what it said before the first reboot.</summary>
    public bool HasStaleNode { get; set; }

    public bool IsCordoned { get; set; }

    public bool IsUncordonedByHand { get; set; }

    public bool IsMarked { get; set; }

    /// <summary>The upgrade that has cordoned or marked it.</summary>
    public string Owner { get; set; } = "";

    public bool HasPod { get; set; } = true;

    /// <summary>Whether its pod has an emptyDir volume on disk.</summary>
    public bool HasLocalData { get; set; }

    public TimeSpan DrainTime { get; set; }

    public string[]? Unfinished { get; set; }

    public Host Host(DateTimeOffset now) => new()
    {
        Metadata = new() { Name = name, Uid = _uid },
        Spec = new() { RestoreEpoch = Epoch },
        Status = new()
        {
            RestoreEpoch = Epoch,
            Role = name[0] switch { 'w' => HostRole.Worker, 'l' => HostRole.Balancer, _ => HostRole.Controller },
            BootID = $"{Boots}",
            Conditions = Version == "breaks-service" ? [new() { Type = "Ready", Status = "False", Message = "a service is down" }] : [],
            RebootRequired = NeedsReboot,
            UnfinishedPackages = Unfinished,
            ReportedAt = IsDown ? now.AddHours(-1) : now,
            Programs = [.. Programs.Select(one => new HostProgram
            {
                Name = one.Key,
                Unit = one.Key + ".service",
                Version = one.Value,
                Emulates = ModelTrial.MinorOf(this, one.Key),
                Alpha = Alpha,
                Edited = one.Key == Edited ? "its unit has other flags" : null,
            })],
            Trial = Trial,
        },
    };

    public Node Node()
    {
        (string Key, bool IsSet)[] marks = [("daytwo.dev/nodeupgrade", IsCordoned), ("daytwo.dev/network-test", IsMarked)];
        return new Node
        {
            Metadata = new() { Name = name, Annotations = marks.Where(mark => mark.IsSet).ToDictionary(mark => mark.Key, _ => Owner) },
            Spec = new() { Unschedulable = IsCordoned && !IsUncordonedByHand },
            Status = new() { Ready = !IsDown, NodeInfo = new() { KubeletVersion = "v" + Programs["kubelet"], BootId = $"{(HasStaleNode ? 0 : Boots)}" } },
        };
    }

    public PlacedPod Pod() => new()
    {
        Metadata = new() { Name = name, Namespace = "default", OwnerReferences = [new() { Kind = "ReplicaSet", Controller = true }] },
        Spec = new() { NodeName = name, Volumes = HasLocalData ? [new() { EmptyDir = new() }] : null },
    };
}
