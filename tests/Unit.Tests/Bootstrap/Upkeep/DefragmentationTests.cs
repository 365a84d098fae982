using Daytwo.Agent.Procedures.Members;
using Daytwo.AgentApi.Members;
using Daytwo.Blockers;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Upkeep;

namespace Daytwo.Unit.Tests.Bootstrap.Upkeep;

public sealed class DefragmentationTests
{
    private const long MiB = 1 << 20;

    /// <summary>For 100 MiB in use: their copy, a tenth more, and a file of the log.</summary>
    private const long Needed = 174 * MiB;

    private static readonly MemberFacts Well = new("id", "Follower", 400 * MiB, null)
    {
        InUseBytes = 100 * MiB,
        QuotaBytes = 500 * MiB,
        FreeDiskBytes = Needed,
        Revision = 90,
    };

    private static readonly MemberFacts Leader = Well with { Role = MemberFacts.Leader, Revision = 100 };
    private static readonly MemberFacts Full = Well with { Alarms = [new("id", MemberAlarm.NoSpace)] };

    [Fact]
    public async Task Leader_goes_last_and_the_history_stays()
    {
        var etcd = new Members(Leader, Well, Well);

        await etcd.Run();

        Assert.Equal(["defragment c1", "defragment c2", "defragment c0"], etcd.Calls);
    }

    [Theory]
    [InlineData(100, "forget c1 98, forget c2 99, forget c0 100")]
    [InlineData(2, "forget c2 1, forget c0 2")]
    public async Task Each_member_forgets_at_a_revision_of_its_own_before_any_defragments(long newest, string expected)
    {
        var etcd = new Members(Leader with { Revision = newest }, Well with { Revision = 1 }, Well with { Revision = 1 });

        await etcd.Run(forget: true);

        Assert.Equal($"{expected}, defragment c1, defragment c2, defragment c0", string.Join(", ", etcd.Calls));
    }

    [Fact]
    public async Task Full_cluster_goes_on_without_a_member_and_writes_again_in_the_end()
    {
        var etcd = new Members(Leader, Full, null);

        await etcd.Run();

        Assert.Equal(["forget c1 99", "forget c0 100", "make room c1", "make room c0", "allow writes c1"], etcd.Calls);
    }

    [Fact]
    public async Task Alarm_stays_while_one_member_is_at_its_quota()
    {
        var etcd = new Members(Leader with { DatabaseBytes = Well.QuotaBytes }, Full, Well);

        await Assert.ThrowsAsync<BootstrapException>(() => etcd.Run());

        Assert.Equal("make room c0", etcd.Calls[^1]);
    }

    [Fact]
    public async Task No_member_is_touched_while_one_is_silent_or_corrupt_or_lacks_disk()
    {
        Members[] clusters =
        [
            new(Leader, Well, null),
            new(null, null, null),
            new(Leader, Full, Well with { Alarms = [new("id", MemberAlarm.Corrupt)] }),
            new(Leader with { FreeDiskBytes = Needed - 1 }, Well, Well),
        ];

        foreach (var etcd in clusters)
        {
            await Assert.ThrowsAsync<BootstrapException>(() => etcd.Run());
            Assert.Empty(etcd.Calls);
        }
    }

    [Fact]
    public async Task Disk_counts_what_is_in_use_after_forgetting_and_an_unknown_one_is_no_obstacle()
    {
        var etcd = new Members(Leader with { FreeDiskBytes = Needed - 1 }, Well with { FreeDiskBytes = null }) { Forgotten = 10 * MiB };

        await etcd.Run(forget: true);

        Assert.Equal(["defragment c1", "defragment c0"], etcd.Calls[^2..]);
    }

    [Fact]
    public async Task Full_member_is_named_with_its_size_and_its_quota()
    {
        var etcd = new Members(Leader, Full, Well with { DatabaseBytes = 510 * MiB });

        var refused = await Assert.ThrowsAsync<BootstrapException>(() => etcd.Run());

        Assert.Matches(@"^c2 \D+ 510 \D+ 500\b", refused.Message);
    }

    [Fact]
    public async Task Member_whose_disk_is_unknown_is_told_how_much_it_needs()
    {
        var etcd = new Members(Leader, Well with { FreeDiskBytes = null });

        await etcd.Run();

        Assert.Matches(@"^c1 \D+ 174 MiB", Assert.Single(etcd.Progress));
    }

    [Fact]
    public async Task Forgetting_and_the_end_of_the_alarm_are_announced()
    {
        var etcd = new Members(Leader, Full);

        await etcd.Run();

        Assert.Matches(@"^c1 \D+ 99\|c0 \D+ 100\|c1 .*NOSPACE", string.Join('|', etcd.Progress));
    }

    [Fact]
    public void Cluster_is_full_if_one_of_its_alarms_says_so()
    {
        var facts = Well with { Alarms = [new("id", "OTHER"), new("id", MemberAlarm.NoSpace)] };

        Assert.True(DefragmentationPlan.Decide([new("c0", "", facts, null)]).IsFull);
    }

    [Theory]
    [InlineData("b2", "c1")]
    [InlineData("f7", "f7")]
    public void Corrupt_member_is_named_by_its_machine_or_else_by_its_id(string id, string name)
    {
        SeenMember[] found =
            [new("c0", "", Well with { Alarms = [new(id, MemberAlarm.Corrupt)] }, null), new("c1", "", Well with { Id = "b2" }, null)];

        Assert.StartsWith(MemberBlockers.Corruption(name), Refusal(found), StringComparison.Ordinal);
    }

    [Fact]
    public void Refusal_names_each_silent_member_once_with_its_fault()
    {
        SeenMember[] found =
            [new("c0", "", Well, null), new("c1", "", null, Blocker.On("c1", "off")), new("c2", "", null, new Blocker("slow"))];

        Assert.Equal(["c1: off", "c2: slow"], Refusal(found).Split('\n')[1..^1]);
        Assert.Equal(["c1: off", "c2: slow"], Refusal(found[1..]).Split('\n')[1..]);
    }

    private static string Refusal(SeenMember[] found) => Assert.Throws<BootstrapException>(() => DefragmentationPlan.Decide(found)).Message;

    /// <param name="facts">Of c0, c1 and so on; null for one that does not answer.</param>
    private sealed class Members(params MemberFacts?[] facts) : IEtcdMembers
    {
        public List<string> Calls { get; } = [];

        public List<string> Progress { get; } = [];

        /// <summary>How much less is in use after the first call.</summary>
        public long Forgotten { get; init; }

        public async Task Run(bool forget = false)
        {
            var ct = TestContext.Current.CancellationToken;
            var defragmentation = new Defragmentation(this, (name, what) => Progress.Add($"{name} {what}"));
            await defragmentation.Run(DefragmentationPlan.Decide(await Read(ct)), forget, ct);
        }

        public Task<IReadOnlyList<SeenMember>> Read(CancellationToken ct) => Task.FromResult<IReadOnlyList<SeenMember>>(
        [
            .. facts.Select((one, index) => one is null
                ? new SeenMember($"c{index}", "", null, new Blocker("no answer"))
                : new SeenMember($"c{index}", "", one with { InUseBytes = one.InUseBytes - (Calls is [] ? 0 : Forgotten) }, null)),
        ]);

        public Task Forget(SeenMember member, long revision, CancellationToken ct) => Note($"forget {member.Name} {revision}");

        public Task Defragment(SeenMember member, CancellationToken ct) => Note($"defragment {member.Name}");

        public Task MakeRoom(SeenMember member, CancellationToken ct) => Note($"make room {member.Name}");

        public Task AllowWrites(SeenMember member, CancellationToken ct) => Note($"allow writes {member.Name}");

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;

        private Task Note(string call)
        {
            Calls.Add(call);
            return Task.CompletedTask;
        }
    }
}
