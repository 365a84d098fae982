using Daytwo.Crds.Hosts;
using Daytwo.Operator.Hosts;
using Daytwo.Runtime.Metrics;

namespace Daytwo.Unit.Tests.Operator.Hosts;

public sealed class CertificateMetricsTests
{
    private static readonly HostCertificate Certificate = new()
    {
        Path = "/etc/kubernetes/pki/apiserver.pem",
        Subject = "O=system:masters, CN=kube-apiserver",
        Issuer = "CN=prod kubernetes CA",
        SerialNumber = "FF",
        ValidFrom = DateTimeOffset.UnixEpoch,
        ExpiresAt = DateTimeOffset.UnixEpoch.AddDays(1),
        Served = false,
    };

    [Fact]
    public void Names_and_labels_are_those_of_the_exporter()
    {
        var registry = new MetricsRegistry();

        new CertificateMetrics(registry, TimeProvider.System).Show("c0", [Certificate]);

        const string labels =
            """host="c0",filename="apiserver.pem",filepath="/etc/kubernetes/pki/apiserver.pem",serial_number="255",issuer_CN="prod kubernetes CA",issuer_O="",subject_CN="kube-apiserver",subject_O="system:masters" """;
        var text = registry.ToText();
        Assert.Contains($"x509_cert_not_after{{{labels.TrimEnd()}}} 86400\n", text, StringComparison.Ordinal);
        Assert.Contains($"x509_cert_not_before{{{labels.TrimEnd()}}} 0\n", text, StringComparison.Ordinal);
        Assert.Contains($"x509_cert_expired{{{labels.TrimEnd()}}} 1\n", text, StringComparison.Ordinal);
        Assert.Contains("""daytwo_certificate_in_use{host="c0",filepath="/etc/kubernetes/pki/apiserver.pem"} 0""", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Renewed_certificate_replaces_the_old_one_and_those_of_a_machine_that_is_gone_go()
    {
        var registry = new MetricsRegistry();
        var metrics = new CertificateMetrics(registry, TimeProvider.System);
        metrics.Show("c0", [Certificate]);

        metrics.Show("c0", [Certificate with { SerialNumber = "01" }]);

        Assert.DoesNotContain("serial_number=\"255\"", registry.ToText(), StringComparison.Ordinal);
        metrics.Forget("c0");
        Assert.Equal("", registry.ToText());
    }
}
