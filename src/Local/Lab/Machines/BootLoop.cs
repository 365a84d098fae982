namespace Daytwo.Lab.Machines;

/// <summary>The shell that starts systemd-nspawn, and starts it again when its machine reboots.</summary>
/// <remarks>
/// With cgroup v2, a cgroup either has processes or hands controllers down. systemd-nspawn moves itself down and then hands them down,
/// so this shell must stay outside. A cgroup that has handed them down takes no process again, so each boot gets a new one.
/// </remarks>
internal static class BootLoop
{
    /// <summary>Takes the folders of the cgroups, two dashes, and the command. systemd-nspawn exits with 133 for a reboot.</summary>
    private const string Script =
        $$"""
        boot() (
          while [ "$1" != -- ]; do
            group=$1 parent=${1%/*}; shift
            [ ! -d "$group" ] || find "$group" -depth -type d -delete
            mkdir -p "$group" || exit
            if [ "$parent" = {{Cgroups.Root}} ]; then
              # The host's systemd hands down only the controllers that its own units use.
              for controller in $(cat "$parent/cgroup.controllers"); do echo "+$controller" > "$parent/cgroup.subtree_control"; done
            elif [ -e "$parent/cpuset.mems" ]; then
              # With cgroup v1, nothing runs in a cpuset before it says where.
              for setting in cpuset.cpus cpuset.mems; do cat "$parent/$setting" > "$group/$setting"; done
            fi
            echo 0 > "$group/cgroup.procs" || exit
          done
          shift
          exec "$@"
        )
        while boot "$@"; [ $? = 133 ]; do :; done
        """;

    /// <param name="cgroup">The name of the machine's cgroups.</param>
    /// <param name="options">Of systemd-nspawn.</param>
    public static void Start(string log, string cgroup, IEnumerable<string> options) => Detached.Start(
        log,
        "sh",
        ["-c", Script, "sh", .. Cgroups.FoldersOf(cgroup), "--", "systemd-nspawn", .. options],
        environment: new Dictionary<string, string> { ["SYSTEMD_NSPAWN_API_VFS_WRITABLE"] = "network" });
}
