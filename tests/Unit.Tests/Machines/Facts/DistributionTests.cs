using System.Runtime.InteropServices;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Procedures.Facts;
using Daytwo.AgentApi.Facts;

namespace Daytwo.Unit.Tests.Machines.Facts;

/// <summary>The facts of machines whose files and programs answer as those of other distributions do.</summary>
public sealed class DistributionTests : IDisposable
{
    private const string Ubuntu2204 = "0.1.0 0.2.0 0.3.0 0.3.1 0.4.0";
    private const string Ubuntu2404 = Ubuntu2204 + " 1.0.0";

    private readonly TestMachine _machine = new("w0");

    [Theory]
    [InlineData(Ubuntu2204), InlineData(Ubuntu2404)]
    public async Task Plugins_are_asked_for_their_versions(string versions)
    {
        Assert.Null((await Facts()).CniVersions);

        Plugin("/usr/lib/cni/bridge", versions);

        Assert.Equal(versions.Split(' '), (await Facts()).CniVersions);
    }

    [Theory]
    [InlineData("1", true, "var_lib_t", "var_lib_t", "var_lib_t")]
    [InlineData("1", true, "bin_t", "var_lib_t", "var_lib_t")]
    [InlineData("1", true, "var_lib_t", "bin_t", "var_lib_t")]
    [InlineData("1", true, "bin_t", "kubelet_exec_t", null)]
    [InlineData("0", true, "var_lib_t", "var_lib_t", null)]
    [InlineData("1", false, "var_lib_t", "var_lib_t", null)]
    public async Task Labels_of_the_programs_count_where_SELinux_enforces_a_policy(
        string enforce, bool hasPolicy, string folderType, string programType, string? forbidden)
    {
        _machine.Write("/sys/fs/selinux/enforce", enforce);
        _machine.Write(hasPolicy ? "/etc/selinux/config" : "/etc/selinux/semanage.conf", "");
        _machine.Write("/var/lib/daytwo/programs/agent", "");
        Label("/var/lib/daytwo/programs", folderType);
        Label("/var/lib/daytwo/programs/agent", programType);

        Assert.Equal(forbidden, (await Facts()).ForbiddenProgramLabel);

        void Label(string path, string type)
        {
            var label = System.Text.Encoding.ASCII.GetBytes($"system_u:object_r:{type}:s0\0");
            Assert.SkipWhen(
                SetAttribute(_machine.Files.Locate(path), "security.selinux", label, label.Length, 0) != 0, "needs root, to label files");
        }
    }

    [Fact]
    public async Task Oldest_plugin_that_containerd_would_run_decides()
    {
        Plugin("/usr/lib/cni/bridge", "0.1.0");
        Plugin("/opt/cni/bin/bridge", Ubuntu2404);
        Plugin("/usr/lib/cni/portmap", Ubuntu2204);
        Assert.Equal("0.4.0", (await Facts()).CniVersions![^1]);

        Plugin("/usr/lib/cni/portmap", Ubuntu2404);
        Assert.Equal("1.0.0", (await Facts()).CniVersions![^1]);
    }

    [Theory]
    [InlineData("exit 2"), InlineData("echo usage"), InlineData("echo '[1]'"), InlineData("""echo '{"supportedVersions": [1]}'""")]
    public async Task Plugin_that_answers_otherwise_leaves_the_versions_unknown(string script)
    {
        Program("/usr/lib/cni/bridge", script);

        Assert.Null((await Facts()).CniVersions);
    }

    [Theory]
    [InlineData("/run/reboot-required", "", true)]
    [InlineData("/run/reboot-needed", "", true)]
    [InlineData("/usr/bin/needs-restarting", "[ $1 != -r ]", true)]
    [InlineData("/usr/bin/needs-restarting", "echo Reboot should not be necessary.", false)]
    [InlineData("/usr/bin/dnf", "echo Reboot is required to fully utilize these updates.; exit 1", true)]
    [InlineData("/usr/bin/dnf", "echo No such command: $1 >&2; exit 1", false)]
    public async Task Reboot_is_required_when_the_distribution_says_so(string path, string script, bool isRequired)
    {
        Assert.False((await Facts()).RebootRequired);

        Program(path, script);

        Assert.Equal(isRequired, (await Facts()).RebootRequired);
    }

    [Fact]
    public async Task Package_manager_is_asked_again_when_packages_have_changed()
    {
        Program("/usr/bin/needs-restarting", "exit 0");
        await Facts();
        Program("/usr/bin/needs-restarting", "exit 1");
        Assert.False((await Facts()).RebootRequired);

        _machine.Write("/var/lib/rpm/rpmdb.sqlite", "a new kernel");

        Assert.True((await Facts()).RebootRequired);
    }

    [Fact]
    public async Task Local_disks_are_measured_and_those_on_the_network_are_not()
    {
        _machine.Write("/data/file", "");
        _machine.Write("/shared/file", "");
        _machine.Write("/proc/mounts", "/dev/sda1 / ext4 rw 0 0\n/dev/sdb /data xfs rw 0 0\nserver:/a /shared nfs4 rw 0 0\n");

        var folders = (await Facts()).FreeBytesByFolder.Keys;

        Assert.Equal(["/data", "/var/lib/containerd"], folders.Intersect(["/data", "/shared", "/var/lib/containerd"]).Order());
    }

    public void Dispose() => _machine.Dispose();

    private Task<HostFacts> Facts() => new FactsReader(_machine.Machine).Read(CancellationToken.None);

    private void Program(string path, string script) => _machine.Files.Write(path, $"#!/bin/sh\n{script}\n", MachineFiles.Executable);

    private void Plugin(string path, string versions)
    {
        var list = string.Join(',', versions.Split(' ').Select(version => $"\"{version}\""));
        Program(path, $$"""[ "$CNI_COMMAND" = VERSION ] && echo '{"cniVersion":"0.4.0","supportedVersions":[{{list}}]}'""");
    }

    [DllImport("libc", EntryPoint = "setxattr", BestFitMapping = false)]
    private static extern int SetAttribute(
        [MarshalAs(UnmanagedType.LPUTF8Str)] string path,
        [MarshalAs(UnmanagedType.LPUTF8Str)] string name,
        byte[] value,
        nint size,
        int flags);
}
