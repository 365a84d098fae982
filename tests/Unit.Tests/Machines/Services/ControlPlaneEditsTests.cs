using Daytwo.Agent.Machines.Components;
using Daytwo.AgentApi.Description;

namespace Daytwo.Unit.Tests.Machines.Services;

/// <summary>The apiserver started in 2001, so each file that a test writes is newer.</summary>
public sealed class ControlPlaneEditsTests : IDisposable
{
    private const string Unit = "/etc/systemd/system/kube-apiserver.service";
    private const string Start = "/bin/kube-apiserver --audit-policy-file=/etc/audit.yaml --token-auth-file=/etc/users.csv";

    private readonly TestMachine _machine = new("c0");

    public ControlPlaneEditsTests()
    {
        _machine.Write(Unit, $"[Service]\nEnvironmentFile=-/etc/default/api\nExecStart={Start} $MORE\n");
        _machine.Write("/proc/stat", "btime 1000000000\n");
        _machine.Run(7, "kube-apiserver.service", Start.Split(' '));
        _machine.Write("/proc/7/stat", $"7 (a) {string.Join(' ', new int[20])}");
    }

    [Theory]
    [InlineData(Unit + ".d/new.conf", "[Service]\nEnvironment=MORE=--v=2\n")]
    [InlineData("/etc/default/api", "MORE=--v=2\n")]
    [InlineData("/etc/audit.yaml", "rulez: []")]
    [InlineData("/etc/users.csv", "a,b")]
    public void Edit_and_its_removal_each_outdate_the_description(string path, string text)
    {
        var (clean, edited) = (DescribedWith(null), DescribedWith("an edit"));
        Assert.Equal((false, true), (clean.HaveChanged(), edited.HaveChanged()));

        _machine.Write(path, text);

        Assert.Equal((true, false), (clean.HaveChanged(), edited.HaveChanged()));
    }

    [Fact]
    public void Restart_with_the_edit_outdates_the_description()
    {
        _machine.Write("/etc/audit.yaml", "rules: []");
        var edits = DescribedWith("an edit");

        _machine.Files.Delete("/proc/7/stat");

        Assert.True(edits.HaveChanged());
    }

    public void Dispose() => _machine.Dispose();

    private ControlPlaneEdits DescribedWith(string? edit) => new(
        [new FoundProgram("kube-apiserver", "", "", new Dictionary<string, string>()) { Edited = edit }],
        _machine.Machine.Components,
        _machine.Files);
}
