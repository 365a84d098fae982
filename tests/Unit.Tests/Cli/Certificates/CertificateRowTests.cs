using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Objects;
using Daytwo.Status;

namespace Daytwo.Unit.Tests.Cli.Certificates;

public sealed class CertificateRowTests
{
    private static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public void First_to_expire_comes_first() => Assert.Equal(
        ["w0 /pki/kubelet.pem", "c0 /pki/apiserver.pem", "c1 /pki/apiserver.pem"],
        CertificateRow
            .Of([Host("c1", "/pki/apiserver.pem", 90), Host("w0", "/pki/kubelet.pem", 3), Host("c0", "/pki/apiserver.pem", 90), new Host()])
            .Select(row => $"{row.Host} {row.Path}"));

    private static Host Host(string name, string path, int days) => new()
    {
        Metadata = new ObjectMeta { Name = name },
        Status = new HostStatus { Certificates = [new HostCertificate { Path = path, ExpiresAt = Now.AddDays(days) }] },
    };
}
