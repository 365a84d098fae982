using System.Runtime.InteropServices;

namespace Daytwo.Releases;

/// <summary>
/// Daytwo's program for each architecture. The build for another architecture than this machine's is in a folder next to the program, such
/// as <c>daytwo-linux-arm64</c>, in images too.
/// </summary>
/// <param name="program">The published program for this machine.</param>
public sealed class DaytwoBuilds(string program)
{
    /// <summary>The architectures that there is a build for, with its file.</summary>
    public IReadOnlyDictionary<Architecture, string> Present { get; } = Architectures.All
        .Select(architecture => KeyValuePair.Create(architecture, PathOf(program, architecture)))
        .Where(build => build.Key == Architectures.Own || File.Exists(build.Value))
        .ToDictionary();

    /// <summary>Where a build is, relative to the folder of the program for another architecture.</summary>
    public static string RelativePath(Architecture architecture) => $"daytwo-{architecture.Runtime()}/daytwo";

    /// <summary>The root of the shared libraries that an image for the architecture gets.</summary>
    public string Libraries(Architecture architecture) =>
        architecture == Architectures.Own ? "/" : Path.Combine(Folder(architecture), "libraries");

    /// <summary>Says that a build is missing, and how to get it.</summary>
    public string Missing(Architecture architecture) =>
        $"Daytwo's binary for {architecture.Name()} is missing: unpack daytwo-VERSION-{architecture.Runtime()}.tar.gz into {Folder(architecture)}, "
        + $"or run 'eng/published.sh {architecture.Runtime()}' in a checkout";

    private static string PathOf(string program, Architecture architecture) =>
        architecture == Architectures.Own ? program : Path.Combine(Path.GetDirectoryName(program) ?? "", RelativePath(architecture));

    private string Folder(Architecture architecture) => Path.GetDirectoryName(PathOf(program, architecture))!;
}
