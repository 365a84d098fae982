namespace Daytwo.Releases;

/// <summary>Which releases of containerd Daytwo can set up, and which upgrades containerd supports.</summary>
public static class ContainerdReleases
{
    public const string Default = "v2.4.2";

    /// <summary>Among the reported flags of containerd when its configuration has this setting.</summary>
    public const string PluginFoldersFlag = "config.bin_dirs";

    /// <summary>Begins the reported flags that hold a deprecation warning of containerd. The warning's id follows.</summary>
    public const string DeprecationFlag = "deprecation.";

    /// <summary>The first that reads the configuration that Daytwo writes: 1.7 refuses its version, and 2.0 ignores bin_dirs.</summary>
    public static Version Oldest { get; } = new(2, 1);

    /// <summary>Supported besides the next minor release: to the next major one, and from one LTS release to the next.</summary>
    private static readonly (Version From, Version To)[] Jumps =
    [
        (new(1, 6), new(2, 0)), (new(1, 7), new(2, 0)), (new(1, 7), new(2, 3)), (new(2, 0), new(2, 3)),
    ];

    /// <param name="release">Such as <c>v1.7.28</c>.</param>
    public static bool IsTooOld(string? release) =>
        Version.TryParse(release?.TrimStart('v').Split('-', '+', '~')[0], out var number) && number < Oldest;

    /// <returns>The minor release that has to come before a newer target; null when the direct upgrade is supported.</returns>
    public static Version? StepBefore(Version running, Version target)
    {
        var (from, to) = (Minor(running), Minor(target));
        var furthest = Jumps.Where(jump => jump.From == from).Select(jump => jump.To)
            .Append(new Version(from.Major, from.Minor + 1))
            .Where(step => step <= to)
            .Max();
        return furthest == to ? null : furthest;
    }

    public static Version Minor(Version release) => new(release.Major, release.Minor);
}
