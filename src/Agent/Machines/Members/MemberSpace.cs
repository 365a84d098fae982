using System.Globalization;
using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi.Members;

namespace Daytwo.Agent.Machines.Members;

/// <summary>The room that an etcd member has and needs: below its quota, and on its disk.</summary>
public static class MemberSpace
{
    /// <summary>etcd allocates the files of its write-ahead log in this size.</summary>
    public const long LogFileBytes = 64L << 20;

    private const long DefaultQuota = 2L << 30;

    /// <summary>For the write-ahead log, and what others write during a restore.</summary>
    private const long RestoreReserve = 256L << 20;

    /// <summary>The quota that etcd's flags give it. A negative value turns the quota off.</summary>
    public static long Quota(IReadOnlyDictionary<string, string> flags)
    {
        if (!long.TryParse(flags.GetValueOrDefault("quota-backend-bytes"), CultureInfo.InvariantCulture, out var quota) || quota == 0)
        {
            return DefaultQuota;
        }

        return quota < 0 ? long.MaxValue : quota;
    }

    /// <summary>On the disk of etcd's data; null when its flags do not say where that is.</summary>
    public static long? FreeBytes(MachineFiles files, IReadOnlyDictionary<string, string>? flags) =>
        flags?.GetValueOrDefault("data-dir") is ['/', ..] folder ? FreeBytes(files, folder) : null;

    /// <summary>On the disk where a folder is, or would be created.</summary>
    public static long FreeBytes(MachineFiles files, string folder)
    {
        while (!files.HasFolder(folder))
        {
            folder = Path.GetDirectoryName(folder)!;
        }

        return files.SpaceAt(folder).FreeBytes;
    }

    /// <summary>etcd copies what is in use into a second file, and its log grows meanwhile.</summary>
    public static long NeededToDefragment(long inUseBytes) => inUseBytes + (inUseBytes / 10) + LogFileBytes;

    /// <returns>Why the disk is too full for a defragmentation; null when it has room, or its free space is unknown.</returns>
    public static string? ObjectionToDefragment(long inUseBytes, long? freeBytes) => freeBytes < NeededToDefragment(inUseBytes)
        ? $"etcd's disk has less than the {NeededToDefragment(inUseBytes) >> 20} MiB free that a defragmentation needs "
            + "for a second copy of the database: free some, or enlarge the disk"
        : null;

    /// <param name="sizeBytes">Of the database that the member will get.</param>
    /// <param name="disk">What it has of an earlier member is deleted first.</param>
    /// <returns>Why the disk is too full for a new member; null when it has room.</returns>
    public static string? ObjectionToJoin(long sizeBytes, string folder, MemberDisk disk)
    {
        // etcd keeps the next file of its log ready.
        const long LogBytes = 2 * LogFileBytes;
        var room = disk.FreeBytes + (disk.DataBytes > 0 ? disk.DataBytes + LogFileBytes : 0);
        return room < sizeBytes + LogBytes
            ? $"has room for {room >> 20} MiB on the disk of {folder}; {(sizeBytes + LogBytes) >> 20} are needed for etcd's data and log: "
                + "free some, or enlarge the disk"
            : null;
    }

    /// <returns>Why the disk is too full for a snapshot and what it becomes; null when it has room.</returns>
    public static string? ObjectionToRestore(long snapshotBytes, string folder, long freeBytes)
    {
        // A manifest can name any size, which must not overflow.
        var needed = (2 * (Int128)snapshotBytes) + RestoreReserve;
        return freeBytes < needed
            ? $"has {freeBytes >> 20} MiB left on the disk of {folder}; {needed >> 20} are needed for two copies: "
                + "free some, or enlarge the disk"
            : null;
    }
}
