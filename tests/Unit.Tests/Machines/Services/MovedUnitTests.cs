using Daytwo.Agent.Procedures.Restoring;
using Daytwo.Agent.Procedures.Services;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;

namespace Daytwo.Unit.Tests.Machines.Services;

public sealed class MovedUnitTests : IDisposable
{
    private const string Finding = "etcd runs in store.service, and Daytwo knows it in etcd.service";

    private readonly TestMachine _machine = new();

    public MovedUnitTests()
    {
        var profile = new HostProfile("prod", "c0", "id of c0", [new("etcd", "etcd.service", [])]) { Adopted = true };
        _machine.Write(HostProfile.Path, profile.ToJson());
        _machine.Run(10, "store.service", "/usr/bin/etcd");
    }

    [Fact]
    public async Task Restore_does_not_replace_the_data_of_an_etcd_that_it_would_not_stop()
    {
        var readiness = await new RestoreChecks(_machine.Machine).OfMachine(CancellationToken.None);

        Assert.Contains(readiness.Obstacles, obstacle => obstacle.StartsWith(Finding, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Former_unit_is_not_started_beside_the_present_one()
    {
        var checks = new RestartChecks(_machine.Machine);

        var refusal = await Assert.ThrowsAsync<HostException>(() => checks.Require("etcd.service", CancellationToken.None));

        Assert.StartsWith(Finding, refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Another_etcd_beside_one_that_has_failed_is_no_obstacle()
    {
        await _machine.Services.Enable(["etcd.service"], CancellationToken.None);

        Assert.Null(await MovedUnit.Objection("etcd", _machine.Machine, CancellationToken.None));
    }

    public void Dispose() => _machine.Dispose();
}
