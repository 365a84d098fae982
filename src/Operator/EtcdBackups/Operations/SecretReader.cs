using Daytwo.Backup;
using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Etcd.Tls;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Secrets;
using Daytwo.Storage.S3;

namespace Daytwo.Operator.EtcdBackups.Operations;

/// <summary>Reads the Secrets that a backup names.</summary>
public sealed class SecretReader(NamedSecrets secrets)
{
    /// <exception cref="SecretProblemException">A Secret is missing, may not be read, or does not hold what it should.</exception>
    public async Task<BackupSecrets> Read(EtcdBackupSpec spec, CancellationToken ct) =>
        new()
        {
            Tls = spec.Source.Endpoints?.ClientCertificateSecret is { } tls ? ToTls(await secrets.Get(tls, ct)) : null,
            Key = await ReadKey(spec, ct),
            Credentials = await Credentials(spec, ct),
            StoreAuthorities = await StoreAuthorities(spec, ct),
        };

    /// <summary>Only what opens the store.</summary>
    /// <inheritdoc cref="Read"/>
    public async Task<BackupSecrets> ReadForStore(EtcdBackupSpec spec, CancellationToken ct) =>
        new() { Credentials = await Credentials(spec, ct), StoreAuthorities = await StoreAuthorities(spec, ct) };

    /// <summary>Only the key; null when snapshots are not encrypted. The caller disposes it.</summary>
    /// <inheritdoc cref="Read"/>
    public async Task<EncryptionKey?> ReadKey(EtcdBackupSpec spec, CancellationToken ct) =>
        spec.Encryption is { KeySecret: { } key } ? ToKey(await secrets.Get(key, ct)) : null;

    private async Task<S3Credentials> Credentials(EtcdBackupSpec spec, CancellationToken ct) =>
        spec.Store.S3?.CredentialsSecret is { } reference ? ToCredentials(await secrets.Get(reference, ct)) : S3Credentials.Ambient;

    private async Task<string?> StoreAuthorities(EtcdBackupSpec spec, CancellationToken ct) =>
        spec.Store.S3?.CaSecret is { } reference ? (await secrets.Get(reference, ct)).Text(SecretKeys.CertificateAuthority) : null;

    private static EtcdTls ToTls(Secret secret)
    {
        try
        {
            return EtcdTls.FromPem(
                secret.Text(SecretKeys.CertificateAuthority), secret.Text(SecretKeys.TlsCertificate), secret.Text(SecretKeys.TlsKey));
        }
        catch (EtcdTlsException e)
        {
            throw new SecretProblemException("CertificateInvalid", $"{secret}: {e.Message}");
        }
    }

    private static EncryptionKey ToKey(Secret secret)
    {
        try
        {
            return EncryptionKey.Parse(secret.Text(SecretKeys.EncryptionKey));
        }
        catch (FormatException e)
        {
            throw new SecretProblemException("KeyInvalid", $"{secret}, key {SecretKeys.EncryptionKey}: {e.Message}");
        }
    }

    private static S3Credentials ToCredentials(Secret secret)
    {
        var key = secret.AwsKey();
        return S3Credentials.Static(key.AccessKeyId, key.SecretAccessKey, key.SessionToken);
    }
}

/// <summary>What the Secrets of one backup hold, read for one piece of work and disposed after it.</summary>
public sealed class BackupSecrets : IDisposable
{
    /// <summary>Null when the source names no Secret.</summary>
    public EtcdTls? Tls { get; init; }

    /// <summary>Null when snapshots are not encrypted.</summary>
    public EncryptionKey? Key { get; init; }

    public S3Credentials Credentials { get; init; } = S3Credentials.Ambient;

    /// <summary>Certificates in PEM; null for the system's authorities.</summary>
    public string? StoreAuthorities { get; init; }

    public void Dispose()
    {
        Tls?.Dispose();
        Key?.Dispose();
    }
}
