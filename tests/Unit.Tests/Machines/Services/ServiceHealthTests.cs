using Daytwo.Agent.Machines.Services;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Protocol;

namespace Daytwo.Unit.Tests.Machines.Services;

public sealed class ServiceHealthTests
{
    [Theory]
    [InlineData("informer-sync", null)]
    [InlineData("poststarthook/rbac/bootstrap-roles", null)]
    [InlineData("etcd", "/readyz answers 500 (etcd)")]
    public async Task Apiserver_gets_more_than_a_minute_only_while_it_starts(string check, string? fault)
    {
        var clock = new HurriedClock();
        using var machine = new TestMachine(time: clock);
        machine.Services.Answers = _ => clock.GetElapsedTime(0) < TimeSpan.FromMinutes(3)
            ? LocalHealth.Describe("/readyz", 500, $"[+]ping ok\n[-]{check} failed: reason withheld\nreadyz check failed\n")
            : null;

        Assert.Equal(fault, await new ServiceHealth(machine.Machine).Await("kube-apiserver.service", CancellationToken.None));
    }

    [Theory]
    [InlineData(true, "without api.service, at last api.service")]
    [InlineData(false, "without api.service, etcd.service, api.service")]
    public async Task Working_member_stays_if_the_quorum_came_to_need_it_while_its_apiserver_ended(bool works, string steps)
    {
        using var machine = new TestMachine(time: new HurriedClock());
        var done = machine.Services.Started;
        machine.Services.Dependents = _ => "api.service";
        machine.Services.Objections = _ => done.Count > 0 ? "no quorum" : null;
        machine.Services.Faults = _ => works || done.Contains("etcd.service") ? null : "no answer";

        var refusal = await Record.ExceptionAsync(() => new ServiceHealth(machine.Machine).Restart("etcd.service", CancellationToken.None));

        Assert.Equal((works, steps), (refusal is HostException, string.Join(", ", done)));
    }

    [Theory]
    [InlineData(5, "etcd.service")]
    [InlineData(120, "etcd.service api.service")]
    public async Task Apiserver_that_does_not_find_its_restarted_member_soon_is_restarted_too(int seconds, string restarted)
    {
        var clock = new HurriedClock();
        using var machine = new TestMachine(time: clock);
        HostComponent[] programs = [new("etcd", "etcd.service", []), new("kube-apiserver", "api.service", [])];
        machine.Write(HostProfile.Path, new HostProfile("prod", "c0", "id of c0", programs).ToJson());
        machine.Services.Faults = unit =>
        {
            var isConnected = machine.Services.Started.Contains("api.service") || clock.GetElapsedTime(0).TotalSeconds >= seconds;
            return unit == "api.service" && !isConnected ? "/readyz answers 500 (etcd)" : null;
        };
        await using var session = await machine.Connect();

        await session.Ask(Verbs.Restart, "etcd.service", CancellationToken.None);

        Assert.Equal(restarted.Split(' '), machine.Services.Started);
    }
}
