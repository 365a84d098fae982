namespace Daytwo.Lab.Requirements;

/// <summary>What the computer has that is to run a lab.</summary>
public sealed record LabHost
{
    /// <summary>Each with the package that has it in Debian and Ubuntu.</summary>
    public IReadOnlyList<(string Program, string Package)> MissingPrograms { get; init; } = [];

    /// <summary>Kernel modules that are neither there nor could be loaded.</summary>
    public IReadOnlyList<string> MissingModules { get; init; } = [];

    /// <summary>The controllers at the root of cgroup v2; null with cgroup v1.</summary>
    public IReadOnlyList<string>? CgroupControllers { get; init; }

    /// <summary>In a container, the root of cgroup v2 hands no controller down while it has processes.</summary>
    public bool IsCgroupRootBusy { get; init; }

    /// <summary>How many inotify instances root may have. The machines count as root.</summary>
    public required int InotifyLimit { get; init; }

    public required int InotifyInUse { get; init; }

    public required long AvailableMemory { get; init; }

    /// <summary>Where the disks of machines go.</summary>
    public required LabDisk Labs { get; init; }

    public required LabDisk Cache { get; init; }
}

/// <summary>The file system that a folder is on, or will be created on.</summary>
/// <param name="Mount">Where that file system is mounted.</param>
/// <param name="Format">Such as <c>ext4</c>.</param>
public sealed record LabDisk(string Folder, string Mount, string Format, long FreeBytes);

/// <summary>What <c>lab up</c> is about to start.</summary>
/// <param name="Machines">All that do not run yet.</param>
/// <param name="Controllers">Those of them that get a control plane.</param>
/// <param name="Workers">Those of them that get a kubelet.</param>
/// <param name="IsNew">Whether the lab has no disks yet.</param>
/// <param name="IsCached">Whether the cache has its Debian.</param>
public sealed record LabDemand(int Machines, int Controllers, int Workers, bool IsNew, bool IsCached);
