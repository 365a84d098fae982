using System.Security.Cryptography.X509Certificates;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Procedures.Sandboxing;
using Daytwo.AgentApi;
using Daytwo.Backup.Reading;
using Daytwo.Storage;
using Daytwo.Storage.S3;

namespace Daytwo.Agent.Snapshots;

/// <summary>Root's part of a download: gives the <see cref="DownloadJob"/> what it needs of this machine, and nothing else.</summary>
internal sealed class SnapshotDelivery(Machine machine, SnapshotAccess access)
{
    private const string Authorities = SandboxPaths.Own + "authorities.pem";

    private static readonly string[] ProxyVariables = ["http_proxy", "https_proxy", "all_proxy", "no_proxy"];

    private readonly List<string> _warnings = [];

    /// <summary>What was downloaded.</summary>
    public string Name { get; private set; } = access.Id.Value;

    /// <summary>What a person should know about the download.</summary>
    public IReadOnlyList<string> Warnings => _warnings;

    /// <exception cref="HostException">The snapshot cannot be had, or there is no room for it.</exception>
    public async Task<DeliveredSnapshot> Into(Sandbox sandbox, CancellationToken ct)
    {
        var store = await WithOwnCredentials(ct);
        var variables = ShareNetworkSettings(sandbox.FolderOf(DownloadJob.Job.Name), store);
        var order = new DownloadOrder((access with { Store = store }).ToSecret(), sandbox.Limits.MaxSnapshotBytes);
        var download = await sandbox.Run(DownloadJob.Job, order, variables, ct);
        sandbox.Limits.CheckSpace(download.Size);
        if (access.AnyMoment && download.Moment is { } moment)
        {
            // No digest of a moment exists beforehand. The backup key has signed all its parts.
            Name = moment;
            return new DeliveredSnapshot(download.Size, Sha256: null);
        }

        if (access is { Sha256: null, Key: null })
        {
            _warnings.Add("no digest of the snapshot is recorded, so only the store says that it is this cluster's");
        }

        return new DeliveredSnapshot(download.Size, access.Sha256);
    }

    /// <summary>Whoever wrote the EtcdBackup has chosen the endpoint. Only the owner of the machine can vouch for it.</summary>
    private async Task<S3Settings> WithOwnCredentials(CancellationToken ct)
    {
        try
        {
            if (OwnCredentials.ForeignEndpoint(access.Store)?.GetLeftPart(UriPartial.Authority) is { } foreign)
            {
                throw new HostException(
                    $"{foreign} is not Amazon S3, and does not get the AWS credentials of this machine: give the EtcdBackup a "
                    + "credentialsSecret, or name that endpoint in the agent's AWS_ENDPOINT_URL_S3");
            }

            return await OwnCredentials.Resolve(access.Store, machine.Time, ct);
        }
        catch (StoreException e)
        {
            throw new HostException(e.Message, e);
        }
    }

    /// <returns>The variables that the job needs.</returns>
    private Dictionary<string, string> ShareNetworkSettings(JobFolder folder, S3Settings store)
    {
        folder.Write("/etc/resolv.conf", machine.Files.Read("/etc/resolv.conf") ?? "");
        folder.Write("/etc/hosts", machine.Files.Read("/etc/hosts") ?? "127.0.0.1 localhost\n");
        folder.Write("/etc/nsswitch.conf", "hosts: files dns\n");
        folder.Write(Authorities, store.CertificateAuthorityPem is null ? SystemAuthorities() : "");
        var variables = new Dictionary<string, string> { ["SSL_CERT_FILE"] = Authorities, ["AWS_EC2_METADATA_DISABLED"] = "true" };
        foreach (var name in ProxyVariables.SelectMany(name => new[] { name, name.ToUpperInvariant() }))
        {
            if (machine.Variable(name) is { } value)
            {
                variables[name] = value;
            }
        }

        return variables;
    }

    /// <summary>A copy, because people keep private keys in the folders of certificates.</summary>
    private static string SystemAuthorities()
    {
        using var system = new X509Store(StoreName.Root, StoreLocation.LocalMachine, OpenFlags.ReadOnly);
        var certificates = system.Certificates;
        var pem = certificates.ExportCertificatePems();
        foreach (var certificate in certificates)
        {
            certificate.Dispose();
        }

        return pem;
    }
}
