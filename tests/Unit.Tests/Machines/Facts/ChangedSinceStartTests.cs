using Daytwo.Agent.Procedures.Checking;
using Daytwo.Agent.Procedures.Facts;

namespace Daytwo.Unit.Tests.Machines.Facts;

/// <summary>The machine and its kubelet started in 2001, so each file that a test writes is newer.</summary>
public sealed class ChangedSinceStartTests : IDisposable
{
    private readonly TestMachine _machine = new("w0");

    public ChangedSinceStartTests()
    {
        _machine.Write("/proc/stat", "btime 1000000000\n");
        _machine.Run(7, "kubelet.service", "/bin/kubelet", "--config=/etc/a.yaml", "--config-dir", "/etc/a.d", "--tls-cert-file=/etc/a.crt");
        Array.ForEach([1, 7], id => _machine.Write($"/proc/{id}/stat", $"{id} (a) {string.Join(' ', new int[20])}"));
    }

    [Fact]
    public async Task Settings_are_named_and_files_that_are_read_again_are_not()
    {
        const string Unit = "/etc/systemd/system/kubelet.service";
        Array.ForEach([Unit, Unit + ".d/b.conf", "/etc/a.yaml", "/etc/a.d/c.conf", "/etc/a.crt"], path => _machine.Write(path, ""));
        File.SetLastWriteTimeUtc(_machine.Files.Locate(Unit), DateTime.UnixEpoch);

        var edited = await new EditedFiles(_machine.Machine).Read(default);

        Assert.Equal([Unit + ".d/b.conf", "/etc/a.yaml", "/etc/a.d/c.conf"], edited.Select(sentence => sentence.Split(' ')[0]));
    }

    [Theory]
    [InlineData("/etc/a.d"), InlineData("/etc/systemd/system/kubelet.service.d")]
    public async Task Folder_that_has_lost_a_file_is_named(string folder)
    {
        _machine.Write(folder + "/a.conf", "");
        _machine.Files.Delete(folder + "/a.conf");

        Assert.Equal([$"{folder} has changed since kubelet.service started"], await new EditedFiles(_machine.Machine).Read(default));
    }

    [Fact]
    public async Task Kernel_package_needs_a_reboot_without_any_marker()
    {
        const string List = "/var/lib/dpkg/info/linux-image-6.1.0-40-amd64.list";
        Array.ForEach([List, "/boot/vmlinuz-6.1.0-40-amd64"], path => _machine.Write(path, ""));
        Assert.True(await new RebootNeed(_machine.Machine).Read("6.1.0-39-amd64", default));

        File.SetLastWriteTimeUtc(_machine.Files.Locate(List), DateTime.UnixEpoch);
        Assert.False(await new RebootNeed(_machine.Machine).Read("6.1.0-39-amd64", default));
    }

    [Theory]
    [InlineData("r-xp 0 08:01 5   /usr/lib/x86_64-linux-gnu/libssl.so.3 (deleted)", true)]
    [InlineData("r-xp 0 08:01 5   /usr/lib/x86_64-linux-gnu/libssl.so.3", false)]
    [InlineData("r--p 0 08:01 5   /usr/lib/locale/locale-archive (deleted)", false)]
    [InlineData("r-xp 0 00:01 5   /memfd:doublemapper (deleted)", false)]
    public void Replaced_library_in_use_is_found(string mapping, bool expected)
    {
        _machine.Write("/proc/7/maps", $"7f00-7f01 {mapping}\n");

        Assert.Equal(expected, new RebootNeed(_machine.Machine).UsesReplacedLibraries());
    }

    public void Dispose() => _machine.Dispose();
}
