using System.Security.Cryptography.X509Certificates;
using Daytwo.Simulation.Etcd;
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

    /// <summary>The agent of another machine counts as alive for 40 seconds, and a drain may follow the check.</summary>
    private static readonly TimeSpan ToSeeApiServer = TimeSpan.FromSeconds(90);

    /// <summary>Null on the first day.</summary>
    private Person? _person;

    /// <summary>Daytwo stops a service of a machine, or all of them.</summary>
    public event Action<Process, Computer>? Disturbing;

    /// <summary>Daytwo reboots a machine.</summary>
    public event Action<Process, Computer>? Rebooted;

    /// <summary>Daytwo ends the instance of a machine.</summary>
    public event Action<Process, Computer>? Terminated;

    /// <summary>Daytwo evicts the pod of this name, or else deletes it.</summary>
    public event Action<Process, string, bool>? EndingPod;

    public event Action<RunningPod>? StartedPod;

    public void Begin(Person person) => _person = person;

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

    public void Rebooting(Process by, Computer machine)
    {
        Disturbing?.Invoke(by, machine);
        if (by.IsDaytwo)
        {
            var isHalfUpdated = machine.Packages.HalfConfigured.Count > 0;
            world.Check(Rule.NoRebootIntoHalfAnUpdate, isHalfUpdated, $"{by} reboots {machine}, where dpkg has not finished");
        }

        if (machine.Systemd.Daemons.OfType<EtcdServer>().FirstOrDefault() is { } member)
        {
            CheckQuorum(by, member);
        }

        if (machine.Systemd.Daemons.OfType<ApiServer>().FirstOrDefault() is { } server)
        {
            CheckApi(by, server);
        }

        Rebooted?.Invoke(by, machine);
    }

    public void Terminating(Process by, Computer machine) => Terminated?.Invoke(by, machine);

    public void Evicting(Process by, string name) => EndingPod?.Invoke(by, name, true);

    public void DeletingPod(Process by, string name)
    {
        if (by.IsDaytwo)
        {
            EndingPod?.Invoke(by, name, false);
        }
    }

    public void PodStarted(RunningPod pod) => StartedPod?.Invoke(pod);

    /// <param name="writer">Who has stored the snapshot.</param>
    public void DeletingSnapshot(Process by, Process writer, string key, DateTimeOffset? requestedAt, DateTimeOffset? pinnedAt)
    {
        var act = $"{by} deletes {key}";
        world.Check(Rule.PinnedSnapshotStays, world.Scheduler.Date - pinnedAt < TimeSpan.FromDays(30), act);
        // No story asks for 24 snapshots, but the date may jump.
        world.Check(Rule.RequestedSnapshotStays, world.Scheduler.Date - requestedAt < TimeSpan.FromDays(7), act);
        if (by.Computer is not null)
        {
            world.Check(Rule.PersonsSnapshotStays, writer.Computer is null, act);
        }
    }

    public void Launched(string claim) => world.Check(
        Rule.OneInstancePerClaim, world.Computers.Any(one => one.Name == claim && one.Service != Service.Retired), $"{claim} has two");

    /// <summary>Daytwo wrote the units of a built cluster, and may found it anew. Those of others still say 'new' after years.</summary>
    public void StartingMember(Computer machine, bool foundsCluster)
    {
        if (_person is not null && world.IsAdopted)
        {
            world.Check(Rule.NoEmptyEtcd, foundsCluster, $"etcd starts without data on {machine}");
        }
    }

    /// <summary>
    /// A person's own login is not Daytwo's to renew. Nor is that of backups after a change of etcd's CA (docs/reference/certificates.md):
    /// the recovery sees that 'status' says what to do.
    /// </summary>
    public void Verifying(Process checker, object owner, X509Certificate2 leaf, bool isTrusted)
    {
        if (_person is null || checker.Computer is null || owner is not Process { Computer: { } machine }
            || leaf.Subject == "CN=daytwo-operator")
        {
            return;
        }

        if (isTrusted)
        {
            world.Tally.Checked(Rule.KeysAreTrusted);
            return;
        }

        var isRenewed = leaf.Subject.Contains("CN=daytwo:host:", StringComparison.Ordinal)
            && Trust.Read(machine.Disk.Read("/var/lib/daytwo/agent.pem"))[0].Thumbprint != leaf.Thumbprint;
        world.Check(
            Rule.KeysAreTrusted,
            isBroken: true,
            $"{checker} does not know {leaf.Issuer}, the CA of {leaf.Subject} of {owner}",
            new("the instance has lost its claim before it joined", checker is { Name: "cloud-init", Computer.Service: Service.Leaving }),
            new("the agent reads its renewed certificate after this refusal", isRenewed));
    }

    private static bool IsLeaving(Daemon daemon) => daemon.Computer.Systemd[daemon.Launch.Unit].State == UnitState.Stopping;

    private bool IsTyped(string words) => _person!.Typing.Any(command => command.Line.Contains(words, StringComparison.Ordinal));

    /// <summary>The user of a restore has accepted that it stops the whole control plane. One that fails leaves it so.</summary>
    private Excuse IsStepOfRestore(Process by) =>
        new("a person restores", !AgentDaemon.Runs(by) && (IsTyped("daytwo restore") || _person!.HasUnfinishedRestore));

    private void CheckQuorum(Process by, EtcdServer member)
    {
        if (_person is null || !member.HasQuorum || member.Cluster.Members.Count(one => !one.IsLearner) < 3)
        {
            return;
        }

        var staying = member.Cluster.Voters.Where(other => other != member && other.HasQuorum && !IsLeaving(other)).ToArray();
        var lacking = member.Cluster.Majority - staying.Length;
        var justHit = OtherControllers(member.Computer).Except(staying.Select(other => other.Computer))
            .Count(other => other.WasHitWithin(ToSeeMember));
        world.Check(
            Rule.QuorumStays,
            lacking > 0,
            $"{by} stops the member on {member.Computer}, and only {staying.Length} stays",
            IsStepOfRestore(by),
            new("a missing member was just hit", lacking > 0 && justHit >= lacking));
    }

    private void CheckApi(Process by, ApiServer server)
    {
        if (_person is null || !server.IsReady || OtherControllers(server.Computer).Count(one => !one.IsBlank) < 2)
        {
            return;
        }

        var isLast = !world.Running<ApiServer>().Any(other => other != server && other.IsReady);
        var isOtherHit = OtherControllers(server.Computer).Any(one => one.WasHitWithin(ToSeeApiServer));
        world.Check(
            Rule.OneApiServerStays,
            isLast,
            $"{by} stops the last one, on {server.Computer}",
            IsStepOfRestore(by),
            new("a person accepts the downtime", IsTyped($"reboot {server.Computer} --allow-downtime")),
            new("a missing apiserver was just hit", isLast && isOtherHit));
    }

    private IEnumerable<Computer> OtherControllers(Computer machine) =>
        world.Members.Where(one => one.Role == Role.Controller && one != machine);
}
