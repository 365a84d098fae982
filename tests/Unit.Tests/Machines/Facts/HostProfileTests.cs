using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi.Facts;

namespace Daytwo.Unit.Tests.Machines.Facts;

public sealed class HostProfileTests : IDisposable
{
    private readonly TestMachine _machine = new();

    /// <summary>The files are those of commit c23a5b1e: a machine keeps its profile when only its agent is upgraded.</summary>
    [Theory]
    [InlineData("controller.json", "etcd", "etcd.service")]
    [InlineData("adopted.json", "kubelet", "k8s-kubelet.service")]
    public void Profile_of_an_earlier_version_is_read(string file, string program, string unit)
    {
        _machine.Write(HostProfile.Path, File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Machines", "Facts", "testdata", file)));

        var profile = ProfileFile.Read(_machine.Files)!;

        Assert.Equal(("prod", unit, file == "adopted.json"), (profile.Cluster, profile.UnitOf(program), profile.Adopted));
        Assert.All(profile.Components, component => Assert.NotNull(component.Certificates));
    }

    public void Dispose() => _machine.Dispose();
}
