using Daytwo.Agent.Machines.Packages;
using Daytwo.Agent.Procedures.Services;
using Daytwo.Unit.Tests.Machines.Support;

namespace Daytwo.Unit.Tests.Machines.Services;

/// <summary>The machine stays up, so every order ends in an error.</summary>
public sealed class RebootChecksTests : IDisposable
{
    private const string Rebooted = "halt kube-apiserver, reboot, launch kube-apiserver";
    private const string CalledOff = "halt kube-apiserver, launch kube-apiserver";

    private readonly HandBuiltMachine _machine = new();

    public RebootChecksTests() => _machine.Write("/proc/sys/kernel/random/boot_id", "first\n");

    private MachineReboot Reboot => new(_machine.Machine);

    public void Dispose() => _machine.Dispose();

    [Theory]
    [InlineData("etcd kube-apiserver", null, Rebooted), InlineData("etcd kube-apiserver", 1, CalledOff)]
    [InlineData("etcd kube-apiserver", 0, "launch kube-apiserver"), InlineData("kube-apiserver", 0, Rebooted)]
    [InlineData("etcd", 0, ""), InlineData("etcd", null, "reboot"), InlineData("haproxy", 0, "reboot")]
    public async Task Quorum_is_asked_before_and_after_the_apiserver_stops(string programs, int? neededAfterCalls, string calls)
    {
        Array.ForEach(programs.Split(' '), program => _machine.SetUp(program));
        _machine.Test.Services.Objections = _ => _machine.Services.Calls.Count >= neededAfterCalls ? "no quorum" : null;
        var isRebooted = calls.Contains("reboot", StringComparison.Ordinal);

        await Findings.Refusal(isRebooted ? "10 min" : "no quorum", () => Reboot.Run("first", default));

        Assert.Equal((calls, isRebooted ? 600 : 15), (_machine.Calls, _machine.Seconds));
    }

    [Theory]
    [InlineData("etcd", "", CalledOff), InlineData("etcd", "etcd.service", Rebooted), InlineData("kubelet", "", Rebooted)]
    public async Task Working_member_that_cannot_hand_over_its_leadership_stays(string program, string broken, string calls)
    {
        Array.ForEach([program, "kube-apiserver"], one => _machine.SetUp(one));
        _machine.Break(broken);
        _machine.Machine = _machine.Machine with { HasNetwork = true };

        await Findings.Refusal(calls == Rebooted ? "10 min" : "/missing.crt", () => Reboot.Run("first", default));

        Assert.Equal(calls, _machine.Calls);
    }

    [Fact]
    public async Task Machine_whose_haproxy_would_not_start_stays()
    {
        _machine.SetUp("haproxy -f /a.cfg");
        _machine.Programs.Answer = _ => (1, "", "refused");

        await Findings.Refusal("haproxy -c", () => Reboot.Run("first", default));

        Assert.Empty(_machine.Calls);
    }

    [Fact]
    public async Task Machine_with_an_unfinished_package_stays()
    {
        _machine.Write(DpkgDatabase.Status, "Package: grub\nStatus: install ok half-configured\nVersion: 1\n");
        _machine.Machine = _machine.Machine with { Packages = new Apt(_machine.Files, _machine.Services, _machine.Machine.Time) };

        await Findings.Refusal("grub", () => Reboot.CheckPackages(default));
        await Findings.Refusal("grub", () => Reboot.Run("first", default));

        Assert.Empty(_machine.Calls);
    }

    [Theory]
    [InlineData("kubelet", true, true, ""), InlineData("kubelet", false, true, "systemctl enable kubelet.service")]
    [InlineData("kubelet --config=/gone", true, true, "/gone"), InlineData("kubelet --config=/gone", false, false, "")]
    public async Task What_runs_now_must_run_after_a_reboot(string command, bool isEnabled, bool runs, string refusal)
    {
        _machine.SetUp(command, runs: false);
        await (isEnabled ? Task.CompletedTask : _machine.Test.Services.Disable("kubelet.service", default));
        await (runs ? _machine.Services["kubelet.service"].Start(default) : Task.CompletedTask);

        await Findings.Refusal(refusal, () => Reboot.CheckStarts(default));
    }
}
