using Daytwo.Agent.Machines.Units;
using Daytwo.Agent.Procedures.Members;
using Daytwo.Agent.Procedures.Rebuilding;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Members;
using Daytwo.Unit.Tests.Machines.Pods;
using Daytwo.Unit.Tests.Machines.Restoring;
using Daytwo.Unit.Tests.Machines.Support;

namespace Daytwo.Unit.Tests.Machines.Rebuilding;

public sealed class MemberJoinTests : IAsyncLifetime
{
    private const string Join = "daytwo-join.service", Cluster = "other-member-0=http://b:2380,c0=http://localhost:2380";

    private readonly MinuteClock _clock = new();
    private readonly StandInEtcd _etcd = new();
    private readonly HandBuiltMachine _machine;
    private readonly List<string> _progress = [];

    public MemberJoinTests() => _machine = new HandBuiltMachine(_clock);

    public async ValueTask InitializeAsync()
    {
        await _etcd.Start();
        _machine.Profile = _machine.Profile with { Etcd = new EtcdAccess(_etcd.Url, "", "", "") };
    }

    public async ValueTask DisposeAsync()
    {
        await _etcd.DisposeAsync();
        _machine.Dispose();
    }

    [Theory]
    [InlineData("", 3, 3, "run daytwo-join, halt daytwo-join, restart etcd"), InlineData(Join, 0, 0, "halt daytwo-join, restart etcd")]
    [InlineData("", 11, 10, "run daytwo-join, halt daytwo-join"), InlineData("etcd.service", 0, 0, "")]
    public async Task Unit_starts_only_after_etcd_has_got_its_data_beside_it(string active, int servesAfter, int minutes, string calls)
    {
        _machine.SetUp("etcd --name=c0 --data-dir=/data", runs: false);
        await _machine.Test.Services.Launch(active, default);
        _machine.Services.OnCall = call => _ = _machine.Test.Services.Launch(call == "run daytwo-join" ? Join : "", default);

        await Findings.Refusal(servesAfter > minutes ? "etcd" : "", () => Run(servesAfter));

        Assert.Equal((calls, minutes), (_machine.Calls, _clock.Minutes));
        Assert.Equal(_machine.Services.Calls.Count(call => call != "run daytwo-join"), _progress.Count);
    }

    [Theory]
    [InlineData("/opt/bin/etcd /opt", "/opt"), InlineData("/opt/bin/etcd", "/")]
    public async Task Etcd_that_ends_is_not_waited_for(string neededPaths, string folder)
    {
        _machine.SetUp("etcd --name=c0 --data-dir=/data", runs: false);
        _machine.Services.Details["etcd.service"] = start => start with { User = "etcd", NeededPaths = neededPaths.Split(' ') };

        await Findings.Refusal("etcd", () => Run(servesAfter: 1));

        var beside = _machine.Services.Beside;
        Assert.Equal(("run daytwo-join", 0, "etcd", folder), (_machine.Calls, _clock.Minutes, beside.Start.User, beside.Folder));
        Assert.Contains("--initial-cluster=" + Cluster, beside.Start.Words);
        Assert.Contains(("MemoryMax", "infinity"), beside.Start.Limits);
    }

    [Theory]
    [InlineData(2, ""), InlineData(11, "etcd")]
    public async Task Pod_is_unblocked_and_started_with_the_flags_of_a_member_that_joins(int servesAfter, string refusal)
    {
        _machine.SetUpEtcdPod();
        await new RebuildBlocks(_machine.Machine, _machine.Profile).Set("/data", default);
        var seen = new List<(bool Joins, bool IsBlocked)>();
        _machine.Services.OnCall = _ => seen.Add((
            _machine.Services["etcd.pod"].NextCommand.Words.Contains("--initial-cluster=" + Cluster),
            _machine.Files.HasFolder("/etc/systemd/system/daytwo-start-etcd.service.d")));

        await Findings.Refusal(refusal, () => Run(servesAfter));

        Assert.Equal(("halt etcd.pod, restart etcd.pod", Math.Min(servesAfter, 10)), (_machine.Calls, _clock.Minutes));
        Assert.Equal([(false, true), (true, false)], seen);
    }

    [Fact]
    public void Joining_etcd_keeps_its_addresses_and_certificates_and_founds_no_cluster()
    {
        var flags = "name=c0 initial-advertise-peer-urls=a,b initial-cluster-state=new force-new-cluster=true listen-peer-urls=l key-file=k"
            .Split(' ').ToDictionary(flag => flag.Split('=')[0], flag => flag.Split('=')[1]);
        var setup = new MemberSetup("etcd.service", new ServiceStart(["/bin/etcd", "--old"], ""), flags, "/data") { LogFolder = "/log" };

        Assert.Equal(
            "/bin/etcd --name=c0 --data-dir=/data --wal-dir=/log --initial-advertise-peer-urls=a,b --initial-cluster-state=existing "
                + "--initial-cluster=c0=a,c0=b,other-member-1=c --listen-peer-urls=l --key-file=k",
            string.Join(' ', MemberJoin.Words(setup, ["a,b", "c"])));
    }

    [Theory]
    [InlineData("--initial-cluster=c0=a", "--initial-cluster-state=new", true), InlineData("'--initial-cluster=c0=a'", "--name=c0", true)]
    [InlineData("--name=c0", "--data-dir=/data", false), InlineData("--initial-cluster=c0=a", "-initial-cluster-state=new", false)]
    [InlineData("--initial-cluster=c0=a", "-initial-cluster=c0=a", false)]
    public void Manifest_is_changed_only_if_etcd_then_joins(string first, string second, bool isChanged)
    {
        var text = KubeadmMachine.Manifest("etcd", "etcd", first, second);
        if (!isChanged)
        {
            Assert.Throws<HostException>(() => JoiningManifest.Of("/etcd.yaml", text, Cluster));
            return;
        }

        string[] kept = second == "--name=c0" ? [second] : [];
        Assert.Equal(
            KubeadmMachine.Manifest("etcd", ["etcd", "--initial-cluster=" + Cluster, "--initial-cluster-state=existing", .. kept]),
            JoiningManifest.Of("/etcd.yaml", text, Cluster));
    }

    private Task Run(int servesAfter)
    {
        _clock.OnMinute = () => _etcd.Status = _clock.Minutes >= servesAfter ? 0 : StandInEtcd.Denied;
        _clock.OnMinute();
        return new MemberJoin(_machine.Machine).Run(["http://b:2380", "http://localhost:2380"], _progress.Add, default);
    }

    /// <summary>The pause between two looks is over at once, a minute later. No timeout ever ends.</summary>
    private sealed class MinuteClock : TimeProvider
    {
        public int Minutes { get; private set; }

        public Action OnMinute { get; set; } = () => { };

        public override long TimestampFrequency => 1;

        public override long GetTimestamp() => Minutes * 60L;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            var isPause = dueTime > TimeSpan.Zero && dueTime < TimeSpan.FromSeconds(1);
            if (isPause)
            {
                Minutes++;
                OnMinute();
            }

            return base.CreateTimer(callback, state, isPause ? TimeSpan.Zero : Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        }
    }
}
