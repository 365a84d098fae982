using Daytwo.Agent.Machines.Pods;
using Daytwo.Agent.Machines.Processes;

namespace Daytwo.Agent.Machines.Components;

/// <summary>Finds why a static pod would not come back as its manifest says.</summary>
internal static class ManifestFaults
{
    /// <summary>What a program writes there is lost with its container.</summary>
    private static readonly string[] DataFlags = ["data-dir", "wal-dir"];

    /// <returns>Cause and remedy of each.</returns>
    public static IEnumerable<string> Of(PodManifest manifest, ManifestFolder folder)
    {
        if (OfCopies(manifest, folder) is { } copies)
        {
            yield return copies;
        }

        foreach (var (flag, path) in ProgramFlags.Each(manifest.Words[1..]).Where(flag => IsNeeded(flag.Name, flag.Value)))
        {
            if (manifest.HostPathOf(path) is null)
            {
                yield return $"{manifest.Path} has --{flag}={path}, which is inside the container and not on the machine: "
                    + "give the pod a hostPath volume for it, or set the flag back";
            }
        }
    }

    /// <returns>Null when the folder has one manifest for the pod.</returns>
    public static string? OfCopies(PodManifest manifest, ManifestFolder folder) => folder.Copies(manifest).FirstOrDefault() is { } copy
        ? $"{copy} is a second manifest for {manifest.Program}, and kubelet runs either of them: move the copy out of {folder.Path}"
        : null;

    private static bool IsNeeded(string flag, string value) => value.StartsWith('/') && !flag.Contains("log", StringComparison.Ordinal)
        && (DataFlags.Contains(flag) || flag.EndsWith("file", StringComparison.Ordinal) || flag.EndsWith("config", StringComparison.Ordinal));
}
