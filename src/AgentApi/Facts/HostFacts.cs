using System.Text.Json.Serialization;

namespace Daytwo.AgentApi.Facts;

/// <summary>What a machine is and has, as far as setting it up depends on it.</summary>
public sealed record HostFacts
{
    public required string HostName { get; init; }

    /// <summary>Different on every machine; of clones from one image it may be the same.</summary>
    public required string MachineId { get; init; }

    /// <summary>Changes whenever the machine starts; empty when it is unknown.</summary>
    public string BootId { get => field ?? ""; init; }

    /// <summary>Whether the distribution says that an update needs a restart.</summary>
    public bool RebootRequired { get; init; }

    /// <summary>The packages that dpkg has begun with and not finished, while no installation runs.</summary>
    public IReadOnlyList<string> UnfinishedPackages { get => field ?? []; init; }

    /// <summary>The packages whose security fixes apt has refused, each with apt's reason.</summary>
    public IReadOnlyList<string> MissingFixes { get => field ?? []; init; }

    /// <summary>Such as <c>Debian GNU/Linux 12 (bookworm)</c>.</summary>
    public required string OperatingSystem { get; init; }

    public required string Kernel { get; init; }

    /// <summary>The first two numbers of the kernel's release, such as 6.12; null when it has none.</summary>
    [JsonIgnore]
    public Version? KernelRelease =>
        Version.TryParse(string.Join('.', Kernel.Split('.', '-', '+').Take(2)), out var release) ? release : null;

    /// <summary>Whether the kernel may write memory to a disk.</summary>
    public bool Swaps { get; init; }

    /// <summary>Such as <c>x64</c>.</summary>
    public required string Architecture { get; init; }

    public required DateTimeOffset Time { get; init; }

    /// <summary>1 or 2.</summary>
    public required int Cgroups { get; init; }

    /// <summary>Of the root file system.</summary>
    public required long FreeBytes { get; init; }

    /// <summary>The same for folders that may be on other disks.</summary>
    public IReadOnlyDictionary<string, long> FreeBytesByFolder { get => field ?? new Dictionary<string, long>(); init; }

    /// <summary>The versions of the CNI specification that the plugins of the bridge network take; null when they do not say.</summary>
    public IReadOnlyList<string>? CniVersions { get; init; }

    /// <summary>The file that the unit of Daytwo's agent is to start.</summary>
    public string AgentProgram { get => field ?? OwnNames.UsualAgent; init; }

    /// <summary>The SELinux type of Daytwo's programs, where SELinux is enforcing and systemd may not start that type; else null.</summary>
    public string? ForbiddenProgramLabel { get; init; }

    /// <summary>Which of the programs that only the distribution provides are installed.</summary>
    public required IReadOnlyList<string> Tools { get; init; }

    /// <summary>TCP ports that someone listens on.</summary>
    public required IReadOnlyList<int> Ports { get; init; }

    /// <summary>The services of a cluster that run.</summary>
    public required IReadOnlyList<string> Services { get; init; }

    /// <summary>What the machine was set up as; null when Daytwo did not.</summary>
    public HostProfile? Profile { get; init; }

    /// <summary>Whether a rebuild from a kit has begun, and is not finished.</summary>
    public bool IsBeingRebuilt { get; init; }

    /// <summary>The file that names the machine's real DNS servers.</summary>
    public required string Resolver { get; init; }

    /// <summary>The servers in <see cref="Resolver"/>; none when nobody knows.</summary>
    public IReadOnlyList<string> NameServers { get => field ?? []; init; }

    /// <summary>The machine's own IPv4 addresses; none when nobody knows.</summary>
    public IReadOnlyList<string> Addresses { get => field ?? []; init; }

    /// <summary>On the disk where a folder is, or would be created.</summary>
    public long FreeBytesIn(string folder) => FreeBytesByFolder
        .Where(known => (folder + "/").StartsWith(known.Key + "/", StringComparison.Ordinal))
        .OrderByDescending(known => known.Key.Length)
        .Select(known => known.Value)
        .FirstOrDefault(FreeBytes);
}
