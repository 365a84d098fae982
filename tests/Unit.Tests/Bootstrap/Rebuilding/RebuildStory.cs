using System.Collections.Concurrent;
using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Rebuilding;
using Daytwo.AgentApi.Restoring;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Rebuilding;
using Daytwo.Bootstrap.Spec;
using Daytwo.Unit.Tests.Bootstrap.Support;

namespace Daytwo.Unit.Tests.Bootstrap.Rebuilding;

/// <summary>An adopted cluster whose machine c0 is lost and can be rebuilt, until a test changes something.</summary>
public abstract class RebuildStory : IProgramSource, IDisposable
{
    private protected const long MiB = 1 << 20;
    private protected const string Data = "/var/lib/etcd";

    private protected static readonly DateTimeOffset Now = new(2026, 12, 22, 4, 15, 0, TimeSpan.Zero);
    private protected static readonly RebuildJournal Placed = new("prod", "c0", "copy", IsPlaced: true, []);

    private readonly DirectoryInfo _published = Directory.CreateTempSubdirectory("daytwo-programs-");

    protected RebuildStory()
    {
        Machines = new ScriptedMachines(Clock);
        Members = Spec.Controllers.ToDictionary(machine => machine.Name, machine => Member(machine.Address));
        Machines.On(RebuildVerbs.DescribeRebuild, (_, _) => new RebuildState(null, Begun));
        Machines.On(RebuildVerbs.LackedPrograms, (_, wanted) => [.. wanted.Select(program => program.Digest)]);
        Machines.On(Verbs.DescribeDisk, (_, _) => Disk);
        Machines.On(Verbs.DescribeMember, (name, _) => Members[name]);
        Machines.On(RestoreVerbs.MemberStarts, (name, _) => Members.ContainsKey(name));
        Machines.On(Verbs.ListStartedMembers, (_, _) => [.. Members.Values.Select(member => member.Peers.Split(',')[0])]);
    }

    private protected HurriedClock Clock { get; } = new(Now);

    private protected ScriptedMachines Machines { get; }

    private protected ClusterSpec Spec { get; set; } = SpecReader.Read(SpecSample.Text, "the sample") with { Adopted = true };

    private protected Dictionary<string, RestorableMember> Members { get; }

    private protected SavedMachine Saved { get; set; } = new("c0", "x64", [], [], []) { DataFolder = Data };

    private protected RebuildJournal? Begun { get; set; }

    private protected MemberDisk Disk { get; set; } = new(0, 50L << 30);

    private protected ConcurrentQueue<(string Machine, string What)> Progress { get; } = new();

    private protected ChosenCopy Copy => new("copy", Now, HasRun: true, Saved) { Digest = "digest" };

    private protected ClusterRebuild Rebuild => new(Spec, Machines.Open, this, Clock, Note);

    /// <summary>Daytwo has 1 MiB and each other program 2. Its name is its digest. The version v0 is not published.</summary>
    public Task<ProgramFile> Find(string name, string? version, CancellationToken ct)
    {
        if (version == "v0")
        {
            throw new BootstrapException("404");
        }

        using var file = File.Create(Path.Combine(_published.FullName, name));
        file.SetLength(name == "daytwo" ? MiB : 2 * MiB);
        return Task.FromResult(new ProgramFile(name, file.Name, name));
    }

    public void Dispose()
    {
        _published.Delete(recursive: true);
        GC.SuppressFinalize(this);
    }

    private protected static string Peer(string host) => $"https://{host}:2380";

    private protected static RestorableMember Member(string host) => new(host, Peer(host), "3.6.16", Data, 0);

    private protected static SavedProgram Program(string name, string? version = "v1.36.3", string folder = "/opt") =>
        new(name, version, name, new SavedFile($"{folder}/{name}", SavedKind.File, 0, "root", "root"));

    private protected static async Task<string> Refused(Func<Task> command) =>
        (await Assert.ThrowsAsync<BootstrapException>(command)).Message;

    private protected RebuildPlan PlanOf(string machine, bool continues = false) => new(Spec.Machine(machine), Copy, [], continues);

    private protected void Note(string machine, string what) => Progress.Enqueue((machine, what));

    private protected void Reach(string machine, RestorePhase? phase) => Members[machine] = Members[machine] with
    {
        Restore = phase is { } reached ? new RestoreJournal(RestoreOrder.ForDrill(machine, "", ""), reached, Undo: false) : null,
    };

    /// <summary>Gives etcd the machine e0. Controllers then have members only if they say so.</summary>
    private protected void SeparateEtcd()
    {
        Spec = Spec with { Etcd = [new MachineSpec { Name = "e0", Address = "10.240.0.30" }] };
        Members["e0"] = Member("10.240.0.30");
    }
}
