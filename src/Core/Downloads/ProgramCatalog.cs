using System.Runtime.InteropServices;
using Daytwo.Releases;

namespace Daytwo.Downloads;

/// <summary>
/// Finds the real programs that machines get, or that a demo or test starts. It only looks, it fetches nothing.
/// </summary>
/// <remarks>
/// Order: the folder in <c>DAYTWO_ASSETS</c> (either flat or with a folder per release), then the cache. Only programs that run on this
/// computer may also come from the <c>PATH</c>.
/// </remarks>
public sealed class ProgramCatalog(string? assets, string cache, string? path)
{
    /// <summary>The Kubernetes release that is built and tested against.</summary>
    public const string Kubernetes = ProgramFamily.KubernetesVersion;

    /// <summary>Programs of tests and benchmarks that have no official release.</summary>
    private static readonly Dictionary<string, string> OtherFolders = new(StringComparer.Ordinal)
    {
        ["twin"] = "twin",
        ["cel-v1.37"] = "twin",
        ["kwok"] = "kwok",
    };

    private Architecture Target { get; init; } = Architectures.Own;

    /// <summary>Programs for another architecture than this machine's are in a folder with its name.</summary>
    public static string RootOf(string root, Architecture architecture) =>
        architecture == Architectures.Own ? root : Path.Combine(root, architecture.Name());

    /// <summary>The catalog of this process' environment.</summary>
    public static ProgramCatalog FromEnvironment() => new(
        Environment.GetEnvironmentVariable("DAYTWO_ASSETS"),
        DefaultCache(),
        Environment.GetEnvironmentVariable("PATH"));

    /// <summary>The folder where official downloads are kept: <c>$XDG_CACHE_HOME/daytwo</c> or <c>~/.cache/daytwo</c>.</summary>
    public static string DefaultCache()
    {
        var root = Environment.GetEnvironmentVariable("XDG_CACHE_HOME");
        return string.IsNullOrEmpty(root)
            ? Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".cache", "daytwo")
            : Path.Combine(root, "daytwo");
    }

    /// <summary>The programs for machines with an architecture. Those on <c>PATH</c> are for this machine only.</summary>
    public ProgramCatalog ForArchitecture(Architecture architecture) => architecture == Architectures.Own
        ? this
        : new(string.IsNullOrEmpty(assets) ? null : RootOf(assets, architecture), RootOf(cache, architecture), null)
        {
            Target = architecture,
        };

    /// <summary>A program to run on this computer, or null when it has none. Copies that are too old are passed over.</summary>
    /// <param name="name">The usual name, such as <c>etcd</c>.</param>
    /// <param name="release">The folder of a release other than the default; an installed program never answers for one.</param>
    public FoundProgram? Find(string name, string? release = null) =>
        (release is null ? LookUpToRun(name).Or(() => Installed(name)) : ProgramLookup.First(Copies(name, [release, ""]), _ => null)).Found;

    /// <summary>A program for machines, or null when this computer does not have it. It never comes from the <c>PATH</c>.</summary>
    /// <param name="version">Such as <c>v3.5.35</c>; null for the default, or else any that is stored.</param>
    public FoundProgram? FindVersion(string name, string? version) => LookUp(name, version).Found;

    /// <summary>The releases of Kubernetes that this machine has, such as <c>v1.36.3</c>.</summary>
    public IReadOnlyList<string> Releases() => [.. Folders().Where(folder => folder is ['v', >= '0' and <= '9', ..])];

    /// <inheritdoc cref="FindVersion"/>
    public ProgramLookup LookUp(string name, string? version)
    {
        if (version is null || ProgramFamily.Of(name) is not { } family)
        {
            return Stored(name);
        }

        var exact = family.FolderOf(version);
        return ProgramLookup.First(
            Copies(name, [exact, .. family.LooseFoldersOf(version)]),
            copy => Path.GetFileName(Path.GetDirectoryName(copy.Path)) == exact ? null : Objection(copy, version));
    }

    /// <summary>A program to run here: any in <c>DAYTWO_ASSETS</c> that is new enough, or the default version in the cache.</summary>
    public ProgramLookup LookUpToRun(string name)
    {
        if (ProgramFamily.Of(name) is not { } family)
        {
            return Stored(name);
        }

        var chosen = ProgramLookup.First(
            Copies(name, [family.FolderOf(null), family.PlainFolder, ""]).Where(copy => copy.Origin == ProgramOrigin.Assets),
            copy => ObjectionToRun(copy, family.Oldest));
        return chosen.Or(() => new ProgramCatalog(null, cache, null).LookUp(name, family.DefaultVersion));
    }

    /// <summary>The versions in which <see cref="FindVersion"/> finds a program that has official releases.</summary>
    public IReadOnlyList<Version> StoredVersions(string name) =>
    [
        .. Copies(name, [.. Folders(), ""]).Select(VersionOf).OfType<Version>().Distinct()
            .Where(version => FindVersion(name, $"v{version}") is not null),
    ];

    public ProgramLookup Installed(string name) => ProgramLookup.OnPath(name, path, ProgramFamily.Of(name)?.Oldest, ProgramVersion.Ask);

    /// <summary>The 3.6.16 of <c>etcd-v3.6.16</c>.</summary>
    private static Version? VersionInFolderName(FoundProgram copy) =>
        Version.TryParse(Path.GetFileName(Path.GetDirectoryName(copy.Path))!.Split('v')[^1], out var version) && version.Build >= 0
            ? version
            : null;

    /// <summary>The program in <c>DAYTWO_ASSETS</c> or the cache, whichever version it is.</summary>
    private ProgramLookup Stored(string name)
    {
        string[] folders = ProgramFamily.Of(name) is { } family
            ? [family.FolderOf(null), family.PlainFolder, ""]
            : [OtherFolders.GetValueOrDefault(name, ""), ""];
        return ProgramLookup.First(Copies(name, folders), _ => null);
    }

    private Version? VersionOf(FoundProgram copy) => VersionInFolderName(copy) ?? Ask(copy);

    private Version? Ask(FoundProgram copy) => Target == Architectures.Own ? ProgramVersion.Ask(copy) : null;

    private string? ObjectionToRun(FoundProgram copy, Version oldest)
    {
        const UnixFileMode Executable = UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;
        if ((File.GetUnixFileMode(copy.Path) & Executable) == 0)
        {
            return $"{copy.Path} is not executable, which 'chmod +x' mends";
        }

        return VersionOf(copy) is { } version ? ProgramLookup.Objection(copy, version, oldest) : null;
    }

    /// <summary>Where the folder does not name the version, the program has to.</summary>
    private string? Objection(FoundProgram copy, string wanted)
    {
        var actual = Ask(copy);
        if (actual is null)
        {
            // The user has chosen what is in DAYTWO_ASSETS. Nobody vouches for such a copy in the cache.
            return copy.Origin == ProgramOrigin.Assets ? null : $"{copy.Path} does not tell its version";
        }

        // A program tells only its numbers, also where it is a release candidate.
        return $"v{actual}" == wanted.Split('-', '+')[0] ? null : $"{copy.Path} is v{actual}";
    }

    private IEnumerable<FoundProgram> Copies(string name, string[] folders) =>
        from root in Roots()
        from folder in folders.Distinct()
        let file = Path.Combine(root.Folder, folder, name)
        where File.Exists(file)
        select new FoundProgram(name, Path.GetFullPath(file), root.Origin);

    private IEnumerable<string> Folders() => Roots()
        .SelectMany(root => Directory.GetDirectories(root.Folder))
        .Select(folder => Path.GetFileName(folder))
        .Distinct()
        .Order(StringComparer.Ordinal);

    private IEnumerable<(string Folder, ProgramOrigin Origin)> Roots() =>
        new[] { (Folder: assets ?? "", ProgramOrigin.Assets), (Folder: cache, ProgramOrigin.Cache) }
            .Where(root => Directory.Exists(root.Folder));
}
