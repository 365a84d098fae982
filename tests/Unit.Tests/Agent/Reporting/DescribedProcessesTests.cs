using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Reporting;
using Daytwo.AgentApi.Description;

namespace Daytwo.Unit.Tests.Agent.Reporting;

public sealed class DescribedProcessesTests : IDisposable
{
    private const string Program = "/usr/local/bin/kube-apiserver";
    private const string Unit = "kube-apiserver.service";
    private const UnixFileMode OwnersAlone = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    private readonly TestMachine _machine = new();

    public DescribedProcessesTests()
    {
        _machine.Write(Program, "");
        _machine.Write("/proc/stat", "btime 1000000000\n");
        _machine.Run(7, Unit, Program);
        _machine.Write("/proc/7/stat", $"7 (a) {string.Join(' ', new int[20])}");
    }

    [Fact]
    public void Restart_outdates_the_description()
    {
        var processes = Described();
        Assert.False(processes.HasOneEnded);

        _machine.Files.Delete("/proc/7/stat");

        Assert.True(processes.HasOneEnded);
    }

    [Fact]
    public void Folder_that_is_opened_to_others_or_closed_again_outdates_the_description()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "only root minds who else can change a program");
        var folder = _machine.Files.Locate("/usr/local/bin");
        var closed = Described();
        Assert.False(closed.HaveObjectionsChanged);

        File.SetUnixFileMode(folder, OwnersAlone | UnixFileMode.OtherWrite);
        var open = Described();
        Assert.Equal((true, false), (closed.HaveObjectionsChanged, open.HaveObjectionsChanged));

        File.SetUnixFileMode(folder, OwnersAlone);
        Assert.Equal((false, true), (closed.HaveObjectionsChanged, open.HaveObjectionsChanged));
    }

    [Fact]
    public void Process_of_another_unit_counts_for_restarts_but_not_for_objections()
    {
        var program = new FoundProgram("kube-apiserver", "second.service", "", new Dictionary<string, string>()) { Fixed = "a snap" };
        var processes = new DescribedProcesses([program], _machine.Files);

        _machine.Files.Delete("/proc/7/stat");

        Assert.Equal((true, false), (processes.HasOneEnded, processes.HaveObjectionsChanged));
    }

    public void Dispose() => _machine.Dispose();

    private DescribedProcesses Described()
    {
        var program = new FoundProgram("kube-apiserver", Unit, "", new Dictionary<string, string>());
        return new([program with { Fixed = ProgramPlace.Objection(Program, _machine.Files) }], _machine.Files);
    }
}
