namespace Daytwo.AgentApi.Facts;

/// <summary>What a person types on a machine, as root, for one component of the cluster. No shell changes their words.</summary>
/// <param name="Start">Starts it after it was stopped.</param>
/// <param name="Show">Prints the files that say how it is started.</param>
/// <param name="Disable">Stops it, also across reboots.</param>
public sealed record ComponentCommands(string Log, string Start, string Restart, string Show, string Disable)
{
    /// <summary>The same as <see cref="Log"/>, for a session without a terminal.</summary>
    public string EndOfLog { get; private init; } = Log;

    /// <summary>Whether everyone may run <see cref="Show"/>.</summary>
    public bool IsShownToAll { get; private init; }

    /// <param name="name">As tasks and <c>host.json</c> name the component.</param>
    public static ComponentCommands Of(string name) => ComponentNames.IsPod(name) ? OfPod(name) : OfUnit(name);

    private static ComponentCommands OfUnit(string name) => new(
        $"journalctl --unit={name}",
        $"systemctl restart {name}",
        $"systemctl restart {name}",
        $"systemctl cat --no-pager {name}",
        $"systemctl disable --now {name}")
    {
        EndOfLog = $"journalctl --lines=50 --no-pager --unit={name}",
        IsShownToAll = true,
    };

    /// <summary>Many machines have no crictl. kubelet starts a container again whose process has ended.</summary>
    private static ComponentCommands OfPod(string name)
    {
        var program = Path.GetFileNameWithoutExtension(name);
        var manifest = $"/etc/kubernetes/manifests/{program}.yaml";
        return new ComponentCommands(
            $"find /var/log/pods -regex .+/{program}/.+log -exec tail -n 50 {{}} +",
            $"systemctl start {ComponentNames.BootUnit(name)}",
            $"pkill --oldest --full ^{program}",
            $"cat {manifest}",
            $"mv {manifest} /etc/kubernetes/");
    }
}
