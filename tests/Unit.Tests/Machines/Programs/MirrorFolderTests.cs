using System.Runtime.InteropServices;
using Daytwo.Agent.Machines.Programs;
using Daytwo.AgentApi.Facts;
using Daytwo.Releases;

namespace Daytwo.Unit.Tests.Machines.Programs;

public sealed class MirrorFolderTests
{
    [Fact]
    public void Release_counts_only_with_all_files_that_the_machine_needs()
    {
        using var machine = new TestMachine();
        var profile = new HostProfile("prod", "w0", "id", []) { Mirror = "/srv" };
        Assert.Empty(MirrorFolder.Releases(profile, ["kubelet"], machine.Files)!);

        Publish("kubelet", "v1.36.9", "binary", "sum");
        Publish("kubelet", "v1.36.10", "binary", "sum");
        Publish("kubelet", "v1.36.11", "", "sum");
        Publish("kubelet", "v1.36.12", "binary", "");
        Publish("kube-proxy", "v1.36.13", "binary", "sum");

        Assert.Equal(["v1.36.10", "v1.36.9"], MirrorFolder.Releases(profile, ["containerd", "kubelet"], machine.Files));
        Assert.Null(MirrorFolder.Releases(profile with { Mirror = "https://mirror.example" }, ["kubelet"], machine.Files));

        void Publish(string program, string version, string content, string checksum)
        {
            var release = OfficialRelease.Of(program, version, RuntimeInformation.OSArchitecture)!;
            machine.Write(release.Address.In("/srv"), content);
            machine.Write(release.Checksums.In("/srv"), checksum);
        }
    }
}
