using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Operator.Hosts;

namespace Daytwo.Operator.Tests.Hosts.Gating.Model;

/// <summary>
/// Does what it is told. Real agents check quorum and keys themselves; this one only refuses what the operator cannot know: a task from
/// before a restore, and stopping etcd after an accident that no report has shown.
/// </summary>
internal sealed class SimulatedAgent(SimulatedCluster cluster, SimulatedMachine machine)
{
    /// <summary>By the UIDs of tasks, as on a machine's disk.</summary>
    private readonly Dictionary<string, HostTaskStatus> _results = [];

    private (HostTask Task, DateTimeOffset Until)? _work;
    private DateTimeOffset _nextReport;

    public SimulatedMachine Machine => machine;

    public bool IsBusy => _work is not null;

    private DateTimeOffset Now => cluster.Now;

    public void Tick()
    {
        if (!machine.IsOn(Now) || !cluster.Api.Hosts.TryGetValue(machine.Name, out var host))
        {
            return;
        }

        if (_work is { } work && work.Until <= Now)
        {
            _results[work.Task.Metadata.Uid] = Finish(work.Task.Spec) with { CompletedAt = Now };
            // The operator may see the result before the report.
            (_work, machine.IsMemberStopped, _nextReport) = (null, false, Now + cluster.Some(0, 20));
        }

        if (cluster.Api.Tasks.GetValueOrDefault(machine.Name) is { } task && !TaskFollower.HasResult(task)
            && Next(task, host) is { } status && status.State != task.Status.State)
        {
            cluster.Api = cluster.Api.With(task with { Status = status });
        }

        if (_nextReport <= Now)
        {
            _nextReport = Now.AddMinutes(1);
            var report = machine.Report(Now) with { Defragmentation = host.Status.Defragmentation };
            cluster.Api = cluster.Api.With(host with { Status = report });
        }
    }

    /// <returns>Null when the task has to wait.</returns>
    private HostTaskStatus? Next(HostTask task, Host host)
    {
        if (_results.TryGetValue(task.Metadata.Uid, out var result))
        {
            return result;
        }

        if (IsBusy || (machine.IsController && cluster.AreControllersLocked))
        {
            return null;
        }

        if (task.Spec.RestoreEpoch != machine.RestoreEpoch)
        {
            return Failed("the cluster was restored since this was decided");
        }

        if (machine.RestoreEpoch > host.Spec.RestoreEpoch)
        {
            return null;
        }

        var stopsMember = machine.IsController
            && task.Spec is { Defragment: not null } or { Upgrade.Unit: "etcd.service" } or { Authority.Step: AuthorityStep.Trust };
        if (stopsMember && cluster.HasUnreportedAccident(machine, task))
        {
            return Failed("etcd would lose its quorum");
        }

        (_work, machine.IsMemberStopped) = ((task, Now + cluster.Some(10, 40)), stopsMember);
        if (task.Spec.Key is { } order)
        {
            machine.KeyFiles = machine.KeyFiles.SetItem(order.Name, Write(machine.KeyFiles[order.Name], order));
        }

        return new HostTaskStatus { State = HostTaskState.Running, Message = "works" };
    }

    /// <summary>A step that fails leaves the key files changed, and may leave a member down.</summary>
    private HostTaskStatus Finish(HostTaskSpec spec)
    {
        if (cluster.HasTrouble(oneIn: 8, $"the task of {machine.Name} fails"))
        {
            machine.BrokenUntil = machine.IsMemberStopped ? Now + cluster.Some(0, 600) : machine.BrokenUntil;
            return Failed("it did not work");
        }

        var done = new HostTaskStatus { State = HostTaskState.Succeeded, Message = "done" };
        switch (spec)
        {
            case { Key: { } key }:
                return Finish(key, done);
            case { Authority: { } authority }:
                return Finish(authority, done);
            case { Upgrade: { } upgrade }:
                machine.Versions = machine.Versions.SetItem(Path.GetFileNameWithoutExtension(upgrade.Unit), upgrade.Version[1..]);
                return done;
            case { Renew: not null }:
                var signing = machine.IsController ? machine : cluster.Any(cluster.Controllers.Where(one => one.IsOn(Now)));
                (machine.Issuer, machine.IssuedAt) = (signing.Signer, Now);
                return done;
            case { Defragment: not null }:
                machine.DatabaseBytes = SimulatedMachine.SmallDatabase;
                return done;
            default:
                Assert.NotNull(spec.Drill);
                return done;
        }
    }

    private HostKey Write(HostKey key, KeyOrder order) => order.Step switch
    {
        KeyStep.Prepare => key with { Previous = key.Previous ?? key.Active, Next = key.Next ?? cluster.NewKey() },
        KeyStep.Receive when Open(order.Sealed) is { } next => key with { Previous = key.Active, Next = next },
        KeyStep.Trust => key with { Trusted = [.. key.Trusted!.Union([order.Id!])], RestartPending = true },
        KeyStep.Use => key with { Active = order.Id, RestartPending = true },
        KeyStep.Drop => key with { Trusted = [.. key.Trusted!.Except([order.Id!])], Previous = null, Next = null, RestartPending = true },
        _ => key,
    };

    private HostTaskStatus Finish(KeyOrder order, HostTaskStatus done)
    {
        machine.LoadKeys();
        var key = machine.RunningKeys[order.Name];
        if (order.Step == KeyStep.Rewrite)
        {
            cluster.Api = cluster.Api with { StoredWith = [key.Active!] };
            return done with { Rewrite = new RewriteProgress { Left = 0, Revision = 7 } };
        }

        return order.Step == KeyStep.Receive ? Received(order.Sealed, done) : done with { Sealed = Seal(key.Next, order.Receivers) };
    }

    private HostTaskStatus Finish(AuthorityOrder order, HostTaskStatus done)
    {
        switch (order.Step)
        {
            case AuthorityStep.Prepare:
                machine.Successor ??= cluster.NewAuthority();
                return done with { Sealed = Seal(machine.Successor.Certificate + "," + machine.Successor.Cross, order.Receivers) };
            case AuthorityStep.Receive:
                if (Open(order.Sealed)?.Split(',') is [var certificate, var cross])
                {
                    machine.Successor = new HostAuthoritySuccessor { Certificate = certificate, Cross = cross };
                }

                return Received(order.Sealed, done);
            case AuthorityStep.Trust:
                machine.TrustedAuthorities = order.Certificates!;
                return done;
            default:
                if (SimulatedAuthorities.IdOf(machine.Signer) != order.Signer)
                {
                    (machine.Signer, machine.Successor) = (machine.Successor!.Certificate, new() { Certificate = machine.Signer });
                }

                return done;
        }
    }

    private static Dictionary<string, string>? Seal(string? secret, IReadOnlyDictionary<string, string>? receivers) =>
        receivers?.ToDictionary(receiver => receiver.Key, receiver => $"{receiver.Value}|{secret}");

    private string? Open(string? box) => box?.Split('|') is [var receiver, var secret] && receiver == machine.Identity ? secret : null;

    private HostTaskStatus Received(string? box, HostTaskStatus done)
    {
        Assert.True(Open(box) is not null, $"{machine.Name} got a key that was sealed for the machine that it replaces");
        return done;
    }

    private HostTaskStatus Failed(string why) => new() { State = HostTaskState.Failed, Message = why, CompletedAt = Now };
}
