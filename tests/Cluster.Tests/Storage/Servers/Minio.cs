using Daytwo.LocalCluster.Pki;
using Daytwo.LocalCluster.Processes;

namespace Daytwo.Cluster.Tests.Storage.Servers;

/// <summary>Over TLS, with a private CA.</summary>
public sealed class Minio() : OtherServer("minio")
{
    public override bool HasLocks => true;

    public override bool HasVersions => true;

    public override bool ListsUploads => false;

    protected override (string[] Arguments, Dictionary<string, string> Environment) Command()
    {
        var certificates = NewFolder("certs");
        using var authority = new LocalAuthority(Folder, "s3-ca", TimeProvider.System);
        var pair = authority.Issue("s3", "CN=s3");
        File.Copy(pair.Certificate, Path.Combine(certificates, "public.crt"));
        File.Copy(pair.Key, Path.Combine(certificates, "private.key"));
        AuthorityPem = File.ReadAllText(authority.CertificateFile);
        string[] arguments =
        [
            "server", NewFolder("data"), "--certs-dir", certificates, "--address", $"127.0.0.1:{Port}",
            "--console-address", $"127.0.0.1:{FreePort.Take()}",
        ];
        return (arguments, new()
        {
            ["MINIO_ROOT_USER"] = Key,
            ["MINIO_ROOT_PASSWORD"] = Secret,
            ["MINIO_UPDATE"] = "off",
            ["MINIO_CALLHOME_ENABLE"] = "off",
            ["MINIO_BROWSER"] = "off",
            ["HOME"] = Folder,
        });
    }
}
