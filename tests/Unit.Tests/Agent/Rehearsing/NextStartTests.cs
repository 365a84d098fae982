using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Units;
using Daytwo.Agent.Rehearsing;

namespace Daytwo.Unit.Tests.Agent.Rehearsing;

public sealed class NextStartTests
{
    private const string Unit = "/etc/systemd/system/kube-apiserver.service";
    private const string Variables = "/etc/default/api";
    private const string Script = "/opt/start";

    [Theory]
    [InlineData("/opt/kube-apiserver --v=3", Unit, "--v=3", true)]
    [InlineData("/opt/kube-apiserver", Unit, "", true)]
    [InlineData("/opt/kube-apiserver --v=2 $MORE", Variables, "--v=2 --profiling=false", true)]
    [InlineData("/opt/kube-apiserver --encryption-provider-config=/etc/other", Unit, "--v=2", false)]
    [InlineData("/bin/sh -c 'exec /opt/kube-apiserver --v=$(cat /etc/level)'", Unit, "--v=2", false)]
    [InlineData("/opt/kube-apiserver --v=3", "kube-apiserver.service", "--v=3", true)]
    [InlineData(Script, Script, "--v=2", false)]
    [InlineData(Script, null, "--v=2", true)]
    public void Edit_since_the_start_is_tried_or_named(string command, string? edited, string flags, bool isKnown)
    {
        using var machine = new TestMachine();
        var startedAt = TimeProvider.System.GetUtcNow().AddHours(-1);
        machine.Write(Unit, $"[Service]\nEnvironmentFile={Variables}\nEnvironmentFile=-/etc/missing\nExecStart={command}\n");
        machine.Write(Variables, "MORE=--profiling=false\n");
        machine.Write(Script, "");
        foreach (var path in new[] { Unit, Variables, Script }.Where(path => path != edited))
        {
            File.SetLastWriteTimeUtc(machine.Files.Locate(path), startedAt.AddHours(-1).UtcDateTime);
        }

        var started = UnitCommand.Of("/opt/kube-apiserver --v=2", [], [], "", _ => null);
        var running = ServiceProcess.Of("kube-apiserver.service", started, machine.Files);
        var next = NextStart.Of(running, machine.Machine.Components[running.Unit], startedAt, machine.Files);

        Assert.Equal((edited, flags, isKnown), (next.EditedFile, string.Join(' ', next.Server.Arguments), next.IsKnown));
    }
}
