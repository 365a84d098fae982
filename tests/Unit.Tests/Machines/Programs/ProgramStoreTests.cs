using System.Text;
using Daytwo.Agent.Machines.Programs;
using Daytwo.AgentApi.State;

namespace Daytwo.Unit.Tests.Machines.Programs;

public sealed class ProgramStoreTests : IDisposable
{
    private readonly TestMachine _machine = new();

    /// <summary>An older set-up may have left one in the usual folder.</summary>
    [Theory]
    [InlineData("/usr/bin")]
    [InlineData("/opt/bin")]
    [InlineData("/usr/local/bin")]
    public async Task Program_is_exchanged_where_its_service_starts_it(string folder)
    {
        _machine.Write("/usr/local/bin/containerd", "left over");
        _machine.Write("/usr/local/bin/ctr", "the only one");
        _machine.Write($"{folder}/containerd", "old");
        _machine.Write($"{folder}/containerd-shim-runc-v2", "old shim");
        _machine.Write("/etc/systemd/system/containerd.service", $"[Service]\nExecStart={folder}/containerd\n");
        var store = new ProgramStore(_machine.Files);

        foreach (var name in new[] { "containerd", "containerd-shim-runc-v2", "ctr" })
        {
            using var content = new MemoryStream(Encoding.UTF8.GetBytes("new " + name));
            store.Install(new WantedProgram(name, await store.Add(null, content, CancellationToken.None)));
        }

        Assert.Equal("new containerd", _machine.Files.Read($"{folder}/containerd"));
        Assert.Equal("new containerd-shim-runc-v2", _machine.Files.Read($"{folder}/containerd-shim-runc-v2"));
        Assert.Equal("new ctr", _machine.Files.Read("/usr/local/bin/ctr"));
    }

    [Fact]
    public void Program_of_a_snap_is_not_exchanged() =>
        Assert.Contains("'snap refresh'", ProgramPlace.Objection("/snap/kubelet/12/kubelet", _machine.Files), StringComparison.Ordinal);

    public void Dispose() => _machine.Dispose();
}
