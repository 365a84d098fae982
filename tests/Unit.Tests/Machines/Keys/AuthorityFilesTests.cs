using Daytwo.Agent.Machines.Keys;
using Daytwo.AgentApi.State;
using Daytwo.Pki.Issuing;

namespace Daytwo.Unit.Tests.Machines.Keys;

public sealed class AuthorityFilesTests : IDisposable
{
    private static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);
    private readonly TestMachine _machine = new("controller-0");

    /// <summary>As the usual guides have it: one authority for everything, and etcd has a copy of its certificate alone.</summary>
    [Fact]
    public void Key_of_a_copied_certificate_is_where_the_controller_manager_has_it()
    {
        using var authority = CertificateAuthority.Create("Kubernetes", Now, TimeSpan.FromDays(100));
        _machine.Write("/var/lib/kubernetes/ca.crt", authority.CertificatePem + "\n");
        _machine.Write("/var/lib/kubernetes/signing.key", authority.ExportKeyPem());
        _machine.Write("/etc/etcd/ca.crt", authority.CertificatePem);
        _machine.Run(1, "/system.slice/etcd.service", 0, "/usr/bin/etcd", "--trusted-ca-file=/etc/etcd/ca.crt");
        _machine.Run(
            2, "/system.slice/kube-controller-manager.service", 0, "/usr/bin/kube-controller-manager",
            "--cluster-signing-cert-file=/var/lib/kubernetes/ca.crt", "--cluster-signing-key-file=/var/lib/kubernetes/signing.key");

        Assert.Equal(("/etc/etcd/ca.crt", "/var/lib/kubernetes/signing.key"), new AuthorityFiles(_machine.Files).Of(Authority.Etcd));
    }

    /// <summary>After an expiry programs end again and again, or systemd has given up.</summary>
    [Fact]
    public void Unit_says_where_the_authority_is_when_nothing_runs()
    {
        using var authority = CertificateAuthority.Create("Kubernetes", Now, TimeSpan.FromDays(100));
        _machine.Write("/pki/ca.crt", authority.CertificatePem);
        _machine.Write("/pki/signing.key", authority.ExportKeyPem());
        _machine.Write("/etc/default/manager", "SIGNING='--cluster-signing-cert-file=/pki/ca.crt --cluster-signing-key-file=/pki/signing.key'\n");
        _machine.Write(
            "/etc/systemd/system/manager.service",
            "[Service]\nEnvironmentFile=-/etc/default/manager\nExecStart=/usr/bin/kube-controller-manager $SIGNING\n");

        Assert.Equal(("/pki/ca.crt", "/pki/signing.key"), new AuthorityFiles(_machine.Files).Of(Authority.Cluster));
    }

    public void Dispose() => _machine.Dispose();
}
