using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Machines.Trials;
using Daytwo.Agent.Procedures.Changing;
using Daytwo.AgentApi.State;
using Daytwo.AgentApi.Trials;
using Daytwo.Unit.Tests.Machines.Restoring;

namespace Daytwo.Unit.Tests.Machines.Changing;

public sealed class SetupTests : IAsyncDisposable
{
    private const string Server = TrialRecord.ApiServer;

    private static readonly string Digest = new('a', 64);

    private readonly RestoringMachine _machine = new();

    public SetupTests() => _machine.Test.Write(ProgramStore.PathOf(Digest), "new");

    [Theory]
    [InlineData(Server, "--emulated-version=1.36", "old " + Server), InlineData(Server, "", "new")]
    [InlineData("kube-controller-manager", "--emulated-version=1.36", "new")]
    public async Task Flags_of_a_trial_come_before_their_binary_and_go_after_it(string onTrial, string flags, string binaryThen)
    {
        var trial = new TrialRecord("1", "v1.36.3", "v1.37.1", TrialState.Running, [new(onTrial, onTrial + ".service", "", "", flags)]);
        var setup = new Setup { Programs = [new(Server, Digest), new("kube-scheduler", Digest)], Trial = trial };
        var seen = new List<(string?, string?)>();
        _machine.Services.OnCall = _ => seen.Add((new TrialFiles(_machine.Files).Read()?.Id, _machine.Files.Read("/opt/" + Server)));

        await setup.Install(_machine.Machine, default);

        Assert.Equal([("1", binaryThen)], seen);
        Assert.Equal("new", _machine.Files.Read("/opt/" + Server));
    }

    [Fact]
    public async Task Program_goes_to_its_noted_place_wherever_it_seems_to_be_now()
    {
        var setup = new Setup { Programs = [new(Server, Digest)], Places = new Dictionary<string, string> { [Server] = "/noted/server" } };

        await setup.Install(_machine.Machine, default);

        Assert.Equal(("new", "old " + Server), (_machine.Files.Read("/noted/server"), _machine.Files.Read("/opt/" + Server)));
        Assert.Empty(_machine.Services.Calls);
    }

    [Fact]
    public async Task Settings_come_back_readable_and_with_their_former_time()
    {
        var former = new FormerFile("/etc/part.conf", "old", DateTime.UnixEpoch.AddDays(9));
        _machine.Test.Write(former.Path, "new");

        await new Setup { Settings = [former] }.Install(_machine.Machine, default);

        var file = new FileInfo(_machine.Files.Locate(former.Path));
        Assert.Equal("old", _machine.Files.Read(former.Path));
        Assert.Equal((former.ChangedAt, MachineFiles.Public), (file.LastWriteTimeUtc, file.UnixFileMode));
    }

    public ValueTask DisposeAsync() => _machine.DisposeAsync();
}
