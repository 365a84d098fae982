namespace Daytwo.Agent.Machines.Files;

/// <summary>The room on a file system.</summary>
/// <param name="Inodes">Null when it has no fixed number of them.</param>
internal readonly record struct DiskSpace(long FreeBytes, long SizeBytes, Inodes? Inodes)
{
    public static DiskSpace Of(string path)
    {
        var drive = new DriveInfo(path);
        return new DiskSpace(drive.AvailableFreeSpace, drive.TotalSize, Files.Inodes.Of(path));
    }
}
