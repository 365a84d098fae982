using Daytwo.Soak.Sequences;

namespace Daytwo.Soak.Driving;

/// <summary>How an accident is caused on a machine, and repaired. Both can be repeated.</summary>
internal sealed record AccidentScripts(string Machine, string Cause, string Repair)
{
    private const string Store = "lab-store";

    public static AccidentScripts Of(Step step) => step.Kind switch
    {
        Kind.Stopped => Stopped(step.Machine, step.Detail),
        Kind.Frozen => Frozen(step.Machine, step.Detail),
        Kind.CrashLoop => Changed(step.Machine, step.Detail, "ExecStartPre=/bin/false"),
        Kind.Partition => Partition(step.Machine),
        Kind.FullDisk => FullDisk(step.Machine),
        Kind.StoreAway => Stopped(Machines.Balancer, Store),
        Kind.StoreRefusing => RefusingStore(),
        _ => throw new ArgumentException($"{step.Kind} does not happen on a machine", nameof(step)),
    };

    private static AccidentScripts Stopped(string machine, string unit) =>
        new(machine, $"systemctl stop --no-block {unit}", $"systemctl start --no-block {unit}");

    /// <remarks>The unit of containerd also has the shims of all pods; HAProxy works in a child of its main process.</remarks>
    private static AccidentScripts Frozen(string machine, string unit) => new(
        machine,
        $"systemctl kill --signal=STOP --kill-whom={(unit == "containerd" ? "main" : "all")} {unit}",
        // Something may have restarted it meanwhile.
        $"systemctl kill --signal=CONT {unit} || true; systemctl start --no-block {unit}");

    /// <summary>Restarts a service with one more setting.</summary>
    private static AccidentScripts Changed(string machine, string unit, string setting)
    {
        var folder = $"/run/systemd/system/{unit}.service.d";
        var restart = $"systemctl daemon-reload; systemctl reset-failed {unit}; systemctl restart --no-block {unit}";
        return new AccidentScripts(
            machine, $"mkdir -p {folder}; printf '[Service]\\n{setting}\\n' > {folder}/soak.conf; {restart}", $"rm -f {folder}/soak.conf; {restart}");
    }

    private static AccidentScripts RefusingStore()
    {
        var changed = Changed(Machines.Balancer, Store, "EnvironmentFile=/run/soak-login");
        return changed with { Cause = $"echo ROOT_SECRET_KEY=another > /run/soak-login; {changed.Cause}" };
    }

    /// <summary>A control plane machine loses the other two, and the balancer still reaches it. A worker loses all machines.</summary>
    private static AccidentScripts Partition(string machine)
    {
        var peers = Machines.ControlPlane.Contains(machine) ? Machines.ControlPlane : Machines.All;
        var addresses = string.Join(", ", peers.Except([machine]).Select(Machines.Address));
        return new AccidentScripts(
            machine,
            $$"""
            nft -f - <<END
            table ip soak {
              chain incoming { type filter hook prerouting priority -400; ip saddr { {{addresses}} } drop; }
              chain outgoing { type filter hook postrouting priority -400; ip daddr { {{addresses}} } drop; }
            }
            END
            """,
            "nft add table ip soak; nft delete table ip soak");
    }

    private static AccidentScripts FullDisk(string machine)
    {
        var folder = Machines.Disk(machine);
        return new AccidentScripts(
            machine,
            $"""
            [ "$(stat -f -c %T {folder})" = tmpfs ] || (echo "{folder} is on the disk of the host" >&2; exit 1)
            cat /dev/zero >> {folder}/soak-filler || true
            """,
            $"rm -f {folder}/soak-filler");
    }
}
