using System.Security.Cryptography;
using Daytwo.Agent.Procedures.Members;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.Protocol;
using Daytwo.Downloads;
using Daytwo.Etcd;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Servers;

namespace Daytwo.Cluster.Tests.Etcd;

/// <summary>What a machine does with its own member. Here the member is real, and the test restarts it in place of systemd.</summary>
public sealed class MemberDefragmentationTests
{
    private const string Unit = "our-etcd.service";
    private const string Extra = $"/run/systemd/system/{Unit}.d/daytwo-defragment.conf";

    private static readonly CancellationToken Ct = TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(null)]
    [InlineData("etcd-v3.5")]
    public async Task Member_restarts_smaller_while_its_apiserver_is_away(string? release)
    {
        Assert.SkipWhen(
            await ProgramVersion.Of(Programs.Require("etcd", release), Ct) < new Version(3, 5), "needs etcd 3.5, which defragments as it starts");
        using var folder = new ScratchFolder();
        await using var etcd = await EtcdCluster.Start(Programs.Require("etcd", release), folder.Path, 3, TimeProvider.System, Ct);
        using var tls = EtcdTools.Tls(etcd);
        using var client = EtcdTools.Client(etcd, tls);
        using var machine = Controller(etcd);
        machine.Services.Dependents = _ => "kube-apiserver.service";
        machine.Services.OnRestart = () =>
        {
            if (machine.Services.Started[^1] == Unit)
            {
                Restart(etcd.Members[0], machine.Files.Read(Extra)).GetAwaiter().GetResult();
            }
        };
        await Fragment(client);

        var result = await Defragment(machine, client, etcd);

        Assert.True(result.After < 2_000_000 && result.Before > 8_000_000, result.ToString());
        Assert.Equal(["without kube-apiserver.service", Unit, "kube-apiserver.service"], machine.Services.Started);
        Assert.Null(machine.Files.Read(Extra));
    }

    /// <summary>Then etcd ignores what the unit's environment says, and nobody else could answer for the only member.</summary>
    [Theory]
    [InlineData(3, "/usr/bin/etcd --config-file=/etc/etcd.yaml")]
    [InlineData(1, "/usr/bin/etcd --data-dir=/var/lib/etcd")]
    public async Task Member_that_cannot_restart_smaller_defragments_as_it_runs(int members, string start)
    {
        using var folder = new ScratchFolder();
        await using var etcd = await EtcdCluster.Start(Programs.Require("etcd"), folder.Path, members, TimeProvider.System, Ct);
        using var tls = EtcdTools.Tls(etcd);
        using var client = EtcdTools.Client(etcd, tls);
        using var machine = Controller(etcd);
        machine.Services.Starts[Unit] = start;
        await Fragment(client);

        var result = await Defragment(machine, client, etcd);

        Assert.True(result.After < 2_000_000 && result.Before > 8_000_000, result.ToString());
        Assert.Empty(machine.Services.Started);
    }

    [Fact]
    public async Task Member_that_does_not_start_so_runs_as_before()
    {
        using var folder = new ScratchFolder();
        await using var etcd = await EtcdCluster.Start(Programs.Require("etcd"), folder.Path, 3, TimeProvider.System, Ct);
        using var tls = EtcdTools.Tls(etcd);
        using var client = EtcdTools.Client(etcd, tls);
        using var machine = Controller(etcd);
        machine.Services.OnRestart = () =>
        {
            if (machine.Files.Exists(Extra))
            {
                throw new HostException("it does not start");
            }
        };

        var refused = await Assert.ThrowsAsync<HostException>(() => Defragment(machine, client, etcd));

        Assert.EndsWith($"{Unit} runs as before, because it did not work when it was to defragment its database: it does not start", refused.Message, StringComparison.Ordinal);
        Assert.Equal([Unit, Unit], machine.Services.Started);
    }

    [Fact]
    public async Task Apiserver_that_would_not_come_back_stops_it_with_nothing_restarted()
    {
        using var folder = new ScratchFolder();
        await using var etcd = await EtcdCluster.Start(Programs.Require("etcd"), folder.Path, 3, TimeProvider.System, Ct);
        using var tls = EtcdTools.Tls(etcd);
        using var client = EtcdTools.Client(etcd, tls);
        using var machine = Controller(etcd);
        machine.Run(9, "api.service", "/usr/bin/kube-apiserver", "--tls-cert-file=/pki/lost.pem");

        var refused = await Assert.ThrowsAsync<HostException>(() => Defragment(machine, client, etcd));

        Assert.Contains("/pki/lost.pem, which is missing", refused.Message, StringComparison.Ordinal);
        Assert.Empty(machine.Services.Started);
        machine.Services.Faults = unit => unit == Unit ? null : "/readyz answers 401";
        var obstacles = await new MemberDefragmentation(machine.Machine with { HasNetwork = true }).Obstacles(Ct);
        Assert.StartsWith("api.service does not work (/readyz answers 401)", obstacles[0], StringComparison.Ordinal);
    }

    /// <summary>A machine that knows the first member, by names of its own.</summary>
    private static TestMachine Controller(EtcdCluster etcd)
    {
        var machine = new TestMachine();
        machine.Write("/pki/ca.pem", File.ReadAllText(etcd.AuthorityFile));
        machine.Write("/pki/client.pem", File.ReadAllText(etcd.Client.Certificate));
        machine.Write("/pki/client.key", File.ReadAllText(etcd.Client.Key));
        machine.Services.Starts[Unit] = "/usr/bin/etcd --data-dir=/data";
        var profile = new HostProfile("prod", machine.Name, $"id of {machine.Name}", [new HostComponent("etcd", Unit, [])])
        {
            Etcd = new EtcdAccess(etcd.Endpoints[0], "/pki/ca.pem", "/pki/client.pem", "/pki/client.key"),
        };
        machine.Write(HostProfile.Path, profile.ToJson());
        return machine;
    }

    private static async Task<DefragmentResult> Defragment(TestMachine machine, EtcdClient client, EtcdCluster etcd)
    {
        await using var session = await machine.Connect();
        var member = await client.Status(new Uri(etcd.Endpoints[0]), Ct);
        return await session.Ask(Verbs.Defragment, member.MemberId.ToString("x"), Ct);
    }

    /// <summary>Leaves 10 MB that nobody uses.</summary>
    private static async Task Fragment(EtcdClient client)
    {
        var revision = 0L;
        for (var i = 0; i < 20; i++)
        {
            revision = await client.Put("key"u8.ToArray(), RandomNumberGenerator.GetBytes(500_000), Ct);
        }

        await client.Delete("key"u8.ToArray(), default, Ct);
        await EtcdCompaction.Try(client, revision + 1, physical: true, Ct);
    }

    /// <summary>Starts the member with the environment that its unit would give it.</summary>
    private static async Task Restart(EtcdMember member, string? unit)
    {
        var setting = unit!.Split('\n').Single(line => line.StartsWith("Environment=", StringComparison.Ordinal)).Split('=');
        await member.Kill();
        member.Variables[setting[1]] = setting[2];
        await member.Restart(Ct);
    }
}
