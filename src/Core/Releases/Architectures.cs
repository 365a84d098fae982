using System.Runtime.InteropServices;

namespace Daytwo.Releases;

/// <summary>The processors that Daytwo runs on. Kubernetes, .NET and Linux each have their own names for them.</summary>
public static class Architectures
{
    public static IReadOnlyList<Architecture> All { get; } = [Architecture.X64, Architecture.Arm64];

    /// <summary>That of this process.</summary>
    public static Architecture Own => RuntimeInformation.ProcessArchitecture;

    /// <returns>Null for one that Daytwo does not run on.</returns>
    public static Architecture? Parse(string? name) => name switch
    {
        "amd64" or "x64" or "x86_64" => Architecture.X64,
        "arm64" or "aarch64" => Architecture.Arm64,
        _ => null,
    };

    /// <summary>The name in Kubernetes and in images: <c>amd64</c> or <c>arm64</c>.</summary>
    public static string Name(this Architecture architecture) => architecture == Architecture.Arm64 ? "arm64" : "amd64";

    /// <summary>The name in .NET and in Daytwo's packages: <c>linux-x64</c> or <c>linux-arm64</c>.</summary>
    public static string Runtime(this Architecture architecture) => architecture == Architecture.Arm64 ? "linux-arm64" : "linux-x64";
}
