namespace Daytwo.Lab.Tests;

/// <summary>A way in which a part of one control plane machine fails. The scripts run on that machine.</summary>
/// <param name="Cause">Null when the machine loses its power.</param>
/// <param name="Repair">Runs in any case.</param>
internal sealed record Outage(string? Cause, string Repair)
{
    public static Outage MachineOff { get; } = new(null, "true");

    /// <summary>Runs first, and the cluster is healthy again afterwards.</summary>
    public string? Preparation { get; init; }

    /// <summary>Whether it hits the machine whose member leads etcd.</summary>
    public bool HitsLeader { get; init; }

    /// <summary>Whether the clients' connections belong to a former process of HAProxy by then.</summary>
    public bool FollowsReload { get; init; }

    /// <summary>A log line that shows that the outage has taken effect; null where it does at once.</summary>
    public string? Symptom { get; init; }

    public static Outage Stopped(string unit) => new($"systemctl stop --no-block {unit}", $"systemctl start {unit}");

    public static Outage Frozen(string unit) => new($"systemctl kill --signal=STOP {unit}", $"systemctl kill --signal=CONT {unit}");

    /// <summary>It is killed now, and soon after each start.</summary>
    public static Outage Crashing(string unit) => new(
        $"systemd-run --quiet --unit=crashes sh -c 'while true; do systemctl kill --signal=KILL {unit} || true; sleep 4; done'",
        $"systemctl stop crashes; systemctl start --no-block {unit}");

    /// <summary>Packets get lost in both directions.</summary>
    /// <param name="arriving">A condition of nftables, like <paramref name="leaving"/>.</param>
    public static Outage CutOff(string arriving, string leaving) => new(
        $$"""
        nft -f - <<END
        table ip outage {
          chain incoming { type filter hook input priority 0; {{arriving}} drop; }
          chain outgoing { type filter hook output priority 0; {{leaving}} drop; }
        }
        END
        """,
        "nft add table ip outage; nft delete table ip outage");

    /// <summary>The lab has only the host's disk, so the folder moves to a small one in memory first.</summary>
    public static Outage FullDisk(string unit, string folder) => new(
        $"[ $(stat -f -c %T {folder}) = tmpfs ] && ! cat /dev/zero > {folder}/filler",
        Move(unit, folder, $"umount {folder} && find {folder} -mindepth 1 -delete"))
    {
        Preparation = Move(unit, folder, $"mount -t tmpfs -o size=300m,mode=0700 outage {folder}"),
        Symptom = "no space left on device",
    };

    private static string Move(string unit, string folder, string change) =>
        $"set -e; systemctl stop kube-apiserver {unit}; rm -f {folder}/filler; cp -a {folder} /root/moved; {change}; "
        + $"cp -a /root/moved/. {folder}; rm -r /root/moved; systemctl start {unit} kube-apiserver";
}
