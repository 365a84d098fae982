using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Daytwo.Downloads;
using Daytwo.LocalCluster;
using Daytwo.Pki.Issuing;

namespace Daytwo.Cluster.Tests.Pki;

/// <summary>Kubernetes' own tool reads certificates that Daytwo signs as Daytwo does.</summary>
public sealed class KubeadmTests
{
    [Fact]
    public async Task Certificates_expire_when_Daytwo_says()
    {
        var kubeadm = Programs.Require("kubeadm", ProgramCatalog.Kubernetes);
        using var folder = new ScratchFolder();
        using var authority = CertificateAuthority.Create("Kubernetes", DateTimeOffset.UtcNow, TimeSpan.FromDays(3650));
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var profile = new CertificateProfile { CommonName = "kube-apiserver", DnsNames = ["kubernetes"], Server = true, Validity = TimeSpan.FromDays(90) };
        await File.WriteAllTextAsync(Path.Combine(folder.Path, "ca.crt"), authority.CertificatePem);
        await File.WriteAllTextAsync(Path.Combine(folder.Path, "ca.key"), authority.ExportKeyPem());
        await File.WriteAllTextAsync(
            Path.Combine(folder.Path, "apiserver.crt"),
            authority.Sign(RequestedCertificate.Read(profile.Request(key)), profile.Validity, DateTimeOffset.UtcNow));

        var found = await DaytwoProgram.Run(
            kubeadm.Path, new Dictionary<string, string>(), null, "certs", "check-expiration", "--cert-dir", folder.Path, "-o", "json");

        var certificate = JsonNode.Parse(found.Good())!["certificates"]!.AsArray().Single(c => (string?)c!["name"] == "apiserver")!;
        Assert.Equal(("ca", false), ((string?)certificate["caName"], (bool?)certificate["missing"] ?? false));
        Assert.InRange((double)certificate["residualTime"]!, TimeSpan.FromDays(89).TotalSeconds, TimeSpan.FromDays(90).TotalSeconds);
    }
}
