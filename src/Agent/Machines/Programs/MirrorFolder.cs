using System.Runtime.InteropServices;
using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi.Facts;
using Daytwo.Releases;

namespace Daytwo.Agent.Machines.Programs;

/// <summary>A mirror that is a folder of this machine. Nobody else can look into it.</summary>
internal static class MirrorFolder
{
    private static readonly Uri Kubernetes = new("https://dl.k8s.io/release/");

    /// <summary>The Kubernetes releases that have all files which the machine would fetch, newest first.</summary>
    /// <param name="programs">What the machine runs.</param>
    /// <returns>Null when the mirror is no folder or cannot be read, and on machines that run no part of Kubernetes.</returns>
    public static IReadOnlyList<string>? Releases(HostProfile profile, IEnumerable<string> programs, MachineFiles files)
    {
        var needed = programs.Where(program => program.StartsWith("kube", StringComparison.Ordinal)).ToArray();
        if (profile.Mirror is not ['/', ..] mirror || needed.Length == 0)
        {
            return null;
        }

        try
        {
            return
            [
                .. from folder in Directory.EnumerateDirectories(files.Locate(Kubernetes.In(mirror)), "v*")
                   let name = Path.GetFileName(folder)
                   let version = Version.TryParse(name[1..], out var parsed) ? parsed : null
                   where version is { Build: >= 0 } && needed.All(program => Has(program, name))
                   orderby version descending
                   select $"v{version}",
            ];
        }
        catch (DirectoryNotFoundException)
        {
            return [];
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }

        // A download that failed leaves an empty file.
        bool HasContent(string path)
        {
            var file = new FileInfo(files.Locate(path));
            return file.Exists && (file.ResolveLinkTarget(returnFinalTarget: true) ?? file) is FileInfo { Exists: true, Length: > 0 };
        }

        bool Has(string program, string version)
        {
            var hasDigest = profile.Digests?.GetValueOrDefault(program)?.ContainsKey(version) == true;
            return OfficialRelease.Of(program, version, RuntimeInformation.OSArchitecture) is { } release
                && HasContent(release.Address.In(mirror))
                && (hasDigest || HasContent(release.Checksums.In(mirror)));
        }
    }
}
