using System.Security.Cryptography;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Procedures.Rebuilding;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Rebuilding;
using Daytwo.Unit.Tests.Machines.Support;

namespace Daytwo.Unit.Tests.Machines.Rebuilding;

/// <summary>When a machine seals its files anew, and what it says about them.</summary>
public sealed class SealedCopyTests : IDisposable
{
    private readonly FakeTimeProvider _clock = new(HandBuiltMachine.Now);
    private readonly string _recoveryKey = RecoveryKey.Create();
    private readonly HandBuiltMachine _machine;
    private readonly SealingChoice _choice;

    public SealedCopyTests()
    {
        _machine = new HandBuiltMachine(_clock);
        _machine.SetUp("kube-scheduler --config=/opt/a.yaml");
        _machine.Write("/opt/a.yaml", "a: 1");
        _choice = new SealingChoice(
            "prod", "c0", RecoveryKey.PublicPart(_recoveryKey), new("identity", Sealing.SigningKey(), []), ["/site"]);
        Sealing.Set(_choice);
    }

    private MachineSealing Sealing => new(_machine.Machine);

    public void Dispose() => _machine.Dispose();

    [Fact]
    public async Task Signing_key_stays_until_a_new_one_is_asked_for_and_nothing_is_sealed_without_it_or_a_choice()
    {
        Assert.Equal(_choice.Endorsement.MachineKey, Sealing.SigningKey());
        var next = Sealing.NewSigningKey();
        Assert.NotEqual(_choice.Endorsement.MachineKey, next);
        Assert.Equal(next, Sealing.SigningKey());

        _machine.Files.Delete(MachineSealing.KeyPath);
        await Findings.Refusal(MachineSealing.KeyPath, Current);
        _machine.Files.Delete(MachineSealing.ChoicePath);
        Assert.Null((await Current()).Text);
        Assert.Null((await Sealing.Describe(new([]), default)).RecoveryKey);
    }

    [Theory]
    [InlineData(0, 1), InlineData(60, 60)]
    public async Task Copy_is_kept_until_a_file_changes_and_the_next_one_is_later(int seconds, int later)
    {
        var first = await Current();
        _clock.Advance(TimeSpan.FromSeconds(seconds));
        Assert.Equal(first, await Current());
        _machine.Write("/opt/a.yaml", "a: 2");

        var copy = SealedFiles.Parse((await Current()).Text!);

        Assert.Equal(HandBuiltMachine.Now.AddSeconds(later), copy.SealedAt);
        Assert.Equal("a: 2"u8.ToArray(), copy.Open(_recoveryKey).Files.Single(file => file.Path == "/opt/a.yaml").Content);
    }

    [Theory]
    [InlineData("", true), InlineData("disabled", true), InlineData("stopped", false), InlineData("broken", false)]
    [InlineData("edited", false)]
    public async Task Copy_has_run_only_if_all_services_work_with_its_files(string state, bool hasRun)
    {
        _machine.SetUp("kubelet", runs: state is not ("disabled" or "stopped"));
        await _machine.Test.Services.Disable(state == "disabled" ? "kubelet.service" : "", default);
        _machine.Break(state == "broken" ? "kubelet.service" : "");
        _machine.StartLongAgo(state == "edited" ? "kube-scheduler" : "kubelet");

        Assert.Equal(hasRun, await HasRun());
    }

    [Fact]
    public async Task Files_that_have_run_once_stay_proven_until_they_change()
    {
        var seen = new List<bool>();
        foreach (var (isBroken, text) in new[] { (true, "a: 1"), (false, "a: 1"), (true, "a: 1"), (true, "a: 2") })
        {
            _machine.Break(isBroken ? "kube-scheduler.service" : "");
            _machine.Write("/opt/a.yaml", text);
            seen.Add(await HasRun());
        }

        Assert.Equal([false, true, true, false], seen);
    }

    [Fact]
    public async Task Machine_that_is_being_changed_gives_the_copy_from_before()
    {
        await using (await MachineLock.Take(_machine.Files, default))
        {
            Assert.True((await Assert.ThrowsAsync<HostException>(Current)).Busy);
        }

        var before = await Current();
        _machine.Write("/opt/a.yaml", "a: 2");
        _machine.Write(RebuildJournal.Path);
        Assert.False((await Assert.ThrowsAsync<HostException>(Current)).Busy);
        await using var held = await MachineLock.Take(_machine.Files, default);

        Assert.Equal(before, await Current());
    }

    [Fact]
    public async Task Files_that_were_read_while_a_change_began_are_not_sealed()
    {
        var before = await Current();
        _machine.Write("/site/large", new string('x', FileCollection.MaxFileBytes + 1));
        _machine.Test.Services.Faults = _ =>
        {
            _machine.Write(RebuildJournal.Path);
            return null;
        };

        Assert.Equal(before, await Current());
    }

    [Fact]
    public async Task What_was_left_out_at_the_setup_is_no_news()
    {
        _machine.Write("/site/large", new string('x', FileCollection.MaxFileBytes + 1));

        Assert.All([await Current(), await Current()], kept => Findings.Name("/site/large", [kept.LeftOut, kept.NewlyLeftOut]));
    }

    [Fact]
    public async Task Files_that_fit_into_no_copy_are_refused_as_the_description_says()
    {
        foreach (var path in new[] { "/site/a", "/site/b" })
        {
            _machine.Write(path);
            await File.WriteAllBytesAsync(_machine.Files.Locate(path), RandomNumberGenerator.GetBytes(100 << 10));
        }

        var excess = (await Sealing.Describe(new([]), default)).Excess;

        Assert.Equal(excess, (await Assert.ThrowsAsync<HostException>(Current)).Message);
    }

    [Theory]
    [InlineData(false, false, "/more /next /site"), InlineData(true, false, "/more /next"), InlineData(false, true, "/more")]
    public async Task Further_paths_stay_only_for_the_same_kit(bool setsNewKit, bool asksForNewKit, string expected)
    {
        Array.ForEach(["/site", "/next", "/more", "/etc/shadow"], path => _machine.Write(path));
        var key = setsNewKit ? RecoveryKey.PublicPart(RecoveryKey.Create()) : _choice.RecoveryKey;
        Sealing.Set(_choice with { RecoveryKey = key, FurtherPaths = ["/next"] });

        var state = await Sealing.Describe(new(["/more", "/gone", "/etc/shadow"], asksForNewKit), default);

        Assert.Equal((expected, RecoveryKey.Fingerprint(key)), (string.Join(' ', state.FurtherPaths), state.RecoveryKey));
        Assert.Equal(state.FurtherPaths, state.Files.Intersect(["/more", "/next", "/site", "/opt"]));
        Assert.Equal(["/opt/bin/kube-scheduler"], state.Programs);
    }

    [Theory]
    [InlineData("nginx", 4711, true), InlineData("nginx", 4712, false), InlineData("daytwo-relay", 4711, false)]
    [InlineData("haproxy", 4711, false)]
    public async Task Unknown_proxy_on_the_port_of_the_api_is_described_with_its_files(string program, int socket, bool isProxy)
    {
        _machine.Write("/opt/a.yaml", "server: https://api.example.com");
        _machine.Write("/proc/net/tcp", "heading\n0: 0100007F:01BB 00000000:0000 0A 0:0 0:0 0 0 0 4711\n");
        _machine.Write($"/etc/{program}/a.conf");
        _machine.Install("/bin/" + program);
        _machine.Test.Run(70, program + ".service", "/bin/" + program);
        _machine.Files.Link("/proc/70/fd/6", $"socket:[{socket}]");
        _machine.Test.Run(71, "ended.service", "/bin/ended");
        _machine.Write("/etc/ended/a.conf");

        var state = await Sealing.Describe(new([]), default);

        Assert.Equal(isProxy ? ["/etc/nginx"] : [], state.ProxyPaths);
        Assert.Equal(isProxy, state.Files.Contains($"/etc/{program}/a.conf"));
    }

    private Task<KeptFiles> Current() => Sealing.Current(default);

    private async Task<bool> HasRun() => SealedFiles.Parse((await Current()).Text!).HasRun;
}
