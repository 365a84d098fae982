using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Programs;

namespace Daytwo.Agent.Procedures.Facts;

/// <summary>Whether SELinux lets systemd start the programs that Daytwo stores.</summary>
internal static class ProgramLabels
{
    /// <returns>The SELinux type that systemd may not start, such as <c>var_lib_t</c>; null when nothing is in the way.</returns>
    public static string? Forbidden(MachineFiles files)
    {
        // A container sees its host's switch, but has no policy of its own.
        if (!files.Exists("/etc/selinux/config") || files.Read("/sys/fs/selinux/enforce")?.Trim() != "1")
        {
            return null;
        }

        // A new file gets the label of its folder, so the folder counts as well.
        var folder = files.Locate(ProgramStore.Folder);
        string[] paths = Directory.Exists(folder) ? [folder, .. Directory.GetFiles(folder)] : [files.Locate("/var/lib/")];
        return paths.Select(path => TypeOf(AccessAttributes.LabelOf(path))).FirstOrDefault(type => !MayStart(type));
    }

    /// <param name="label">Such as <c>system_u:object_r:bin_t:s0</c>.</param>
    private static string TypeOf(string? label) => label?.Split(':').ElementAtOrDefault(2) ?? "unlabeled_t";

    private static bool MayStart(string type) => type is "bin_t" or "usr_t" || type.EndsWith("_exec_t", StringComparison.Ordinal);
}
