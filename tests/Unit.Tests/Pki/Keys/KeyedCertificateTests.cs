using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Pki;
using Daytwo.Pki.Keys;
using Daytwo.Pki.Pem;
using Daytwo.Unit.Tests.Pki.Support;

namespace Daytwo.Unit.Tests.Pki.Keys;

public sealed class KeyedCertificateTests
{
    private static readonly Issuer Authority = Issuer.Root("root").Authority("issuing");
    private static readonly X509Certificate2 Client = Authority.Server("backup", usage: "1.3.6.1.5.5.7.3.2");
    private static readonly string Certificate = Client.ExportCertificatePem() + "\n";
    private static readonly string Key = Client.GetECDsaPrivateKey()!.ExportPkcs8PrivateKeyPem() + "\n";

    [Fact]
    public void Certificate_with_intermediates_and_key_load_also_from_one_file()
    {
        using var apart = Pair(Certificate + Authority.Pem, Key);
        using var together = Pair(Key + Certificate, Key + Certificate);
        Assert.True(apart.Leaf.HasPrivateKey);
        Assert.Equal(apart.Leaf.Thumbprint, together.Leaf.Thumbprint);
        Assert.Null(apart.ObjectionAsClient(DateTimeOffset.UtcNow));
    }

    [Fact]
    public void Pair_that_is_read_again_and_again_outlasts_its_copies_and_vouches_for_no_other_key()
    {
        for (var reads = 0; reads < 4; reads++)
        {
            using var pair = Pair(Certificate, Key);
            using var key = pair.Leaf.GetECDsaPrivateKey()!;
            Assert.Equal(Key.TrimEnd(), key.ExportPkcs8PrivateKeyPem());
            Assert.Equal(Client.Thumbprint, pair.Context.TargetCertificate.Thumbprint);
        }

        using var other = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        Assert.Throws<PkiException>(() => Pair(Certificate, other.ExportPkcs8PrivateKeyPem() + "\n"));
    }

    [Fact]
    public void Old_key_formats_load()
    {
        using var key = RSA.Create(2048);
        using var certificate = new CertificateRequest("CN=rsa", key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1)
            .CreateSelfSigned(DateTimeOffset.UtcNow, DateTimeOffset.UtcNow.AddDays(1));
        using var rsa = Pair(certificate.ExportCertificatePem(), key.ExportRSAPrivateKeyPem());
        using var ecdsa = Pair(
            Certificate,
            "-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n-----END EC PARAMETERS-----\n"
                + Client.GetECDsaPrivateKey()!.ExportECPrivateKeyPem());
        Assert.True(rsa.Leaf.HasPrivateKey && ecdsa.Leaf.HasPrivateKey);
    }

    [Fact]
    public void Fault_is_named_with_its_file_and_never_shows_the_key()
    {
        var other = Authority.Server("other");
        Assert.Equal("certificate and key are swapped: client.crt holds the key, client.key the certificate", Refusal(Key, Certificate));
        Assert.Equal("client.key holds a certificate where the private key of client.crt is needed", Refusal(Certificate, Certificate));
        Assert.Equal("client.crt holds no certificate, only PRIVATE KEY", Refusal(Key, Key));
        Assert.StartsWith(
            "client.key does not fit client.crt (CN=backup); name the private key",
            Refusal(Certificate, other.GetECDsaPrivateKey()!.ExportPkcs8PrivateKeyPem()),
            StringComparison.Ordinal);
        Assert.Equal(
            "client.crt begins with CN=other, but client.key fits CN=backup, which must come first",
            Refusal(other.ExportCertificatePem() + "\n" + Certificate, Key));
        Assert.Contains("a line break is missing", Refusal(Certificate.TrimEnd() + Authority.Pem, Key), StringComparison.Ordinal);
        Assert.StartsWith(
            "client.key holds a private key that cannot be read",
            Refusal(Certificate, "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----"),
            StringComparison.Ordinal);
    }

    [Fact]
    public void Encrypted_key_is_named_in_both_formats()
    {
        var modern = Client
            .GetECDsaPrivateKey()!
            .ExportEncryptedPkcs8PrivateKeyPem("x", new PbeParameters(PbeEncryptionAlgorithm.Aes256Cbc, HashAlgorithmName.SHA256, 1));
        const string Old =
            "-----BEGIN RSA PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES-256-CBC,00\n\nAAAA\n-----END RSA PRIVATE KEY-----\n";
        Assert.Contains("client.key is encrypted with a passphrase", Refusal(Certificate, modern), StringComparison.Ordinal);
        Assert.Contains("RSA PRIVATE KEY is encrypted with a passphrase", Refusal(Certificate, Old), StringComparison.Ordinal);
    }

    [Fact]
    public void Ed25519_key_is_named_with_the_remedy() =>
        Assert.Equal(
            "client.crt (CN=ed) has an Ed25519 key, which .NET cannot use for TLS; issue a certificate with an ECDSA (P-256) or RSA key",
            Refusal(Ed25519Pair.Certificate, Ed25519Pair.Key));

    [Fact]
    public void Reason_for_which_a_server_may_refuse_a_client_is_reported()
    {
        using var client = Pair(Certificate, Key);
        Assert.Contains(
            "client.crt (CN=backup) expired on", client.ObjectionAsClient(DateTimeOffset.UtcNow.AddDays(30)), StringComparison.Ordinal);
        Assert.Contains("is not valid before", client.ObjectionAsClient(DateTimeOffset.UtcNow.AddDays(-30)), StringComparison.Ordinal);
        var server = Authority.Server("web");
        using var misused = Pair(server.ExportCertificatePem(), server.GetECDsaPrivateKey()!.ExportPkcs8PrivateKeyPem());
        Assert.Contains(
            "(CN=web) is made for servers, not for clients", misused.ObjectionAsClient(DateTimeOffset.UtcNow), StringComparison.Ordinal);
    }

    private static KeyedCertificate Pair(string certificate, string key) =>
        KeyedCertificate.From(PemDocument.Read("client.crt", certificate), PemDocument.Read("client.key", key));

    private static string Refusal(string certificate, string key)
    {
        var message = Assert.Throws<PkiException>(() => Pair(certificate, key)).Message;
        Assert.DoesNotContain("AAAA", message, StringComparison.Ordinal);
        return message;
    }
}
