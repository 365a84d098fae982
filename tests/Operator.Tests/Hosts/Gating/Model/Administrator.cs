using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Crds.Backups.Status;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;

namespace Daytwo.Operator.Tests.Hosts.Gating.Model;

/// <summary>The long operations, as a person asks for them.</summary>
internal enum Job
{
    Upgrade,
    EncryptionKey,
    ServiceAccountKey,
    Authority,
    Renewal,
    UrgentRenewal,
    Defragmentation,
    Drill,
    Apply,
    Replace,
    Restore,
}

/// <summary>
/// Creates objects and runs commands. A job is a sequence of conditions, each of which is awaited in turn; it has ended when the machines
/// show its result. Commands are models that ask the real gate.
/// </summary>
internal sealed class Administrator(SimulatedCluster cluster)
{
    private const string Apply = "daytwo cluster apply";
    private const string Replace = "daytwo cluster replace";

    /// <summary>The machine whose failures must be forgotten without a person's help.</summary>
    private string? _lost;

    private SimulatedApi Api { get => cluster.Api; set => cluster.Api = value; }

    private DateTimeOffset Now => cluster.Now;

    /// <param name="delay">Until it begins.</param>
    public IEnumerable<Func<bool>> Do(Job job, TimeSpan delay)
    {
        yield return After(delay);
        cluster.Tell($"{job} begins");
        foreach (var condition in Steps(job))
        {
            yield return condition;
        }

        cluster.Tell($"{job} has ended");
    }

    private IEnumerable<Func<bool>> Steps(Job job) => job switch
    {
        Job.Upgrade => [Upgrade],
        Job.EncryptionKey => [() => RotateKey(job, KeyName.Encryption)],
        Job.ServiceAccountKey => [() => RotateKey(job, KeyName.ServiceAccounts)],
        Job.Authority => [ReplaceAuthority],
        Job.Renewal => Renew(job, days: 300, "c0", "c2", "w1"),
        Job.UrgentRenewal => Renew(job, days: 360, "c1", "w0"),
        Job.Defragmentation => Defragment(),
        Job.Drill => [Drill],
        Job.Apply => RestartMembers(),
        Job.Replace => ReplaceController(),
        _ => RestoreSnapshot(),
    };

    private bool Upgrade()
    {
        var upgrade = Api.Upgrade ?? new NodeUpgrade
        {
            Metadata = Metadata(Job.Upgrade),
            Spec = new NodeUpgradeSpec { Version = "v1.36.2", Etcd = "v3.6.2" },
        };
        if (upgrade.Status.Failure is { } failure && failure.Host != _lost && cluster.Random.Next(20) == 0)
        {
            upgrade = Retried(upgrade);
        }

        Api = Api with { Upgrade = upgrade };
        return upgrade.Status.Phase == UpgradePhase.Complete
            && cluster.Machines.SelectMany(machine => machine.Versions.Values).All(version => version is "1.36.2" or "3.6.2");
    }

    private NodeUpgrade Retried(NodeUpgrade upgrade)
    {
        cluster.Tell("the spec of the upgrade changes");
        return upgrade with { Metadata = upgrade.Metadata with { Generation = upgrade.Metadata.Generation + 1 } };
    }

    private bool RotateKey(Job job, KeyName name) =>
        Rotation(job, new CertRotationSpec { Key = name }).Authority?.Phase == AuthorityPhase.Complete
        && cluster.Controllers.All(machine => machine.RunningKeys[name].Trusted is [not SimulatedMachine.OldKey]);

    private bool ReplaceAuthority() =>
        Rotation(Job.Authority, new CertRotationSpec { Authority = AuthorityName.Etcd, DistrustOld = true }).Authority?.Phase
            == AuthorityPhase.Complete
        && cluster.Machines.All(machine => machine.TrustedAuthorities is [var only] && only != SimulatedAuthorities.Old);

    private IEnumerable<Func<bool>> Renew(Job job, int days, params string[] names)
    {
        var machines = cluster.Machines.Where(machine => names.Contains(machine.Name));
        foreach (var machine in machines)
        {
            machine.IssuedAt = Now.AddDays(-days);
        }

        yield return () => Rotation(job, new CertRotationSpec { Hosts = names }).Due == 0
            && machines.All(machine => machine.IssuedAt >= SimulatedCluster.Start);
    }

    private IEnumerable<Func<bool>> Defragment()
    {
        foreach (var machine in cluster.Controllers)
        {
            machine.DatabaseBytes = 4 * SimulatedMachine.SmallDatabase;
        }

        yield return () => cluster.Controllers.All(machine => machine.DatabaseBytes == SimulatedMachine.SmallDatabase);
    }

    /// <summary>One that fails has ended, too: the next one comes by its schedule.</summary>
    private bool Drill()
    {
        var backup = Api.Backup ?? new EtcdBackup
        {
            Metadata = Metadata(Job.Drill),
            Spec = new EtcdBackupSpec { Schedule = "@hourly", Drill = new DrillSpec { Schedule = "0 4 * * 0" } },
            Status = new EtcdBackupStatus { LastSuccess = new LastSuccess { Id = "snapshot" } },
        };
        Api = Api with { Backup = backup };
        return backup.Status.LastDrill?.CompletedAt is not null;
    }

    /// <summary>An apply that changes a flag of etcd. It is repeated until the gate lets it, and asks before each stop.</summary>
    private IEnumerable<Func<bool>> RestartMembers()
    {
        yield return () => Blocker(OperationKind.Apply) is null && Take(Apply);
        foreach (var name in cluster.Controllers.Select(machine => machine.Name).ToArray())
        {
            // It cannot reach a machine that is off, and stops.
            yield return () => cluster.Controllers.All(other => !other.HasAccident(Now)) || _lost is not null;
            if (cluster.Controllers.Any(other => other.HasAccident(Now)))
            {
                break;
            }

            var machine = cluster.Controllers.Single(one => one.Name == name);
            machine.IsMemberStopped = true;
            yield return After(cluster.Some(10, 40));
            machine.IsMemberStopped = false;
        }

        Api = Api with { LeaseHolder = null };
    }

    /// <summary>A machine is lost for good, if possible in the middle of its task. Nothing else goes wrong from then on.</summary>
    private IEnumerable<Func<bool>> ReplaceController()
    {
        var lost = cluster.Controllers.FirstOrDefault(machine => machine.IsMemberAway(Now))
            ?? cluster.Controllers.FirstOrDefault(machine => Api.Tasks.ContainsKey(machine.Name))
            ?? cluster.Any(cluster.Controllers);
        (_lost, cluster.TroublesLeft) = (lost.Name, 0);
        cluster.TurnOff(lost, DateTimeOffset.MaxValue);
        cluster.Tell($"{lost.Name} is lost");
        yield return After(cluster.Some(10, 400));

        Assert.Null(Blocker(OperationKind.Replace));
        yield return () => !cluster.AreControllersLocked;
        var patience = Now.AddMinutes(2);
        yield return () => Take(Replace, stranded: Api.Tasks.GetValueOrDefault(lost.Name)?.Spec.Holder) || Now > patience;
        Assert.True(Api.LeaseHolder == Replace, $"replace does not get the Lease from {Api.LeaseHolder}");
        if (Api.Tasks.GetValueOrDefault(lost.Name) is { } task)
        {
            var removed = new Dictionary<string, string> { [TaskFollower.AbandonedAnnotation] = TaskFollower.Removed };
            Api = Api.With(task with { Metadata = task.Metadata with { Annotations = removed } });
            yield return After(cluster.Some(0, 20));
        }

        Api = Api.WithoutTask(lost.Name) with { Hosts = Api.Hosts.Remove(lost.Name) };
        yield return After(cluster.Some(0, 20));
        cluster.CreateHost(lost.Name);
        yield return After(cluster.Some(30, 120));
        cluster.SetUp(Successor(lost));
        cluster.Tell($"{lost.Name} is replaced");
        Api = Api.With(Api.Hosts[lost.Name] with { Spec = new HostSpec { RestoreEpoch = lost.RestoreEpoch } }) with { LeaseHolder = null };
    }

    /// <summary>It gets the keys of a machine that has the new ones, and the oldest release of each program.</summary>
    private SimulatedMachine Successor(SimulatedMachine lost)
    {
        var others = cluster.Controllers.Where(machine => machine.Name != lost.Name).ToArray();
        var model = others.MaxBy(one => one.KeyFiles.Values.Count(key => key.Next is not null) + (one.Successor is null ? 0 : 1))!;
        var successor = model with { Name = lost.Name, CreatedAt = Now, Issuer = model.Signer, IssuedAt = Now };
        foreach (var program in model.Versions.Keys)
        {
            successor.Versions = successor.Versions.SetItem(program, others.Min(machine => machine.Versions[program])!);
        }

        successor.LoadKeys();
        return successor;
    }

    /// <summary>
    /// The API goes back by some minutes, in the middle of whatever runs. The machines' files do not. A restore takes no Lease: it locks
    /// the control plane machines, and the operator goes on while the snapshot is sent to them.
    /// </summary>
    private IEnumerable<Func<bool>> RestoreSnapshot()
    {
        var snapshot = Api;
        yield return After(cluster.Some(10, 240));
        Assert.Null(Blocker(OperationKind.Restore));
        yield return () => Api.LeaseHolder is not (Apply or Replace) && cluster.LockControllers();
        yield return After(cluster.Some(10, 120));
        yield return () => cluster.Controllers.All(machine => machine.IsOn(Now)) || _lost is not null;
        cluster.IsRestoring = true;
        yield return After(cluster.Some(30, 90));

        // Giving retired keys back is not modelled, so a snapshot that would need it is passed over for the newest one.
        var isReadable = cluster.Controllers.All(one => snapshot.StoredWith.All(one.KeyFiles[KeyName.Encryption].Trusted!.Contains));
        (Api, cluster.IsRestoring) = ((isReadable ? snapshot : Api) with { LeaseHolder = null }, false);
        cluster.AreControllersLocked = false;
        cluster.Tell("the snapshot is restored");
        foreach (var machine in cluster.Machines)
        {
            machine.RestoreEpoch = 1;
        }

        yield return () => Api.Hosts.Values.All(host => host.Status.RestoreEpoch == 1) || _lost is not null;
        Api = Api.Hosts.Values.Aggregate(Api, (api, host) => api.With(host with { Spec = new HostSpec { RestoreEpoch = 1 } }));
        // The snapshot may have an upgrade that had stopped, and that a person has retried since.
        if (Api.Upgrade is { Status.Failure: not null } stopped)
        {
            Api = Api with { Upgrade = Retried(stopped) };
        }
    }

    /// <summary>Creates it if it is missing, as after a restore.</summary>
    private CertRotationStatus Rotation(Job job, CertRotationSpec spec)
    {
        if (!Api.Rotations.TryGetValue(job.ToString(), out var rotation))
        {
            Api = Api.With(rotation = new CertRotation { Metadata = Metadata(job), Spec = spec });
        }

        return rotation.Status;
    }

    private Operation? Blocker(OperationKind kind) => cluster.Gate(Api.UnderWay(Now)).Blocker(kind, name: "");

    /// <param name="stranded">A holder from whom the Lease may be taken.</param>
    private bool Take(string command, string? stranded = null)
    {
        var isFree = !cluster.AreControllersLocked && (Api.LeaseHolder is null || Api.LeaseHolder == stranded);
        Api = isFree ? Api with { LeaseHolder = command } : Api;
        return isFree;
    }

    private Func<bool> After(TimeSpan time)
    {
        var end = Now + time;
        return () => Now >= end;
    }

    private ObjectMeta Metadata(Job job) => new() { Name = job.ToString(), Generation = 1, CreationTimestamp = Now };
}
