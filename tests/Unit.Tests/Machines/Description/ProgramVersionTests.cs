using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Machines.Units;

namespace Daytwo.Unit.Tests.Machines.Description;

public sealed class ProgramVersionTests : IDisposable
{
    private const string Program = "/opt/etcd/etcd";

    private readonly TestMachine _machine = new();

    public ProgramVersionTests()
    {
        // Whoever runs it is part of the version.
        _machine.Write(Program, "#!/bin/sh\necho \"etcd Version: 3.6.$(id -u)\"\n");
        File.SetUnixFileMode(_machine.Files.Locate(Program), MachineFiles.Executable);
        File.SetUnixFileMode(_machine.Files.Locate("/opt/etcd"), MachineFiles.Executable);
        _machine.Files.Link("/usr/local/bin/etcd", "../../../opt/etcd/etcd");
    }

    /// <summary>As the apiserver of a machine that only has etcd. A machine in a folder would hide the empty path.</summary>
    [Fact]
    public async Task Service_that_a_real_machine_lacks_has_no_release() =>
        Assert.Equal("", await ProgramVersion.Of(new ServiceStart([], ""), new MachineFiles(), CancellationToken.None));

    [Fact]
    public async Task Program_that_only_root_can_change_is_asked() => Assert.StartsWith("3.6.", await Version("/usr/local/bin/etcd"), StringComparison.Ordinal);

    [Theory]
    [InlineData(Program)]
    [InlineData("/opt/etcd")]
    public async Task Root_does_not_start_what_others_can_change(string path)
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "needs root");
        File.SetUnixFileMode(_machine.Files.Locate(path), MachineFiles.Executable | UnixFileMode.OtherWrite);

        Assert.NotEqual("3.6.0", await Version("/usr/local/bin/etcd"));
    }

    [Theory]
    [InlineData("etcd")]
    [InlineData("/opt/etcd")]
    [InlineData("/opt/etcd/missing")]
    public async Task What_is_no_program_has_no_version(string path) => Assert.Equal("", await Version(path));

    [Theory]
    [InlineData("Kubernetes v1.36.3", "1.36.3")]
    [InlineData("containerd github.com/containerd/containerd 1.6.20~ds1 1.6.20~ds1-1+b1", "1.6.20")]
    [InlineData("HAProxy version 2.6.12-1+deb12u1 2023/12/16 - https://haproxy.org/", "2.6.12")]
    [InlineData("10.0.0.1 is no version", "")]
    [InlineData("1.2", "")]
    [InlineData("1.2.123456789", "")]
    public void Only_three_numbers_are_a_version(string printed, string version) => Assert.Equal(version, ProgramVersion.Parse(printed));

    public void Dispose() => _machine.Dispose();

    private Task<string> Version(string program) => ProgramVersion.Of(program, _machine.Files, CancellationToken.None);
}
