using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Packages;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Procedures.Packages;

/// <summary>Estimates the room that an update takes. apt itself checks only that of its downloads.</summary>
internal sealed class UpdateRoom(MachineFiles files, UpdateChoice choice)
{
    private const long MiB = 1 << 20;

    /// <summary>For dpkg's database, its copies and the logs.</summary>
    private const long ForRecords = 50 * MiB;

    /// <summary>An initrd is put together in /var/tmp before it is compressed.</summary>
    private const int UnpackedInitrd = 3;

    /// <param name="changes">The versions to install, by package.</param>
    /// <exception cref="HostException">A disk would run full.</exception>
    public async Task Require(Apt apt, IReadOnlyDictionary<string, string> changes, OldKernels old, CancellationToken ct)
    {
        string[] changing = [.. changes.Keys.Union(choice.Installed.Values.Where(one => !one.IsFinished).Select(one => one.Name))];
        if (changing.Length == 0)
        {
            return;
        }

        var initrd = changing.Any(MakesInitrd) ? BootFiles("initrd*").Select(file => file.Length).DefaultIfEmpty().Max() : 0;
        var needs = new Dictionary<string, long>
        {
            ["/boot"] = ForKernels(changing, initrd) - OldKernels.Releases(old.Packages).Sum(BytesOfKernel),
            ["/usr"] = ForFiles(await apt.InstalledSizes(changes, ct)),
            ["/var"] = ForRecords + (UnpackedInitrd * initrd),
        };

        // The size tells apart file systems without a device, whose sources have one name.
        var disks = needs.Keys.Where(files.HasFolder)
            .GroupBy(folder => (MountTable.SourceOf(files, folder), files.SpaceAt(folder).SizeBytes));
        foreach (var disk in disks)
        {
            var (needed, free) = (disk.Sum(folder => needs[folder]), files.SpaceAt(disk.First()).FreeBytes);
            if (needed > free)
            {
                throw new HostException(
                    $"the updates need about {(needed + MiB - 1) / MiB} MiB in {string.Join(" and ", disk)}, and {free / MiB} MiB are free: "
                    + (disk.Contains("/boot") ? AboutKernels(old) : "make room there"));
            }
        }
    }

    private string AboutKernels(OldKernels old)
    {
        var staying = OldKernels.Releases(choice.Installed.Keys).Except(OldKernels.Releases(old.Packages)).Order(StringComparer.Ordinal);
        return $"make room, for example by removing one of the kernels that Daytwo keeps: {string.Join(", ", staying)}";
    }

    /// <summary>A new kernel is taken to be a tenth larger than the largest so far. An initrd is made anew beside the old one.</summary>
    private long ForKernels(string[] changing, long initrd)
    {
        var largest = OldKernels.Releases(choice.Installed.Keys).Select(BytesOfKernel).DefaultIfEmpty().Max();
        var added = OldKernels.Releases(changing).Except(OldKernels.Releases(choice.Installed.Keys)).Count();
        var isMadeAnew = changing.Any(package => choice.Installed.ContainsKey(package) && MakesInitrd(package));
        return (added * largest * 11 / 10) + (isMadeAnew ? initrd : 0);
    }

    /// <summary>dpkg unpacks one package after the other, each beside its old version.</summary>
    private long ForFiles(Dictionary<string, long> sizes) =>
        sizes.Where(one => !choice.Installed.ContainsKey(one.Key)).Sum(one => one.Value)
        + sizes.Where(one => choice.Installed.ContainsKey(one.Key)).Select(one => one.Value).DefaultIfEmpty().Max();

    /// <summary>Goes by the installed version's scripts and triggers.</summary>
    private bool MakesInitrd(string package)
    {
        var scripts = files.Read($"/var/lib/dpkg/info/{package}.triggers") + files.Read($"/var/lib/dpkg/info/{package}.postinst");
        return OldKernels.ReleaseOf(package) is not null || scripts.Contains("update-initramfs", StringComparison.Ordinal);
    }

    private long BytesOfKernel(string release) => BootFiles($"*-{release}").Sum(file => file.Length);

    private IEnumerable<FileInfo> BootFiles(string pattern) => files.HasFolder("/boot")
        ? new DirectoryInfo(files.Locate("/boot")).EnumerateFiles(pattern).Where(file => file.LinkTarget is null)
        : [];
}
