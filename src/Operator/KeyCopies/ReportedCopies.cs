using Daytwo.Crds;
using Daytwo.Crds.Hosts;

namespace Daytwo.Operator.KeyCopies;

/// <summary>The sealed copies of the cluster's keys that control plane machines report.</summary>
public static class ReportedCopies
{
    /// <summary>
    /// The copy that belongs into the store: for the recovery key that was set last, from the machine whose keys changed last. Machines
    /// differ only during a rotation, and by one phase at most.
    /// </summary>
    /// <returns>Null when no recovery key is set.</returns>
    public static HostKeyCopy? Newest(IEnumerable<Host> hosts) => Of(hosts).MaxBy(copy => (copy.RecoveryKeySetAt, copy.SealedAt));

    /// <summary>Whether the operator or a person has stored a copy with the same keys.</summary>
    public static bool IsStored(HostKeyCopy copy, IEnumerable<Host> hosts, IEnumerable<EtcdBackup> backups) =>
        backups.Any(backup => backup.Status.Keys?.Contents == copy.Contents)
        || Of(hosts).Any(other => other.Stored == true && other.Contents == copy.Contents);

    public static IEnumerable<HostKeyCopy> Of(IEnumerable<Host> hosts) =>
        hosts.Select(host => host.Status.KeyCopy).OfType<HostKeyCopy>().Where(copy => copy is { Sealed: not null, Contents: not null });
}
