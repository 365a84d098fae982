using Daytwo.Agent.Machines.Units;
using Daytwo.Agent.Procedures.Services;
using Daytwo.Unit.Tests.Machines.Support;

namespace Daytwo.Unit.Tests.Machines.Services;

public sealed class RestartObstacleTests : IDisposable
{
    private readonly HandBuiltMachine _machine = new();

    private RestartChecks Checks => new(_machine.Machine);

    public void Dispose() => _machine.Dispose();

    [Theory]
    [InlineData("kube-apiserver", true, 403, "403"), InlineData("kube-apiserver", true, 500, "")]
    [InlineData("kube-apiserver", false, 403, ""), InlineData("kubelet", true, 403, "")]
    public async Task Running_apiserver_that_refuses_its_health_check_is_not_stopped(string program, bool runs, int status, string refusal)
    {
        _machine.SetUp(program, runs);
        _machine.Test.Services.Answers = _ => new ServiceFault($"{status}") { Status = status };

        await Findings.Refusal(refusal, () => Checks.Require(program + ".service", default));
    }

    [Theory]
    [InlineData(true, "/etcd.crt|/api.crt"), InlineData(false, "/etcd.crt")]
    public async Task Apiserver_that_restarts_with_etcd_must_start_too_if_it_runs(bool runs, string expected)
    {
        _machine.SetUp("etcd --cert-file=/etcd.crt");
        _machine.SetUp("kube-apiserver --client-ca-file=/api.crt", runs);
        _machine.Test.Services.Dependents = unit => unit == "etcd.service" ? "kube-apiserver.service" : null;

        Findings.Name(expected, await Checks.OfStarts(["etcd.service"], default));
        Findings.Name(expected, await Checks.OfStarts(["etcd.service", "kube-apiserver.service", "etcd.service"], default));
        await Findings.Refusal("/etcd.crt", () => Checks.RequireStarts(["etcd.service"], default));
    }

    [Fact]
    public async Task Check_names_a_fault_or_else_an_objection_of_each_service_that_is_not_disabled()
    {
        _machine.SetUp("etcd");
        _machine.SetUp("kubelet", runs: false);
        _machine.SetUp("kube-proxy", runs: false);
        await _machine.Test.Services.Disable("kube-proxy.service", default);
        _machine.Test.Services.Faults = unit => unit == "etcd.service" ? null : "broken " + unit;
        _machine.Test.Services.Objections = unit => "needs " + unit;

        Findings.Name("needs etcd|broken kubelet", await Checks.Obstacles(default));
    }

    [Theory]
    [InlineData(false, "--loaded", "--loaded"), InlineData(true, "--loaded", "--written"), InlineData(false, "--config=/gone", "/gone")]
    public async Task Flags_of_the_next_start_are_doubted_unless_it_is_known_to_fail(bool isEdited, string loaded, string expected)
    {
        _machine.SetUp("kubelet");
        _machine.StartLongAgo("kubelet");
        _machine.Write("/etc/systemd/system/kubelet.service", "[Service]\nExecStart=/opt/bin/kubelet --written\n");
        _machine.Services.Details["kubelet.service"] = start => start with { IsEdited = isEdited, Words = [.. start.Words, loaded] };

        Findings.Name(expected, await Checks.Obstacles(default));
    }

    [Theory]
    [InlineData(true, false, "store.service", "store.service"), InlineData(false, false, "store.service", "")]
    [InlineData(true, true, "store.service", ""), InlineData(true, false, "etcd.service", ""), InlineData(true, false, null, "")]
    public async Task Program_has_moved_only_if_its_adopted_unit_is_out_of_use(bool isAdopted, bool isActive, string? unit, string expected)
    {
        _machine.Profile = _machine.Profile with { Adopted = isAdopted };
        _machine.Test.Run(10, unit ?? "other.service", unit is null ? "/bin/other" : "/bin/etcd");
        await (isActive ? _machine.Services["etcd.service"].Start(default) : Task.CompletedTask);

        Findings.Name(expected, await new StartTrial(_machine.Machine, "etcd", "etcd.service").Obstacles(default));
    }
}
