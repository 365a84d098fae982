using System.Collections.Immutable;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Runtime.Conditions;

namespace Daytwo.Operator.Tests.Hosts.Gating.Model;

/// <summary>
/// Three control plane machines, two workers and the operator, in steps of ten seconds. A seed decides everything that is left to chance.
/// After every step it checks that at most one member of etcd is away, and that whatever key or CA is in use is trusted everywhere.
/// </summary>
internal sealed class SimulatedCluster
{
    public static readonly DateTimeOffset Start = new(2026, 5, 4, 12, 0, 0, TimeSpan.Zero);

    private readonly SimulatedAgent[] _agents;
    private readonly SimulatedOperator _operator;

    /// <summary>By the UID of a task: the machines that were well by their reports when it was ordered.</summary>
    private readonly Dictionary<string, string[]> _lookedWell = [];

    private int _keys;
    private int _authorities;
    private bool _hasLostPower;

    public SimulatedCluster(int seed)
    {
        (Random, _operator) = (new Random(seed), new SimulatedOperator(this));
        _agents = [.. ((string[])["c0", "c1", "c2", "w0", "w1"]).Select(name => new SimulatedAgent(this, NewMachine(name)))];
        foreach (var machine in Machines)
        {
            CreateHost(machine.Name);
        }

        Array.ForEach(_agents, agent => agent.Tick());
    }

    public Random Random { get; }

    public DateTimeOffset Now { get; private set; } = Start;

    public SimulatedApi Api { get; set; } = new();

    public OverlapTable Table { get; init; } = OverlapTable.Default;

    /// <summary>Hides from the gate that a machine is not Ready, to show that the checks notice.</summary>
    public bool HidesFaults { get; init; }

    /// <summary>How many failures may still happen. Without an end to them no operation would have to end.</summary>
    public int TroublesLeft { get; set; } = 4;

    /// <summary>Whether a restore has stopped all members, and with them the API.</summary>
    public bool IsRestoring { get; set; }

    /// <summary>Whether a restore has the locks of the control plane machines, so that no task begins there.</summary>
    public bool AreControllersLocked { get; set; }

    public List<string> Story { get; } = [];

    public IEnumerable<SimulatedMachine> Machines => _agents.Select(agent => agent.Machine);

    public IEnumerable<SimulatedMachine> Controllers => Machines.Where(machine => machine.IsController);

    public void Tick()
    {
        Now += TimeSpan.FromSeconds(10);
        if (IsRestoring)
        {
            return;
        }

        CutPower();
        Array.ForEach(_agents, agent => agent.Tick());
        if (HidesFaults)
        {
            Api = Api.Hosts.Values.Where(host => host.Status.Conditions?[0].Status == ConditionStatus.False)
                .Aggregate(Api, (api, host) => api.With(host with { Status = host.Status with { Conditions = null } }));
        }

        _operator.Tick();
        var inUse = Controllers.Select(machine => machine.RunningKeys[KeyName.Encryption].Active!);
        Api = Api with { StoredWith = Api.StoredWith.Union(inUse) };
        CheckMembers();
        CheckKeys();
    }

    /// <returns>False while one of them is away or in the middle of a step.</returns>
    public bool LockControllers() => AreControllersLocked =
        _agents.Where(agent => agent.Machine.IsController).All(agent => !agent.IsBusy && !agent.Machine.IsMemberAway(Now));

    public OperationGate Gate(IReadOnlyList<Operation> underWay) => new(underWay) { Table = Table };

    public void Order(HostTask task)
    {
        var (owner, spec) = (OwnerOf(task), task.Spec);
        Tell($"{owner}: {task.Metadata.Name} {spec.Upgrade?.Unit}{spec.Key?.Step}{spec.Authority?.Step} {spec.Key?.Id}");
        // One that waits for a silent machine lets others begin.
        if (!_hasLostPower)
        {
            var busy = Api.Tasks.Values.Where(other => other.Status.CompletedAt is null).Select(OwnerOf);
            var others = busy.Concat(Api.Cordoned.Select(_ => nameof(Job.Upgrade))).Where(other => other != owner);
            Assert.False(others.Any(other => AreExclusive(owner, other)), $"{owner} overlaps {string.Join(", ", others)}");
        }

        _lookedWell[task.Metadata.Uid] = [.. Api.Hosts.Values.Where(LooksWell).Select(host => host.Metadata.Name)];
        Api = Api.With(task);
    }

    /// <summary>Whether another member is down by accident, and the operator could not know that when it gave the task.</summary>
    public bool HasUnreportedAccident(SimulatedMachine asking, HostTask task) => Controllers.Any(other =>
        other.Name != asking.Name && other.HasAccident(Now) && _lookedWell[task.Metadata.Uid].Contains(other.Name) && !HidesFaults);

    /// <summary>Draws whether something goes wrong now.</summary>
    public bool HasTrouble(int oneIn, string what)
    {
        if (TroublesLeft == 0 || Random.Next(oneIn) > 0)
        {
            return false;
        }

        TroublesLeft--;
        Tell(what);
        return true;
    }

    public void TurnOff(SimulatedMachine machine, DateTimeOffset until) => (machine.OffUntil, _hasLostPower) = (until, true);

    public void CreateHost(string name) => Api = Api.With(new Host { Metadata = new ObjectMeta { Name = name, CreationTimestamp = Now } });

    /// <summary>Puts a new machine in the place of the one of its name.</summary>
    public void SetUp(SimulatedMachine machine) =>
        _agents[Array.FindIndex(_agents, agent => agent.Machine.Name == machine.Name)] = new SimulatedAgent(this, machine);

    public string NewKey() => $"new{++_keys}";

    public HostAuthoritySuccessor NewAuthority() => SimulatedAuthorities.Successor(++_authorities);

    public TimeSpan Some(int leastSeconds, int mostSeconds) => TimeSpan.FromSeconds(Random.Next(leastSeconds, mostSeconds + 1));

    public T Any<T>(IEnumerable<T> choices) => Random.GetItems(choices.ToArray(), 1)[0];

    public void Tell(string what) => Story.Add($"{Now:HH:mm:ss} {what}");

    private SimulatedMachine NewMachine(string name)
    {
        var versions = name.StartsWith('c')
            ? new Dictionary<string, string> { ["etcd"] = "3.6.1", ["kube-apiserver"] = "1.36.1" }
            : new Dictionary<string, string> { ["kubelet"] = "1.36.1" };
        return new SimulatedMachine { Name = name, CreatedAt = Now, Versions = versions.ToImmutableSortedDictionary() };
    }

    /// <summary>An accident hits no second member: nothing could prevent that.</summary>
    private void CutPower()
    {
        var machine = Any(Machines);
        var isSecond = machine.IsController && Controllers.Any(other => other.Name != machine.Name && other.IsMemberAway(Now));
        if (machine.IsOn(Now) && !isSecond && HasTrouble(oneIn: 100, $"{machine.Name} loses power"))
        {
            TurnOff(machine, Now + Some(30, 600));
        }
    }

    private bool LooksWell(Host host) =>
        Now - host.Status.ReportedAt < TimeSpan.FromMinutes(3) && host.Status.Conditions?[0].Status == ConditionStatus.True;

    private void CheckMembers()
    {
        string[] away = [.. Controllers.Where(machine => machine.IsMemberAway(Now)).Select(machine => machine.Name)];
        Assert.True(away.Length < 2, $"two members of etcd are away: {string.Join(", ", away)}");
    }

    private void CheckKeys()
    {
        // A machine that is lost for good need not follow.
        var machines = Machines.Where(machine => machine.OffUntil < DateTimeOffset.MaxValue).ToArray();
        var servers = machines.Where(machine => machine.IsController).ToArray();
        var signing = servers.Select(server => server.RunningKeys[KeyName.ServiceAccounts].Active!).ToArray();
        foreach (var server in servers)
        {
            Check(server, Api.StoredWith, server.RunningKeys[KeyName.Encryption].Trusted!, "an encryption key");
            Check(server, signing, server.RunningKeys[KeyName.ServiceAccounts].Trusted!, "a service account key");
        }

        string[] authorities = [.. machines.Select(machine => machine.Issuer), .. servers.Select(server => server.Signer)];
        foreach (var machine in machines)
        {
            Check(machine, authorities, machine.TrustedAuthorities, "a CA");
        }

        static void Check(SimulatedMachine machine, IEnumerable<string> used, IReadOnlyList<string> trusted, string what)
        {
            if (!used.All(trusted.Contains))
            {
                Assert.Fail($"{what} is in use that {machine.Name} does not trust");
            }
        }
    }

    /// <summary>Objects are named after their job.</summary>
    private static string OwnerOf(HostTask task) =>
        task.Spec.Defragment is null ? task.Metadata.Labels!.Values.Single() : nameof(Job.Defragmentation);

    /// <summary>Says again what the table is meant to, so that a wrong row is noticed.</summary>
    private static bool AreExclusive(params string[] jobs) =>
        jobs.Select(Enum.Parse<Job>).ToArray() is var both && !both.Contains(Job.UrgentRenewal)
        && both.Any(job => job is Job.Upgrade or Job.EncryptionKey or Job.ServiceAccountKey or Job.Authority);
}
