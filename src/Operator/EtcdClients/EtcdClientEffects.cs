using System.Text;
using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Secrets;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Metrics;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.EtcdClients;

/// <summary>Reads the Secret with which a backup logs in to etcd, and writes its renewed certificate.</summary>
/// <param name="ns">Where the Secrets are.</param>
internal sealed class EtcdClientEffects(
    KubernetesClient client, Informer<EtcdBackup> backups, HostReader hosts, string ns, MetricsRegistry registry)
    : IEffects<EtcdClientSeen, SourceCertificate, ReplaceCertificate>
{
    private readonly NamedSecrets _secrets = new(client, ns);

    private readonly StatusWriter<EtcdBackup, EtcdBackupStatus> _status =
        new(client, Kinds.EtcdBackups, CrdsJson.Default.EtcdBackupStatus, "daytwo-etcd-client");

    private readonly ObjectGauge _expiry = new(
        registry, "daytwo_etcdbackup_certificate_expiry_timestamp_seconds", "When the backup's client certificate for etcd expires.");

    public async ValueTask<EtcdClientSeen?> Observe(ReconcileContext context, CancellationToken ct)
    {
        if (backups.Store.Get(context.Key) is not { Metadata.DeletionTimestamp: null } backup)
        {
            _expiry.Remove(context.Key.Name);
            return null;
        }

        _expiry.Set(context.Key.Name, backup.Status.Certificate?.ExpiresAt);
        // A backup without a schedule that has ended needs no certificate any more.
        var isOver = backup.Spec.Schedule is null && backup.Status is { LastRun: not null, CurrentRun: null, NextRunTime: null };
        if (isOver || backup.Spec.Source.Endpoints?.ClientCertificateSecret is not { } reference)
        {
            return backup.Status.Certificate is null ? null : new EtcdClientSeen(backup, null, []);
        }

        var machines = await hosts.Read(ct);
        return new EtcdClientSeen(
            backup, await Read(reference, ct), [.. machines.All.Select(host => host.Status.EtcdClientCertificate).OfType<string>()]);
    }

    public ObjectReference Regarding(EtcdClientSeen seen) => ObjectReference.To(Kinds.EtcdBackups.Type, seen.Backup.Metadata);

    public bool IsCurrent(EtcdClientSeen seen, SourceCertificate status) =>
        status == (seen.Backup.Status.Certificate ?? new SourceCertificate());

    public ValueTask<StepOutcome> WriteStatus(ReconcileContext context, EtcdClientSeen seen, SourceCertificate status, CancellationToken ct)
    {
        _expiry.Set(context.Key.Name, status.ExpiresAt);
        return _status.Write(context, seen.Backup, new EtcdBackupStatus { Certificate = status.Secret is null ? null : status }, ct);
    }

    public async ValueTask<StepOutcome> Act(ReconcileContext context, EtcdClientSeen seen, ReplaceCertificate effect, CancellationToken ct)
    {
        // 'daytwo install' may have put another key there since the Secret was read.
        var result = await client.JsonPatch(
            Secret.Resource,
            ns,
            seen.Secret!.Name,
            [
                JsonPatchOperation.Test("/metadata/resourceVersion", seen.Secret.Version),
                JsonPatchOperation.Add("/data/" + SecretKeys.TlsCertificate, Convert.ToBase64String(Encoding.UTF8.GetBytes(effect.Certificate))),
            ],
            null,
            ct);
        return StepOutcome.Of(result.Error);
    }

    private async Task<ClientSecret?> Read(SecretReference reference, CancellationToken ct)
    {
        try
        {
            var secret = await _secrets.Get(reference, ct);
            return new ClientSecret(
                reference.Name,
                secret.Metadata.ResourceVersion,
                secret.Text(SecretKeys.TlsCertificate),
                secret.Text(SecretKeys.CertificateAuthority));
        }
        catch (SecretProblemException e) when (e.Reason != "SecretForbidden")
        {
            // The backup is not Ready then, and says why. After a refusal, the expiry that is known stays.
            return null;
        }
    }
}
