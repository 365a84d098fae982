using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Programs;
using Daytwo.AgentApi.State;

namespace Daytwo.Unit.Tests.Machines.Programs;

public sealed class ProgramPlaceTests
{
    private const string Program = "/usr/local/bin/kubelet";

    [Theory]
    [InlineData("chown 998 usr/local/bin", "/usr/local/bin belongs to the user etcd")]
    [InlineData("chown -h 1234 usr/local/bin/kubelet", "/usr/local/bin/kubelet belongs to the user 1234")]
    [InlineData("chmod g+w usr/local", "/usr/local is writable by its group")]
    [InlineData("chown -R 998 usr/local; chmod -R a+w usr/local", "/usr/local/my release/kubelet is writable by every user")]
    public async Task Objection_names_the_cause_and_its_command_removes_it(string change, string cause)
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "only root can give files to other users");
        using var machine = new TestMachine();
        machine.Write("/etc/passwd", "root:x:0:0::/root:/bin/sh\netcd:x:998:998::/:/bin/false\n");
        machine.Write("/usr/local/my release/kubelet", "");
        machine.Files.Link(Program, "../my release/kubelet");
        await InMachine(change);

        var objection = ProgramPlace.Objection(Program, machine.Files)!;

        Assert.Contains(cause, objection, StringComparison.Ordinal);
        await InMachine(objection.Split('\'')[1].Replace(" /", " ./", StringComparison.Ordinal));
        Assert.Null(ProgramPlace.Objection(Program, machine.Files));

        Task InMachine(string script) => Command.Run("env", ["-C", machine.Files.Locate("/"), "sh", "-ec", script], CancellationToken.None);
    }

    [Fact]
    public async Task Immutable_program_is_named()
    {
        using var machine = new TestMachine();
        machine.Write(Program, "");
        var file = machine.Files.Locate(Program);
        var refusal = await Command.Complaint("env", ["chattr", "+i", file], CancellationToken.None);
        Assert.SkipWhen(refusal is not null, "no file can be made immutable here");

        var objection = ProgramPlace.Objection(Program, machine.Files);
        await Command.Run("chattr", ["-i", file], CancellationToken.None);

        Assert.Equal($"{Program} is immutable: run 'chattr -i {Program}'", objection);
        Assert.Null(ProgramPlace.Objection(Program, machine.Files));
    }

    [Fact]
    public async Task Agent_avoids_a_folder_that_others_can_change_and_stays_where_it_is()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "only root minds who can change its programs");
        using var machine = new TestMachine();
        machine.Write(Program, "");
        var (store, folder) = (new ProgramStore(machine.Files), machine.Files.Locate("/usr/local/bin"));
        Assert.Equal("/usr/local/bin/daytwo", ProgramPlace.OfAgent(machine.Files));
        await Command.Run("chown", ["998", folder], CancellationToken.None);

        store.Install(new WantedProgram("daytwo", await store.Add(null, Stream.Null, CancellationToken.None)));
        await Command.Run("chown", ["0", folder], CancellationToken.None);

        Assert.Null(machine.Files.LinkTarget("/usr/local/bin/daytwo"));
        Assert.Equal("/var/lib/daytwo/bin/daytwo", ProgramPlace.OfAgent(machine.Files));
        Assert.True(store.IsInstalled("daytwo"));
    }
}
