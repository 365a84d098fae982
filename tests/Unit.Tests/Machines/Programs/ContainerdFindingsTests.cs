using Daytwo.Agent.Machines.Containers;
using Daytwo.Agent.Procedures.Description;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Containers;
using Daytwo.AgentApi.Description;

namespace Daytwo.Unit.Tests.Machines.Programs;

public sealed class ContainerdFindingsTests
{
    [Theory]
    [InlineData("", "# bin_dirs = []", "")]
    [InlineData("", "[cni]\n  bin_dirs = []", "config.bin_dirs")]
    [InlineData("""[{"id": "io.containerd.deprecation/runtime-v1", "message": "old"}]""", "", "deprecation.runtime-v1")]
    [InlineData("No help topic", "", "deprecation.unknown")]
    [InlineData(null, "", "deprecation.unknown")]
    public async Task Warnings_and_settings_become_flags(string? answer, string configuration, string flag)
    {
        using var machine = new TestMachine();
        machine.Write("/etc/containerd/config.toml", configuration);
        var found = new HostDescription { Programs = [new("containerd", "containerd.service", "", new Dictionary<string, string>())] };

        found = await new ContainerdFindings(machine.Machine with { Containers = new Ctr(answer) }).AddTo(found, CancellationToken.None);

        Assert.Equal(flag, string.Join(' ', found.Programs[0].Flags.Keys));
    }

    private sealed class Ctr(string? answer) : IContainers
    {
        public Task<string> Deprecations(CancellationToken ct) => Task.FromResult(answer ?? throw new HostException("ctr failed"));

        public Task<string> Import(Stream archive, CancellationToken ct) => throw new NotSupportedException();

        public Task<bool> Has(StoredImage image, CancellationToken ct) => throw new NotSupportedException();

        public Task Pin(string reference, CancellationToken ct) => throw new NotSupportedException();

        public Task Remove(string reference, CancellationToken ct) => throw new NotSupportedException();

        public Task PullIfMissing(string reference, CancellationToken ct) => throw new NotSupportedException();

        public Task RemoveAll(CancellationToken ct) => throw new NotSupportedException();
    }
}
