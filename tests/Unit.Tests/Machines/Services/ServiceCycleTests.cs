using Daytwo.Agent.Machines.State;
using Daytwo.Agent.Machines.Units;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.Unit.Tests.Machines.Support;

namespace Daytwo.Unit.Tests.Machines.Services;

public sealed class ServiceCycleTests : IDisposable
{
    private const string Etcd = "etcd.service", Api = "kube-apiserver.service";

    private static readonly ServiceFault Starting = new("starts") { FailedChecks = ["informer-sync"] };

    private readonly HandBuiltMachine _machine = new();

    public ServiceCycleTests()
    {
        Array.ForEach(["etcd", "kube-apiserver", "kubelet"], program => _machine.SetUp(program));
        Services.Dependents = unit => unit == Etcd ? Api : null;
    }

    private TestMachineServices Services => _machine.Test.Services;

    private ServiceHealth Health => new(_machine.Machine);

    public void Dispose() => _machine.Dispose();

    [Theory]
    [InlineData(Api, false, "", "restart kube-apiserver")]
    [InlineData(Api, true, Api, "halt kube-apiserver, take back kube-apiserver, restart kube-apiserver")]
    [InlineData(Etcd, true, "", "halt kube-apiserver, restart etcd, take back kube-apiserver, restart kube-apiserver")]
    [InlineData(Etcd, false, Api, "halt kube-apiserver, restart etcd, restart kube-apiserver")]
    [InlineData(Etcd, false, Etcd, "halt kube-apiserver, restart etcd")]
    public async Task Apiserver_is_away_until_its_etcd_works(string unit, bool hasStandIn, string broken, string calls)
    {
        _machine.Services.HasStandIn = hasStandIn;
        _machine.Break(broken);

        Assert.Equal(broken == "" ? null : "broken", await Health.TryCycle(unit, default));
        Assert.Equal(calls, _machine.Calls);
    }

    [Fact]
    public async Task Service_that_does_not_start_is_a_fault_of_a_tried_cycle()
    {
        Services.OnRestart = () => throw new HostException("no start");

        Assert.Equal("no start", await Health.TryCycle(Api, default));
    }

    [Theory]
    [InlineData(true, ", launch kubelet"), InlineData(false, "")]
    public async Task Only_an_adopted_machine_starts_again_what_has_stopped_with_a_service(bool isAdopted, string last)
    {
        _machine.SetUp("kube-proxy", runs: false);
        _machine.Profile = _machine.Profile with { Adopted = isAdopted };
        Services.OnRestart = () => Array.ForEach([Etcd, Api, "kubelet.service"], unit => _ = Services.Halt(unit, default));

        await Health.Cycle(Etcd, default);

        Assert.Equal("halt kube-apiserver, restart etcd, restart kube-apiserver" + last, _machine.Calls);
    }

    [Theory]
    [InlineData(15, "", "restart kube-apiserver"), InlineData(16, "needed", "")]
    public async Task Objection_to_a_stop_is_waited_out_for_15_seconds(int seconds, string refusal, string calls)
    {
        Services.Objections = _ => _machine.Seconds < seconds ? "needed" : null;

        await Findings.Refusal(refusal, () => Health.Restart(Api, default));

        Assert.Equal(calls, _machine.Calls);
    }

    [Theory]
    [InlineData(true, "", "restart kube-apiserver"), InlineData(false, "needed", "")]
    public async Task Rolled_back_service_is_restarted_against_an_objection_only_if_it_is_broken(
        bool isBroken, string refusal, string calls)
    {
        Services.Objections = _ => "needed";
        Services.Faults = _ => isBroken && _machine.Calls == "" ? "broken" : null;

        await Findings.Refusal(refusal, () => Health.RestartRolledBack(Api, default));

        Assert.Equal(calls, _machine.Calls);
    }

    [Theory]
    [InlineData(ServiceFault.Exited, false, 20), InlineData("broken", false, 60), InlineData("broken", true, 240)]
    public async Task Restart_fails_after_the_time_that_its_fault_gets(string fault, bool wasStarting, int seconds)
    {
        Services.Answers = _ => wasStarting && _machine.Seconds < 1 ? Starting : null;
        Services.Faults = _ => fault;

        var failure = await Assert.ThrowsAsync<HostException>(() => Health.Restart(Api, default));

        Assert.Equal((seconds, fault == ServiceFault.Exited), (_machine.Seconds, failure.HasServiceEnded));
        Assert.Equal(failure.HasServiceEnded, failure.Message.Contains("journalctl", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(Etcd, true, 10), InlineData(Etcd, false, 0), InlineData("kubelet.service", true, 0)]
    public async Task Apiserver_that_works_or_still_starts_is_not_restarted_to_reconnect(string unit, bool isStarting, int seconds)
    {
        Services.Answers = _ => isStarting ? Starting : null;

        await Health.ReconnectTo(unit, default);

        Assert.Equal(("", seconds), (_machine.Calls, _machine.Seconds));
    }

    [Fact]
    public async Task Pending_restarts_are_made_once_with_the_new_units_and_haproxy_is_only_reloaded()
    {
        var (journal, progress) = (new RestartJournal(_machine.Files), new List<string>());
        Array.ForEach([Etcd, Api, "haproxy.service", "other.service"], journal.Need);

        await Health.RestartPending([Etcd, Api, "kubelet.service", "haproxy.service"], progress.Add, default);

        Assert.Equal(
            ["read units", "halt kube-apiserver", "restart etcd", "restart kube-apiserver", "read units", "reload haproxy"],
            _machine.Services.Calls);
        Findings.Name("etcd|haproxy", progress);
        Assert.Equal(["other.service"], journal.Read());
    }
}
