using Daytwo.Crds;
using Daytwo.Crds.Hosts;

namespace Daytwo.Operator.MachineCopies;

public enum KitReason
{
    /// <summary>No machine seals its files.</summary>
    NotMade,
    CannotSeal,

    /// <summary>A file has grown beyond the limit since the setup.</summary>
    LeftOut,

    /// <summary>Some machines seal their files, and others do not.</summary>
    Incomplete,

    /// <summary>The kit has another store or backup key than the backups.</summary>
    Outdated,
    StoreFails,
    NoSchedule,

    /// <summary>Nothing is known to be in the way. After each change of a file this lasts a moment.</summary>
    NotStoredYet,
}

/// <summary>Why a kit would not bring back machines as they are now. Status, the alert and rotations all ask this.</summary>
/// <param name="Cause">For people, after "because".</param>
public sealed record KitFault(KitReason Reason, string Cause)
{
    /// <summary>Those of these filtered Hosts that a kit should be able to rebuild.</summary>
    public static Host[] Sealing(IEnumerable<Host> hosts) =>
        [.. hosts.Where(host => host.Status is { SealedFiles: not null } or { Role: not (null or HostRole.Worker) })];

    /// <returns>Null when one scheduled backup has the current files of all these machines.</returns>
    public static KitFault? Of(IReadOnlyList<Host> machines, IEnumerable<EtcdBackup> backups)
    {
        if (machines.FirstOrDefault(host => host.Status.SealedFiles?.Problem is not null) is { } failed)
        {
            return new(KitReason.CannotSeal, $"{failed.Metadata.Name} cannot seal its files: {failed.Status.SealedFiles!.Problem}");
        }

        if (machines.FirstOrDefault(host => host.Status.SealedFiles?.NewlyLeftOut is not null) is { } lacking)
        {
            return new(KitReason.LeftOut, $"the copy of {lacking.Metadata.Name} lacks files: {lacking.Status.SealedFiles!.NewlyLeftOut}");
        }

        string[] unsealed = [.. machines.Where(host => host.Status.SealedFiles is null).Select(host => host.Metadata.Name)];
        if (unsealed.Length > 0 || machines.Count == 0)
        {
            var reason = unsealed.Length == machines.Count ? KitReason.NotMade : KitReason.Incomplete;
            return new(reason, $"no backup has the keys and units of {string.Join(", ", unsealed)}");
        }

        var stores = backups.Where(backup => backup is { Spec: { Schedule: not null, Suspend: false }, Metadata.DeletionTimestamp: null })
            .Select(backup => backup.Status.Machines)
            .ToArray();
        if (stores.Length == 0)
        {
            return new(KitReason.NoSchedule, "no EtcdBackup with a schedule runs, and stores the files of its machines");
        }

        var fitting = stores.Where(store => store?.KitProblem is null).ToArray();
        if (fitting.Length == 0)
        {
            return new(KitReason.Outdated, stores[0]!.KitProblem!);
        }

        var current = machines.Select(host => ReportedFiles.Of(host)?.Name).ToArray();
        if (fitting.Any(store => store is { Problem: null } && !current.Except(store.Files ?? []).Any()))
        {
            return null;
        }

        const string Lack = "no EtcdBackup has the current files of its machines";
        return fitting.All(store => store?.Problem is not null)
            ? new(KitReason.StoreFails, $"{Lack} ({fitting[0]!.Problem})")
            : new(KitReason.NotStoredYet, Lack);
    }
}
