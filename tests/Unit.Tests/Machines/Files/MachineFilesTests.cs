using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi;

namespace Daytwo.Unit.Tests.Machines.Files;

public sealed class MachineFilesTests : IDisposable
{
    private const string Replaced = "/var/lib/etcd/server.pem";
    private const string Other = "/etc/shadow";

    private readonly TestMachine _machine = new();

    public MachineFilesTests()
    {
        _machine.Write(Replaced, "old");
        _machine.Write(Other, "root's");
        File.SetUnixFileMode(Path(Other), MachineFiles.Private);
    }

    [Theory]
    [InlineData("/data/kubelet")]
    [InlineData("/var/lib/kubelet")]
    public void Emptying_a_folder_spares_what_is_mounted_below_it_also_behind_a_link(string folder)
    {
        string[] mounted = ["/pods/a/my volume/data", "/pods/a/subpath"];
        string[] own = ["/pods/a/hosts", "/pods/a/my volume 2/data", "/state"];
        Array.ForEach([.. mounted, .. own], file => _machine.Write("/data/kubelet" + file, "data"));
        File.CreateSymbolicLink(Path("/var/lib/kubelet"), "../../data/kubelet");
        _machine.Write(
            "/proc/mounts",
            """
            /dev/vdb /data/kubelet ext4 rw 0 0
            nas:/home /data/kubelet/pods/a/my\040volume nfs rw 0 0
            nas:/home /data/kubelet/pods/a/subpath nfs rw 0 0
            """);

        _machine.Files.DeleteContent(folder);

        Assert.Equal(mounted, mounted.Concat(own).Where(file => _machine.Files.Exists("/data/kubelet" + file)));
    }

    [Fact]
    public async Task Replaced_file_keeps_its_owner_and_mode()
    {
        File.SetUnixFileMode(Path(Replaced), MachineFiles.Private | UnixFileMode.GroupRead);
        await Give(Replaced);
        var before = FileStatus.Of(Path(Replaced))!.Value;

        await Replace();

        Assert.Equal("new", _machine.Files.Read(Replaced));
        Assert.Equal(before, FileStatus.Of(Path(Replaced))!.Value with { Number = before.Number });
    }

    [Fact]
    public async Task Link_where_the_new_file_is_prepared_is_not_followed()
    {
        var before = FileStatus.Of(Path(Other));
        await Give(Replaced);
        File.CreateSymbolicLink(Path(Replaced) + ".daytwo-new", Path(Other));

        await Replace();

        Assert.Equal(("new", "root's", before), (_machine.Files.Read(Replaced), _machine.Files.Read(Other), FileStatus.Of(Path(Other))));
    }

    [Fact]
    public async Task Link_of_another_user_in_place_of_the_file_is_refused()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "needs root, to give files to someone else");
        var before = FileStatus.Of(Path(Other));
        File.Delete(Path(Replaced));
        File.CreateSymbolicLink(Path(Replaced), Path(Other));
        await Give(Replaced);

        await Assert.ThrowsAsync<HostException>(Replace);

        Assert.Equal(("root's", before), (_machine.Files.Read(Other), FileStatus.Of(Path(Other))));
    }

    [Fact]
    public async Task Link_of_the_owner_stays_one()
    {
        File.Move(Path(Replaced), Path("/var/lib/etcd/1.pem"));
        File.CreateSymbolicLink(Path(Replaced), "1.pem");

        await Replace();

        Assert.Equal(("1.pem", "new"), (_machine.Files.LinkTarget(Replaced), _machine.Files.Read("/var/lib/etcd/1.pem")));
    }

    public void Dispose() => _machine.Dispose();

    private string Path(string path) => _machine.Files.Locate(path);

    private Task Replace() => _machine.Files.Replace(new Dictionary<string, string> { [Replaced] = "new" }, CancellationToken.None);

    /// <summary>Gives a file or link to someone else, where that is possible.</summary>
    private async Task Give(string path)
    {
        if (Environment.IsPrivilegedProcess)
        {
            await Command.Run("chown", ["--no-dereference", "65534:65534", Path(path)], CancellationToken.None);
        }
    }
}
