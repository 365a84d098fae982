using System.Security.Cryptography.X509Certificates;
using Daytwo.AgentApi.Joining;
using Daytwo.AgentApi.Keys;
using Daytwo.Backup;
using Daytwo.Backup.Reading;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes;
using Daytwo.Operator.EtcdBackups.Operations;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Secrets;
using Daytwo.Pki.Issuing;
using Daytwo.Pki.Pem;
using Daytwo.Pki.Trust;

namespace Daytwo.Operator.RestoreDrills;

/// <summary>
/// Lets a controller read a snapshot. What it needs for that is sealed for its agent, because others can read its tasks. It learns nothing
/// new by it: a controller has all of the cluster's Secrets.
/// </summary>
public sealed class SealedOrders(KubernetesClient client, NamedSecrets secrets)
{
    /// <exception cref="SecretProblemException">A Secret cannot be used, or the host is no controller.</exception>
    public async Task<DrillOrder> Of(EtcdBackup backup, Host host, string snapshot, string? sha256, CancellationToken ct)
    {
        var receiver = await Receiver(host, ct);
        using var material = await new SecretReader(secrets).Read(backup.Spec, ct);
        var key = backup.Spec.Encryption is { KeySecret: { } reference }
            ? (await secrets.Get(reference, ct)).Text(SecretKeys.EncryptionKey)
            : null;
        var access = new SnapshotAccess(SnapshotId.Parse(snapshot), Connections.Settings(backup.Spec.Store.S3!, material), key)
        {
            AnyMoment = backup.Spec.Continuous is not null,
            Sha256 = sha256,
        };
        return new DrillOrder { Snapshot = snapshot, Sealed = KeyBox.Seal(receiver, access.ToSecret()).ToBase64() };
    }

    /// <summary>The task that rehearses a release on the newest snapshot of a backup.</summary>
    /// <inheritdoc cref="Of"/>
    public async Task<HostTaskSpec> Rehearsal(EtcdBackup backup, Host host, string version, CancellationToken ct)
    {
        var newest = backup.Status.LastSuccess!;
        var source = await Of(backup, host, newest.Id!, newest.Sha256, ct);
        return new HostTaskSpec { Rehearse = new RehearseOrder { Version = version, Backup = backup.Metadata.Name, Source = source } };
    }

    /// <summary>Where secrets can be sealed for the agent of a controller. A stolen certificate of a worker must not get any.</summary>
    private async Task<byte[]> Receiver(Host host, CancellationToken ct)
    {
        var authority = await ClusterAuthority.Read(client, ct)
            ?? throw new SecretProblemException("AuthorityUnknown", $"the ConfigMap {ClusterAuthority.Source} has no ca.crt; kube-controller-manager writes it");
        using var trusted = AuthorityBundle.From(PemDocument.Read(ClusterAuthority.Source, authority));
        using var certificate = X509Certificate2.CreateFromPem(host.Status.AgentCertificate);
        var owner = RequestedCertificate.Of(certificate);
        return MachineCertificates.IsForController(owner, host.Metadata.Name)
            && trusted.Certificates.Any(signer => CertificateAuthority.HasSigned(signer, certificate))
                ? certificate.PublicKey.ExportSubjectPublicKeyInfo()
                : throw new SecretProblemException("HostUntrusted", $"{owner.Subject} is not the agent of a control plane machine {host.Metadata.Name}, and gets no keys");
    }
}
