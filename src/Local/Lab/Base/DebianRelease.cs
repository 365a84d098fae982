namespace Daytwo.Lab.Base;

/// <summary>A release of Debian that the machines of a lab can run.</summary>
/// <param name="Number">Such as <c>13</c>.</param>
/// <param name="Suite">Its name for debootstrap.</param>
public sealed record DebianRelease(string Number, string Suite)
{
    /// <summary>In the folder of a lab. Labs without it run Debian 12.</summary>
    private const string Note = "debian";

    public static DebianRelease Default { get; } = new("12", "bookworm");

    public static IReadOnlyList<DebianRelease> All { get; } =
    [
        Default,
        new("13", "trixie")
        {
            CgroupV1Arguments = ["systemd.unified_cgroup_hierarchy=0", "SYSTEMD_CGROUP_ENABLE_LEGACY_FORCE=1"],
        },
    ];

    /// <summary>What its systemd must be told to boot on a host with cgroups of version 1.</summary>
    public IReadOnlyList<string> CgroupV1Arguments { get; private init; } = [];

    /// <summary>The release of a lab that exists.</summary>
    public static DebianRelease Of(LabPlace place) =>
        File.Exists(place.File(Note)) ? Named(File.ReadAllText(place.File(Note)).Trim()) : Default;

    /// <param name="number">Null for the one that the lab has.</param>
    /// <exception cref="LabException">There is no such release, or the lab's disks lie on another one.</exception>
    public static DebianRelease Choose(LabPlace place, string? number)
    {
        var present = Of(place);
        var wanted = number is null ? present : Named(number);
        if (place.Exists && wanted != present)
        {
            throw new LabException(
                $"--debian {number}: the lab '{place.Name}' runs Debian {present.Number}; remove it first, or choose another --name");
        }

        return wanted;
    }

    /// <summary>Before the lab's first machine starts.</summary>
    public void Record(LabPlace place)
    {
        if (Of(place) != this)
        {
            File.WriteAllText(place.File(Note), Number);
        }
    }

    private static DebianRelease Named(string number) => All.FirstOrDefault(release => release.Number == number)
        ?? throw new LabException($"a lab cannot run Debian '{number}'; choose {string.Join(" or ", All.Select(one => one.Number))}");
}
