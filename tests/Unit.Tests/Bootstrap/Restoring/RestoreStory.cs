using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using System.Text.Json;
using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Restoring;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Restoring;
using Daytwo.Bootstrap.Spec;
using Daytwo.Etcd.Maintenance;
using Daytwo.Unit.Tests.Bootstrap.Support;

namespace Daytwo.Unit.Tests.Bootstrap.Restoring;

/// <summary>A cluster whose restore succeeds, until a test changes something. Lists of machines have spaces between the names.</summary>
public abstract class RestoreStory
{
    private protected static readonly DateTimeOffset Now = new(2026, 12, 22, 4, 15, 0, TimeSpan.Zero);
    private protected static readonly byte[] Content = [1, 2, 3, 4, 5];
    private protected static readonly RestoreReadiness Ready = new([], [], "1.36.3", "/registry", HasApi: true);

    private static readonly string[] Questions =
    [
        "facts", "describe-member", "member-starts", "check-restore", "contact-peer", "check-release", "missing-programs", "stored-nodes",
    ];

    protected RestoreStory()
    {
        Machines = new ScriptedMachines(Clock);
        Machines.On(Verbs.DescribeMember, (name, _) => Members[name]);
        Machines.On(RestoreVerbs.MemberStarts, (name, _) => Members.ContainsKey(name));
        Machines.On(RestoreVerbs.CheckMachine, (_, _) => Ready);
        Machines.On(RestoreVerbs.ContactPeer, (_, _) => PeerContact.Made);
        Machines.On(RestoreVerbs.CheckData, (_, _) => new DataFit([], null));
        Machines.On(RestoreVerbs.CheckPrepared, (_, _) => new SnapshotDemands(77, []));
        Machines.On(Verbs.MissingPrograms, (_, _) => []);
        Machines.On(Verbs.EnterEpoch, (_, epoch) => epoch);
        Machines.On(Verbs.HashData, (_, _) => new KeyValueHash(7, 2_000_000_000, 0));
        Machines.On(Verbs.StoredNodes, (_, _) => ["w0", "w1"]);
    }

    private protected HurriedClock Clock { get; } = new(Now);

    private protected ScriptedMachines Machines { get; }

    private protected ClusterSpec Spec { get; set; } = SpecReader.Read(SpecSample.Text, "the sample");

    private protected Dictionary<string, RestorableMember> Members { get; } = Names("c0 c1 c2").ToDictionary(name => name, Member);

    private protected RestoreSource Source { get; set; } =
        new(RestoreDecisionsTests.Snapshot with { Plain = new(Content.Length, "sha"), KubernetesVersion = "v1.36.3", KeyId = "key" }, 0);

    private protected WantedRelease? Release { get; set; }

    private protected string[] Without { get; set; } = [];

    private protected ConcurrentQueue<(string Machine, string What)> Progress { get; } = new();

    private protected ClusterRestore Restore =>
        new(Spec, Machines.Open, new Restorers(), Clock, (name, what) => Progress.Enqueue((name, what)), Without) { Release = Release };

    /// <summary>What the machines were told, in order: each step with the machines that took it before the next began.</summary>
    private protected string[] Steps
    {
        get
        {
            var steps = new List<(string Name, SortedSet<string> Machines)>();
            foreach (var (machine, verb, content, _) in Machines.Heard.Where(one => !Questions.Contains(one.Verb)))
            {
                var name = verb == Verbs.TakeRestoreStep.Name ? $"{content.Deserialize(Verbs.TakeRestoreStep.Order)!.Step}"
                    : verb == ScriptedMachines.Lock.Name ? "lock" : verb;
                if (steps.Count == 0 || steps[^1].Name != name)
                {
                    steps.Add((name, new(StringComparer.Ordinal)));
                }

                steps[^1].Machines.Add(machine);
            }

            return [.. steps.Select(step => $"{step.Name} {string.Join(' ', step.Machines)}")];
        }
    }

    private protected static string[] Names(string list) => list.Split(' ', StringSplitOptions.RemoveEmptyEntries);

    private protected static RestorableMember Member(string name) => new(name, $"https://{name}:2380", "3.6.16", "/var/lib/etcd", 50L << 30)
    {
        Live = new MemberFacts(name, "Follower", 1, null) { Revision = 5_100, Cluster = "abc" },
        DataBytes = 1,
        Starts = true,
        HasDataFromBefore = true,
    };

    private protected static async Task<string> Refused(Func<Task> command) =>
        (await Assert.ThrowsAsync<BootstrapException>(command)).Message;

    private protected static void Mentions(string value, string text) => Assert.Contains(value, text, StringComparison.Ordinal);

    private protected bool Took(string step) => Steps.Any(taken => Names(taken)[0] == step);

    private protected Task<RestorePlan> Plan() => Restore.Plan((_, _) => Task.FromResult(Source), default);

    private protected async Task Apply() => await Apply(await Plan());

    private protected Task Apply(RestorePlan plan) => Restore.Apply(plan, _ => Task.FromResult<Stream>(new MemoryStream(Content)), default);

    private protected async Task Undo() => await Restore.Undo(await Restore.PlanUndo(default), default);

    /// <summary>Lets members be in a phase of the restore that would be planned now; all of them, unless some are named.</summary>
    private protected async Task<RestoreOrder> Reach(RestorePhase phase, string? machines = null)
    {
        var order = (await Plan()).Order;
        foreach (var name in machines is null ? [.. Members.Keys] : Names(machines))
        {
            Members[name] = Members[name] with { Restore = new RestoreJournal(order, phase, Undo: false) };
        }

        return order;
    }

    /// <summary>Gives etcd the machines e0 and e1.</summary>
    private protected void SeparateEtcd(string members = "e0 e1")
    {
        Spec = Spec with
        {
            Adopted = true,
            Etcd = [new MachineSpec { Name = "e0", Address = "10.240.0.30" }, new MachineSpec { Name = "e1", Address = "10.240.0.31" }],
        };
        Members.Clear();
        foreach (var name in Names(members))
        {
            Members[name] = Member(name);
        }
    }

    private protected void Lose(string machines)
    {
        Without = Names(machines);
        foreach (var name in Without)
        {
            Machines.Unreachable[name] = ScriptedMachines.Silence;
        }
    }

    private sealed class Restorers(Architecture kind = Architecture.X64) : IProgramSource
    {
        public IProgramSource ForArchitecture(Architecture architecture) => new Restorers(architecture);

        public Task<ProgramFile> Find(string name, string? version, CancellationToken ct) =>
            Task.FromResult(new ProgramFile(name, "/" + name, $"{version} {kind}"));
    }
}
