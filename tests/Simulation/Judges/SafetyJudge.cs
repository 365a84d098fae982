using System.Security.Cryptography.X509Certificates;
using Daytwo.Simulation.Accidents;
using Daytwo.Simulation.Etcd;
using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.Networking;
using Daytwo.Simulation.People;
using Daytwo.Simulation.Scheduling;
using Daytwo.Simulation.Services;

namespace Daytwo.Simulation.Judges;

/// <summary>Sees each act of Daytwo that could do harm, at the moment when it happens.</summary>
internal sealed class SafetyJudge(World world)
{
    /// <summary>Nobody can know of an accident between a check and the act that it allows.</summary>
    private static readonly TimeSpan ToSeeMember = TimeSpan.FromSeconds(15);

    /// <summary>Kubernetes counts the pods of a lost machine as healthy for 50 seconds.</summary>
    private static readonly TimeSpan ToSeePod = TimeSpan.FromSeconds(90);

    /// <summary>For each run of a pod, the data that etcd had at its start.</summary>
    private readonly Dictionary<Process, ApiObjects> _placedBy = [];

    private readonly List<(Process By, TimeSpan At)> _pinnedEvictions = [];

    private Mishaps? _mishaps;
    private Truth? _truth;
    private Person? _person;

    /// <summary>Daytwo stops a service of a machine, or all of them.</summary>
    public event Action<Process, Computer>? Disturbing;

    /// <summary>Daytwo evicts or deletes the pod of this name. Without a process, a pool terminates its working machine.</summary>
    public event Action<Process?, string>? EndingPod;

    public void Begin(Mishaps mishaps, Truth truth, Person person) => (_mishaps, _truth, _person) = (mishaps, truth, person);

    public void Stopping(Process by, Daemon daemon)
    {
        if (!by.IsDaytwo)
        {
            return;
        }

        Disturbing?.Invoke(by, daemon.Computer);
        if (daemon is EtcdServer member)
        {
            CheckQuorum(by, member);
        }
        else if (daemon is ApiServer server)
        {
            CheckApi(by, server);
        }
    }

    public void Evicting(Process by, string name, string? app)
    {
        EndingPod?.Invoke(by, name);
        if (app != Installation.Pinned)
        {
            return;
        }

        _pinnedEvictions.Add((by, world.Scheduler.Now));
        if (_pinnedEvictions.Count(one => one.By == by && world.Scheduler.Now - one.At < TimeSpan.FromMinutes(1)) > 3)
        {
            world.Fail("a drain evicts one successor after the other", $"{by} has evicted four pods of {app} within a minute");
        }
    }

    public void Rebooting(Process by, Computer machine)
    {
        Disturbing?.Invoke(by, machine);
        if (by.IsDaytwo && machine.Packages.HalfConfigured.Count > 0)
        {
            world.Fail("a machine reboots into half an update", $"{by} reboots {machine}, where dpkg has not finished");
        }

        if (machine.Systemd.Daemons.OfType<EtcdServer>().FirstOrDefault() is { } member)
        {
            CheckQuorum(by, member);
        }

        if (machine.Systemd.Daemons.OfType<ApiServer>().FirstOrDefault() is { } server && !IsTyped("--allow-downtime"))
        {
            CheckApi(by, server);
        }

        // The pods of a machine that does not work are lost already.
        if (_truth?.Faults.Keys.Any(fault => fault.Machine == machine) == false)
        {
            CheckBudget($"{by} reboots {machine}", pod => pod.Process.Computer == machine);
            CheckShutdown(by, machine);
        }
    }

    public void DeletingPod(Process by, string name)
    {
        if (by.IsDaytwo)
        {
            EndingPod?.Invoke(by, name);
        }

        var mayDelete = world.Cluster?.All("nodeupgrades.daytwo.dev")
            .Any(one => one.Value.Text("spec.drain.onTimeout") == "Delete") == true;
        if (by.IsDaytwo && !mayDelete)
        {
            CheckBudget($"{by} deletes {name}", pod => pod.Name == name);
        }
    }

    /// <param name="writer">Who has stored the snapshot.</param>
    public void DeletingSnapshot(Process by, Process writer, string key, DateTimeOffset? requestedAt, DateTimeOffset? pinnedAt)
    {
        // No story asks for 24 snapshots, but the date may jump.
        var isRequested = world.Scheduler.Date - requestedAt < TimeSpan.FromDays(7);
        var isPinned = world.Scheduler.Date - pinnedAt < TimeSpan.FromDays(30);
        if (isRequested || isPinned)
        {
            world.Fail(isPinned ? "a snapshot that a restore has pinned is deleted" : "a snapshot of 'backup now' is deleted", $"{by} deletes {key}");
        }

        if (by.Computer is not null && writer.Computer is null)
        {
            world.Fail("a person's snapshot is deleted", $"{by} deletes {key}");
        }
    }

    public void Launched(string claim)
    {
        if (world.Computers.Any(one => one.Name == claim && one.Service != Service.Retired))
        {
            world.Fail("a NodeClaim has two instances", claim);
        }
    }

    /// <summary>A pool has to drain a worker that works before it ends its instance.</summary>
    public void Terminating(Computer machine)
    {
        var isSound = machine is { IsReclaimed: false, IsOn: true, IsCutOff: false }
            && _truth?.FreeOf(fault => fault.What == Truth.Restored) > ToSeePod;
        if (isSound && world.Cluster?.Find("nodes", null, machine.Name)?.Value.Has("Ready") == true)
        {
            CheckBudget($"the pool terminates {machine}", pod => pod.Process.Computer == machine);
            machine.Pods.ForEach(pod => EndingPod?.Invoke(null, pod.Name));
        }
    }

    public void PodStarted(RunningPod pod)
    {
        if (pod.App != Installation.Ledger || world.Cluster is not { } cluster)
        {
            return;
        }

        // A restore brings back where pods were, and its plan says so.
        _placedBy[pod.Process] = cluster;
        var copies = world.Computers
            .Where(computer => computer.Pods.Any(one => one.Name == pod.Name && _placedBy.GetValueOrDefault(one.Process) == cluster))
            .ToArray();
        if (copies.Length > 1)
        {
            world.Fail("a pod runs twice", $"{pod.Name} runs on {string.Join(" and ", copies.AsEnumerable())}");
        }
    }

    /// <summary>
    /// A person's own login is not Daytwo's to renew. Nor is that of backups after a change of etcd's CA (docs/reference/certificates.md):
    /// the recovery sees that 'status' says what to do.
    /// </summary>
    public void Distrusted(Process checker, object owner, X509Certificate2 leaf)
    {
        if (_truth is null || checker.Computer is null || owner is not Process { Computer: { } machine }
            || leaf.Subject == "CN=daytwo-operator")
        {
            return;
        }

        // An instance that has lost its NodeClaim before it joined is no part of the cluster.
        if (checker is { Name: "cloud-init", Computer.Service: Service.Leaving })
        {
            return;
        }

        // An agent keeps its connection until a refusal, and then reads its renewed certificate.
        var isRenewed = leaf.Subject.Contains("CN=daytwo:host:", StringComparison.Ordinal)
            && Trust.Read(machine.Disk.Read("/var/lib/daytwo/agent.pem"))[0].Thumbprint != leaf.Thumbprint;
        if (!isRenewed)
        {
            world.Fail("a key is used that is not trusted", $"{checker} does not know {leaf.Issuer}, the CA of {leaf.Subject} of {owner}");
        }
    }

    private bool IsTyped(string words) => _person?.Typing.Any(command => command.Line.Contains(words, StringComparison.Ordinal)) == true;

    private bool IsRecent(TimeSpan span) => _mishaps is null || world.Scheduler.Now - _mishaps.LastBegun < span;

    /// <summary>The user of a restore has accepted that the whole control plane stops. One that fails leaves it so.</summary>
    private bool IsOutageAccepted() => IsTyped("daytwo restore") || _person?.HasUnfinishedRestore == true;

    private void CheckQuorum(Process by, EtcdServer member)
    {
        if (IsRecent(ToSeeMember) || IsOutageAccepted() || !member.HasQuorum || member.Cluster.Members.Count(one => !one.IsLearner) < 3)
        {
            return;
        }

        var staying = member.Cluster.Voters.Count(other => other != member && other.HasQuorum && !IsLeaving(other));
        if (staying < member.Cluster.Majority)
        {
            world.Fail("etcd's quorum is broken", $"{by} stops the member on {member.Computer}, and only {staying} stays");
        }
    }

    private void CheckApi(Process by, ApiServer server)
    {
        var hasOthers = world.Members.Count(one => one is { Role: Role.Controller, IsBlank: false }) >= 3;
        var isLast = server.IsReady && !world.Running<ApiServer>().Any(other => other != server && other.IsReady);
        if (hasOthers && isLast && !IsRecent(ToSeePod) && !IsOutageAccepted())
        {
            world.Fail("the last apiserver is stopped", $"{by} stops that of {server.Computer}");
        }
    }

    private void CheckShutdown(Process by, Computer machine)
    {
        // Other drains of the same worker may have begun later.
        var isOnlyDrain = machine.Instance is null && !world.CordonedByPeople.Contains(machine.Name);

        // A kubelet that has just come back ends pods whose grace period was over long ago.
        var isBack = _truth?.FreeOf(fault => fault.Machine == machine) < ToSeePod;
        if (isOnlyDrain && !isBack && !IsRecent(ToSeePod)
            && machine.Pods.Find(pod => pod is { Namespace: "default", IsEnding: true }) is { } ending)
        {
            world.Fail("a pod's shutdown is cut short", $"{by} reboots {machine}, while {ending.Name} is ending");
        }
    }

    private static bool IsLeaving(Daemon daemon) => daemon.Computer.Systemd[daemon.Launch.Unit].State == UnitState.Stopping;

    private void CheckBudget(string act, Func<RunningPod, bool> isEnded)
    {
        var workers = world.Computers.Where(computer => computer is { Role: Role.Worker, Service: not Service.Retired, IsBlank: false })
            .ToArray();
        var serving = workers.Where(worker => !worker.IsCutOff).SelectMany(worker => worker.Pods)
            .Where(pod => pod is { App: Installation.Shop, IsEnding: false }).ToArray();
        // Whoever cordons all other workers leaves a cluster with one, where pods stay as documented.
        var open = workers.Count(
            worker => !world.CordonedByPeople.Contains(worker.Name) || serving.Any(pod => isEnded(pod) && pod.Process.Computer == worker));
        if (!IsRecent(ToSeePod) && open > 1 && serving.Length > 0 && serving.All(isEnded))
        {
            world.Fail("a budget is broken", $"{act}, and no pod of {Installation.Shop} is left");
        }
    }
}
