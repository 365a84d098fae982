using Daytwo.Embedded.Store;
using Daytwo.Simulation.Etcd;
using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.Scheduling;
using Daytwo.Simulation.Services;

namespace Daytwo.Simulation.Judges;

/// <summary>Something that is really broken.</summary>
/// <param name="Machine">Null for the store and the operator.</param>
/// <param name="MustShow">False for what Daytwo cannot see, or need not tell.</param>
internal sealed record Fault(Computer? Machine, string What, bool MustShow = true)
{
    public override string ToString() => Machine is null ? What : $"{Machine}: {What}";
}

/// <summary>What is broken and since when, read from the simulated world itself.</summary>
/// <remarks>One fault is Daytwo's own report: 'status' must not overlook a backup that calls itself Degraded.</remarks>
internal sealed class Truth(World world)
{
    public const string LostSnapshot = "the store has lost the newest snapshot";
    public const string BrokenStore = "the store does not work";
    public const string Away = "it is off or cut off";
    public const string NotRunning = "does not run";
    public const string WrongClock = "its clock is wrong";
    public const string Expiring = "a certificate expires within two weeks";
    public const string Degraded = "the EtcdBackup reports a fault";
    public const string NoOperator = "no operator runs";
    public const string Restored = "a restore waits for 'resume'";

    private static readonly TimeSpan LongAgo = TimeSpan.FromDays(-1);

    private readonly Dictionary<Fault, TimeSpan> _lastSeen = [];
    private readonly Dictionary<string, TimeSpan> _lastTask = [];

    /// <summary>For each lost snapshot, the EtcdBackup that has known it.</summary>
    private readonly Dictionary<string, string?> _lossWitnesses = [];

    /// <summary>The machines whose last task has failed.</summary>
    private readonly HashSet<string> _givenUp = [];

    private ApiObjects? _served;

    /// <summary>When the API last began to serve other data, by a restore or its undo.</summary>
    public TimeSpan RestoredAt { get; private set; } = LongAgo;

    /// <summary>When the first fault of the story began; zero before.</summary>
    public TimeSpan FirstFaultAt { get; private set; }

    /// <summary>The present faults, and when each began.</summary>
    public Dictionary<Fault, TimeSpan> Faults { get; } = [];

    public static string[] UnitsOf(Role role) => role switch
    {
        Role.Balancer => ["daytwo-agent", "haproxy"],
        Role.Controller => ["daytwo-agent", "etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"],
        _ => ["daytwo-agent", "containerd", "kubelet", "kube-proxy"],
    };

    public static string[] UnitsOf(Computer machine) =>
        machine.HasStaticPods ? [.. UnitsOf(machine.Role), "containerd", "kubelet"] : UnitsOf(machine.Role);

    public static bool AwaitsResume(StoredObject host) =>
        (host.Value.Number("status.restoreEpoch") ?? 0) > (host.Value.Number("spec.restoreEpoch") ?? 0);

    /// <summary>For how long no such fault has existed.</summary>
    public TimeSpan FreeOf(Func<Fault, bool> counts) =>
        world.Scheduler.Now - _lastSeen.Where(seen => counts(seen.Key)).Select(seen => seen.Value).DefaultIfEmpty(LongAgo).Max();

    /// <summary>Whether the machine has had a task since then.</summary>
    public bool HadTask(Computer machine, TimeSpan since) => _lastTask.GetValueOrDefault(machine.Name, LongAgo) >= since;

    public async Task Watch()
    {
        world.Changed += NoteResult;
        while (true)
        {
            Refresh();
            await Process.Current.Sleep(2);
        }
    }

    /// <summary>A judge calls it before a verdict, since a fault may have ended a moment ago.</summary>
    public void Refresh()
    {
        var (now, present) = (world.Scheduler.Now, Look().ToArray());
        Array.ForEach([.. Faults.Keys.Except(present)], cured => Faults.Remove(cured));
        FirstFaultAt = _lastSeen.Count == 0 && present.Length > 0 ? now : FirstFaultAt;
        foreach (var fault in present)
        {
            Faults.TryAdd(fault, now);
            _lastSeen[fault] = now;
        }

        if (world.Cluster is { } served && served != _served)
        {
            (RestoredAt, _served) = (_served is null ? LongAgo : now, served);
        }

        Array.ForEach(world.Cluster?.All(Collections.Tasks) ?? [], task => _lastTask[task.Name] = now);
        foreach (var pod in present.Where(fault => fault.What is Away or WrongClock).SelectMany(fault => fault.Machine!.Pods))
        {
            world.Hindrances.Note(pod.Process);
        }
    }

    private void NoteResult(Change change)
    {
        if (change.Collection == Collections.Tasks)
        {
            var (name, task) = (change.Object.Name, change.Object.Value);
            // A task that a restore has brought back is refused, and has not been tried.
            var isObsolete = task.Text("status.message")?.Contains("was restored from a backup", StringComparison.Ordinal) == true;
            _ = task.Text("status.state") == "Failed" && !isObsolete ? _givenUp.Add(name) : _givenUp.Remove(name);
        }
    }

    /// <summary>A worker of a pool counts from when it has joined until it is told to leave.</summary>
    private void NoteService(Computer computer)
    {
        if (computer.Instance is null || world.Cluster is not { } cluster)
        {
            return;
        }

        var claim = cluster.Find(Collections.Claims, null, computer.Name)?.Value;
        if (claim is null || claim.IsDeleted() || computer.IsReclaimed)
        {
            computer.Service = Service.Leaving;
        }
        else
        {
            computer.Service = claim.At("status.readyAt") is null ? Service.Joining : Service.Member;
        }
    }

    private IEnumerable<Fault> Look()
    {
        foreach (var computer in world.Computers.Where(one => one.Service != Service.Retired))
        {
            NoteService(computer);
            foreach (var fault in Of(computer))
            {
                yield return fault;
            }
        }

        if (!world.Computers.Any(computer => !computer.IsCutOff && computer.Pods.Any(pod => pod.App == OperatorContainer.App)))
        {
            yield return new Fault(null, NoOperator);
        }

        if (world.Cluster?.All(Collections.Hosts).Any(AwaitsResume) == true)
        {
            yield return new Fault(null, Restored);
        }

        var backup = world.Cluster?.Find(Collections.Backups, null, People.Installation.Backup)?.Value;
        var prefix = backup.Text("spec.store.s3.prefix");
        var isPromised = backup.At("spec.schedule") is not null && !backup.Is("spec.suspend") && !backup.IsDeleted();
        if (!world.Store.Works)
        {
            yield return new Fault(null, BrokenStore, isPromised);
        }

        if (backup.Has("Degraded") && backup.Condition("Degraded").Text("reason") != "ClusterRestored")
        {
            yield return new Fault(null, Degraded, isPromised);
        }

        if (world.Store.LostSnapshot is { } lost)
        {
            // An object that the operator first sees after the loss has promised nothing yet. One without a success of its own knows the
            // snapshot only in the memory of a running operator, which reads a garbled manifest again after five minutes.
            var isUnread = world.Store.WasGarbledWithin(lost, TimeSpan.FromMinutes(5));
            var isForgotten = backup.At("status.lastSuccess") is null
                && (isUnread || Faults.Keys.Any(fault => fault.What is NoOperator or Away));
            _lossWitnesses.TryAdd(lost, backup.At("status.conditions") is null || isForgotten ? null : backup.Text("metadata.uid"));
            var isKnown = lost.StartsWith(prefix + "/", StringComparison.Ordinal) && _lossWitnesses[lost] == backup.Text("metadata.uid");
            yield return new Fault(null, LostSnapshot, isPromised && isKnown);
        }
    }

    private IEnumerable<Fault> Of(Computer computer)
    {
        if (computer.Service != Service.Member || computer.IsUnknown)
        {
            yield return new Fault(computer, "it is joining or leaving", MustShow: false);
            yield break;
        }

        if (!computer.IsOn || computer.IsCutOff)
        {
            yield return new Fault(computer, Away);
            yield break;
        }

        foreach (var unit in UnitsOf(computer))
        {
            if (computer.Systemd[unit] is not { State: UnitState.Active, Daemon: { IsResponsive: true } daemon } service
                || service.FailsToStart)
            {
                yield return new Fault(computer, $"{unit} {NotRunning}");
            }
            else if (daemon is EtcdServer { HasQuorum: false } or ApiServer { Works: false })
            {
                yield return new Fault(computer, $"{unit} does not work");
            }
            else if (daemon is ApiServer { HasStaleWatches: true } or ApiClientDaemon { Cluster: null })
            {
                yield return new Fault(computer, $"{unit} has no current objects", MustShow: false);
            }
        }

        if (_givenUp.Contains(computer.Name) && !world.CordonedByPeople.Contains(computer.Name)
            && world.Cluster?.Find("nodes", null, computer.Name)?.Value.Is("spec.unschedulable") == true)
        {
            yield return new Fault(computer, "a failed task has left it cordoned");
        }

        // Reading certificates every two seconds would slow every run.
        if (world.Scheduler.Date - Scheduler.Start > TimeSpan.FromDays(60)
            && Certificates.FirstEnd(computer) < world.Scheduler.Date + TimeSpan.FromDays(13))
        {
            yield return new Fault(computer, Expiring);
        }

        if (world.Scheduler.Date - Scheduler.Start > TimeSpan.FromDays(60) && Certificates.HasLostLogin(computer, world.Scheduler.Date))
        {
            yield return new Fault(computer, "the certificate of its agent is not valid");
        }

        if (computer.IsNode && world.Cluster is { } cluster && cluster.Find("nodes", null, computer.Name) is null)
        {
            yield return new Fault(computer, "it has no Node", MustShow: false);
        }

        if (computer.Disk.IsFull)
        {
            yield return new Fault(computer, "its disk is full");
        }

        if (computer.ClockError != TimeSpan.Zero)
        {
            yield return new Fault(computer, WrongClock);
        }

        if (computer.Packages.HalfConfigured.Count > 0 && !computer.Systemd.Daemons.OfType<PackageJob>().Any())
        {
            yield return new Fault(computer, "an update has left its packages half configured");
        }
    }
}
