using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Operator.KeyCopies;

namespace Daytwo.Status;

/// <summary>Judges whether the sealed copy of the cluster's keys is current. A cluster that never had one gets a notice.</summary>
internal static class KeyCopyConcerns
{
    private const string Command = "daytwo cluster keys backup -f cluster.yaml --recovery-key recovery.pub --store STORE";

    private const string Outdated =
        "The sealed copy of the cluster's keys is older than a key or CA, so it could not bring the cluster back as it is now";

    /// <summary>Machines report every minute, so for a moment some have told of a new recovery key and others not.</summary>
    private static readonly TimeSpan ReportDelay = TimeSpan.FromMinutes(2);

    public static IEnumerable<Concern> Of(ClusterObjects seen)
    {
        var hosts = seen.Hosts.Items.OrderBy(host => host.Metadata.Name, StringComparer.Ordinal).ToArray();
        foreach (var host in hosts.Where(host => host.Status.KeyCopy?.Problem is not null))
        {
            yield return Concern.Described(
                Kinds.Hosts.Type.Kind, host.Metadata.Name, $"it cannot seal the cluster's keys: {host.Status.KeyCopy!.Problem}");
        }

        if (ReportedCopies.Newest(hosts) is not { } newest)
        {
            if (NewestStored(seen) < LastNewKey(hosts))
            {
                yield return About($"{Outdated}. Store it once more; from then on it follows by itself:");
            }

            yield break;
        }

        if (Staleness(seen, newest) is { } stale)
        {
            yield return stale;
        }

        if (hosts.Where(host => HasMissedRecoveryKey(host, newest)).Select(host => host.Metadata.Name).ToArray() is [_, ..] missed)
        {
            yield return About($"The recovery key that was set last is not known to {string.Join(", ", missed)}. Set it again:");
        }
    }

    /// <summary>What does not keep the cluster from coming back: every kubeconfig has the identity, too.</summary>
    public static Concern? Notice(ClusterObjects seen)
    {
        var newest = ReportedCopies.Newest(seen.Hosts.Items);
        if (newest?.NewIdentity is { } identity)
        {
            return About(
                $"The cluster's CA was replaced, and the identity that you wrote down no longer proves the stored keys. Write down the new one, "
                + $"{identity}. This prints it from the machines themselves, and ends this notice:");
        }

        if (newest is null && NewestStored(seen) >= LastNewKey(seen.Hosts.Items))
        {
            return About("The sealed copy of the cluster's keys does not follow new keys yet. It does after you have stored it once more:");
        }

        if (AreNeverStored(seen))
        {
            return About("The cluster would not survive the loss of its control plane, because snapshots lack its CAs and keys. This stores them:");
        }

        return null;
    }

    /// <summary>Whether a cluster that Daytwo built has backups, but no sealed copy of its keys.</summary>
    public static bool AreNeverStored(ClusterObjects seen) =>
        seen.Description is { IsAdopted: false } && seen.EtcdBackups.Items.Any(backup => backup.Spec.Schedule is not null)
        && ReportedCopies.Newest(seen.Hosts.Items) is null && NewestStored(seen) is null;

    private static Concern? Staleness(ClusterObjects seen, HostKeyCopy newest)
    {
        var scheduled = seen.EtcdBackups.Items.Where(backup => backup.Spec is { Schedule: not null, Suspend: false });
        var failed = scheduled
            .Where(backup => backup.Status.Keys is { Problem: not null } keys && keys.Contents != newest.Contents)
            .MinBy(backup => backup.Metadata.Name, StringComparer.Ordinal);
        if (failed is not null)
        {
            return Concern.Described(
                Kinds.EtcdBackups.Type.Kind,
                failed.Metadata.Name,
                $"the sealed copy of the cluster's current keys is not beside its snapshots: {failed.Status.Keys!.Problem}");
        }

        if (ReportedCopies.IsStored(newest, seen.Hosts.Items, seen.EtcdBackups.Items))
        {
            return null;
        }

        return scheduled.Any()
            ? About($"{Outdated}. The operator stores a new one within seconds if it runs; so does this:")
            : About($"{Outdated}. No EtcdBackup with a schedule names a store for it, so store it yourself:");
    }

    private static bool HasMissedRecoveryKey(Host host, HostKeyCopy newest) =>
        host.Status is { Role: HostRole.Controller, KeyCopy: null or { Problem: null } } status
        && status.KeyCopy?.RecoveryKey != newest.RecoveryKey
        && status.ReportedAt - newest.RecoveryKeySetAt > ReportDelay;

    /// <summary>Of copies that an earlier release stored, which left no recovery key on the machines.</summary>
    private static DateTimeOffset? NewestStored(ClusterObjects seen) => seen.EtcdBackups.Items.Max(backup => backup.Status.Keys?.SealedAt);

    /// <summary>A machine that joined later has later files, so the earliest date of each key counts.</summary>
    private static DateTimeOffset? LastNewKey(IEnumerable<Host> hosts)
    {
        var controllers = hosts.Where(host => host.Status.Role == HostRole.Controller).Select(host => host.Status).ToArray();
        var keys = controllers.SelectMany(status => status.Keys ?? []).GroupBy(key => (key.Name, key.Active), key => key.ActiveSince);
        var authorities = controllers.SelectMany(status => status.Authorities ?? []).SelectMany(authority => authority.Certificates ?? []);
        return keys.Select(dates => dates.Min()).Concat(authorities.Distinct().Select(ValidFrom)).Max();
    }

    private static DateTimeOffset? ValidFrom(string pem)
    {
        try
        {
            using var certificate = X509Certificate2.CreateFromPem(pem);
            return certificate.NotBefore.ToUniversalTime();
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    private static Concern About(string problem) => new(Concern.Cluster, "keys", problem, Command);
}
