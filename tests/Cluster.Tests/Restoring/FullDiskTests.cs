using System.Security.Cryptography;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Upkeep;
using Daytwo.Cluster.Tests.Support;

namespace Daytwo.Cluster.Tests.Restoring;

/// <summary>A real etcd on a small disk of its own.</summary>
public sealed class FullDiskTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Defragmentation_does_not_begin_without_room_for_a_second_copy()
    {
        await using var machine = new RestoreMachine();
        using var disk = SmallDisk.On(machine.Host.Files.Locate("/var/lib/etcd"), 145);
        machine.Host.Write("/etc/systemd/system/etcd.service", $"[Service]\nExecStart={machine.Host.Services.Starts[EtcdServices.Etcd]}\n");
        await machine.StartEtcd();
        for (var key = 0; key < 12; key++)
        {
            await machine.Put($"/{key}", RandomNumberGenerator.GetBytes(1_000_000));
        }

        await using var members = new MembersBySsh(machine.Spec, (_, _) => machine.Connect(), (_, _) => { });
        var plan = DefragmentationPlan.Decide(await members.Read(Ct));
        var command = new Defragmentation(members, (_, _) => { });

        var refused = await Assert.ThrowsAsync<BootstrapException>(() => command.Run(plan, forget: false, Ct));
        Assert.Matches("^c0: etcd's disk has less than the [0-9]+ MiB free .*\nNo member was defragmented$", refused.Message);
        // As the operator's task asks.
        await using (var session = await machine.Connect())
        {
            var task = await Assert.ThrowsAsync<HostException>(() => session.Ask(Verbs.Defragment, plan.Members[0].Facts!.Id, Ct));
            Assert.Contains("etcd's disk has less than", task.Message, StringComparison.Ordinal);
        }

        disk.Resize(300);
        await command.Run(DefragmentationPlan.Decide(await members.Read(Ct)), forget: false, Ct);
        Assert.Equal(12, (await machine.Values()).Count);
    }

    /// <summary>A restore makes room while the API is stopped, and must not end there when etcd still takes writes.</summary>
    [Fact]
    public async Task Database_near_its_quota_stays_as_it_is_on_a_full_disk()
    {
        // Each put is written at once. Otherwise the size lags behind, and the loop fills the database beyond its quota.
        await using var machine = new RestoreMachine(null, "--quota-backend-bytes=15000000", "--backend-batch-limit=1");
        using var disk = SmallDisk.On(machine.Host.Files.Locate("/var/lib/etcd"), 145);
        await machine.StartEtcd();
        while (await machine.DatabaseBytes() < 12_100_000)
        {
            await machine.Put("/large", RandomNumberGenerator.GetBytes(200_000));
        }

        var progress = new List<string>();
        await using var session = await machine.Connect();
        await session.Ask(Verbs.MakeRoom, Nothing.Value, Ct, progress.Add);

        Assert.Contains("was not defragmented: etcd's disk has less than", Assert.Single(progress), StringComparison.Ordinal);
        await machine.Put("/works");
    }
}
