using System.Collections.Concurrent;
using Daytwo.Agent.Machines.Services;
using Daytwo.Agent.Machines.State;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Members;
using Daytwo.Bootstrap.Rescuing;
using Daytwo.Bootstrap.Spec;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Servers;
using Daytwo.Pki.Issuing;

namespace Daytwo.Cluster.Tests.Etcd;

/// <summary>Whether a member of a real etcd may be stopped.</summary>
public sealed class MemberOutageTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Member_stops_only_when_it_is_known_that_no_quorum_is_lost()
    {
        using var folder = new ScratchFolder();
        await using var etcd = await EtcdCluster.Start(Programs.Require("etcd"), folder.Path, 3, TimeProvider.System, Ct);
        using var machine = new TestMachine("c0");
        var login = LogIn(machine, etcd, 0);
        machine.Write("/pki/other.pem", CertificateAuthority.Create("other", DateTimeOffset.UtcNow, TimeSpan.FromDays(1)).CertificatePem);
        EtcdAccess[] useless = [login with { Authority = "/pki/other.pem" }, login with { Certificate = "/pki/missing.pem" }];

        await Eventually.True(async () => await Objection(login) is null);
        foreach (var access in useless)
        {
            Assert.NotNull(await Objection(access));
        }

        await etcd.Members[2].Kill();
        await Eventually.True(async () => (await Objection(login))?.Contains(etcd.Members[2].Name, StringComparison.Ordinal) == true);

        // Now nothing is left to lose.
        await etcd.Members[1].Kill();
        await Eventually.True(async () => await Objection(login) is null);

        Task<string?> Objection(EtcdAccess access)
        {
            machine.Write(HostProfile.Path, new HostProfile("prod", "c0", "id", []) { Etcd = access }.ToJson());
            var running = new ServiceState(Enabled: true, Active: true);
            return EtcdQuorum.ObjectionToStop("etcd.service", _ => Task.FromResult(running), machine.Files, TimeProvider.System, Ct);
        }
    }

    [Fact]
    public async Task Rescue_restarts_the_members_of_a_working_etcd_one_after_the_other()
    {
        using var folder = new ScratchFolder();
        await using var etcd = await EtcdCluster.Start(Programs.Require("etcd"), folder.Path, 3, TimeProvider.System, Ct);
        using var authority = CertificateAuthority.Create("Kubernetes", DateTimeOffset.UtcNow, TimeSpan.FromDays(100));
        using TestMachine c0 = new("c0"), c1 = new("c1"), c2 = new("c2");
        TestMachine[] machines = [c0, c1, c2];
        HostComponent[] components =
        [
            new("etcd", "etcd.service", []), new("kube-apiserver", "api.service", []),
            new("kube-controller-manager", "manager.service", []),
        ];
        var events = new ConcurrentQueue<string>();
        foreach (var (index, machine) in machines.Index())
        {
            machine.Write("/pki/cluster.crt", authority.CertificatePem + "\n");
            machine.Write("/pki/cluster.key", authority.ExportKeyPem() + "\n");
            string[] signing = ["--cluster-signing-cert-file=/pki/cluster.crt", "--cluster-signing-key-file=/pki/cluster.key"];
            machine.Run(6, "api.service", "/usr/bin/kube-apiserver", "--client-ca-file=/pki/cluster.crt");
            machine.Run(7, "manager.service", ["/usr/bin/kube-controller-manager", .. signing]);
            machine.Run(8, "etcd.service", "/usr/bin/etcd", "--trusted-ca-file=/pki/ca.pem");
            var profile = new HostProfile("prod", machine.Name, $"id of {machine.Name}", components);
            machine.Write(HostProfile.Path, (profile with { Adopted = true, Etcd = LogIn(machine, etcd, index) }).ToJson());
            new RestartJournal(machine.Files).Need("etcd.service");
            var looks = 0;
            machine.Services.OnRestart = () => events.Enqueue("down");
            machine.Services.Faults = _ => ++looks < 4 ? "starts" : Back();
        }

        MachineSpec[] controllers = [.. machines.Select((one, index) => new MachineSpec { Name = one.Name, Address = $"10.0.0.1{index}" })];
        var spec = new ClusterSpec
        {
            Name = "prod",
            Adopted = true,
            Balancer = controllers[0],
            Controllers = controllers,
            Workers = [],
            Network = new NetworkSpec { Services = "10.32.0.0/24", Pods = "10.200.0.0/16" },
        };
        var rescue = new CertificateRescue(
            spec, (wanted, _) => machines.Single(one => one.Name == wanted.Name).Connect(), TimeProvider.System, (_, _) => { });

        await rescue.Run(Ct);

        Assert.Equal(["down", "up", "down", "up", "down", "up"], events);

        string? Back()
        {
            events.Enqueue("up");
            return null;
        }
    }

    private static EtcdAccess LogIn(TestMachine machine, EtcdCluster etcd, int member)
    {
        machine.Write("/pki/ca.pem", File.ReadAllText(etcd.AuthorityFile));
        machine.Write("/pki/client.pem", File.ReadAllText(etcd.Client.Certificate));
        machine.Write("/pki/client.key", File.ReadAllText(etcd.Client.Key));
        return new EtcdAccess(etcd.Endpoints[member], "/pki/ca.pem", "/pki/client.pem", "/pki/client.key");
    }
}
