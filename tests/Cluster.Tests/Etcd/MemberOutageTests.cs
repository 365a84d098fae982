using System.Reflection;
using Daytwo.Hosts.Facts;
using Daytwo.Hosts.Members;
using Daytwo.Hosts.Services;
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
        machine.Write("/pki/ca.pem", await File.ReadAllTextAsync(etcd.AuthorityFile, Ct));
        machine.Write("/pki/other.pem", CertificateAuthority.Create("other", DateTimeOffset.UtcNow, TimeSpan.FromDays(1)).CertificatePem);
        machine.Write("/pki/client.pem", await File.ReadAllTextAsync(etcd.Client.Certificate, Ct));
        machine.Write("/pki/client.key", await File.ReadAllTextAsync(etcd.Client.Key, Ct));
        var login = new EtcdAccess(etcd.Endpoints[0], "/pki/ca.pem", "/pki/client.pem", "/pki/client.key");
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
            return new ComponentOutage(DispatchProxy.Create<IComponent, RunningMember>(), machine.Files, TimeProvider.System).Objection(Ct);
        }
    }

    public class RunningMember : DispatchProxy
    {
        protected override object Invoke(MethodInfo? targetMethod, object?[]? args) =>
            targetMethod!.Name == nameof(IComponent.ReadState) ? Task.FromResult(new ServiceState(Enabled: true, Active: true)) : "etcd";
    }
}
