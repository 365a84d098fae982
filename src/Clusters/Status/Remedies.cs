using System.Text.RegularExpressions;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Joining;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Operator.Health;

namespace Daytwo.Status;

/// <summary>The commands that go with the faults of a machine.</summary>
/// <remarks>People paste these into a shell, and the machine chooses the names in them. So only plain names get there.</remarks>
public static partial class Remedies
{
    public const string AskMachines = "daytwo status --spec cluster.yaml";
    public const string Rescue = "daytwo certs rescue --spec cluster.yaml";

    public static string For(MachineHealth machine, HostFault fault)
    {
        if (fault.Folder is { } folder)
        {
            var look = fault.Reason == HostFaultReasons.DiskReadOnly ? "findmnt --target" : "df -h";
            return Over(machine, $"{look} {(PlainPath().IsMatch(folder) ? folder : "/")}");
        }

        if ((fault.Unit ?? fault.Program) is var unit && !PlainName().IsMatch(unit))
        {
            return Describe(machine);
        }

        var commands = ComponentCommands.Of(unit);
        return fault.Reason switch
        {
            HostFaultReasons.Stopped => Restart(machine, unit, commands.Start),
            HostFaultReasons.Unhealthy when IsCertificateExpired(fault) => Rescue,
            HostFaultReasons.Frozen or HostFaultReasons.Unhealthy => Restart(machine, unit, commands.Restart),
            // Each kind of mask has its own command.
            HostFaultReasons.Masked => string.Join(
                " && ", ((string[])["unmask", "unmask --runtime", "start"]).Select(verb => AsRoot(machine, $"systemctl {verb} {unit}"))),
            HostFaultReasons.DamagedFile => commands.IsShownToAll ? Over(machine, commands.Show) : AsRoot(machine, commands.Show),
            HostFaultReasons.NoSpace => "daytwo etcd defragment --spec cluster.yaml",
            HostFaultReasons.Corrupt => "daytwo etcd status --spec cluster.yaml",
            // Starting it once more would end the same way.
            _ => ShowLog(machine, unit),
        };
    }

    public static string ShowBalancerLog(MachineHealth balancer) =>
        AsRoot(balancer, "journalctl --lines=50 --no-pager --identifier=haproxy");

    public static string ShowLog(MachineHealth machine, string unit) =>
        PlainName().IsMatch(unit) ? AsRoot(machine, ComponentCommands.Of(unit).EndOfLog) : Describe(machine);

    public static string RestartAgent(MachineHealth machine) => AsRoot(machine, "systemctl restart daytwo-agent");

    public static string FinishPackages(MachineHealth machine) => AsRoot(machine, "dpkg --configure -a");

    public static string ShowUpdates(MachineHealth machine) => AsRoot(machine, "apt-get --simulate dist-upgrade");

    public static string ShowClock(MachineHealth machine) => Over(machine, "timedatectl");

    public static string Reach(MachineHealth machine) => Over(machine, "uptime");

    public static string IfOff(MachineHealth machine) => machine is { Role: HostRole.Worker, Hearing: not Hearing.NoApi }
        ? $"If it is off, start it, or let its pods move with '{Fence(machine.Name)}'"
        : "If it is off, start it";

    public static string Fence(string node) => $"daytwo fence {node} --is-off";

    /// <param name="field">Of the spec, such as paused.</param>
    public static string SwitchOff(string kind, string name, string field) =>
        $"kubectl patch {kind.ToLowerInvariant()} {name} --type=merge -p '{{\"spec\":{{\"{field}\":false}}}}'";

    /// <param name="fields">Those of its spec, as YAML on one line.</param>
    public static string CreateRotation(string name, string fields) =>
        $"printf 'apiVersion: {Kinds.ApiVersion}\\nkind: CertRotation\\nmetadata: {{generateName: {name}-}}\\nspec: {{{fields}}}\\n'"
        + " | kubectl create -f -";

    /// <summary>What to do about a machine that will not come back.</summary>
    public static string IfLost(MachineHealth machine)
    {
        var advice = new MachineAdvice(machine.IsAdopted);
        return machine.Role switch
        {
            HostRole.Worker when machine.IsOfPool => $"If it is lost, run 'kubectl delete nodeclaim {machine.Name}'",
            HostRole.Worker => $"If it is lost, {advice.Remove(machine.Name)}",
            HostRole.Controller => $"If it is lost, run '{advice.Replace(machine.Name)}' with a new machine",
            _ => $"If it is lost, run '{advice.ReplaceBalancer(machine.Name)}' with a new machine",
        };
    }

    /// <summary>An agent that has not been upgraded yet has no field for it, only these words.</summary>
    private static bool IsCertificateExpired(HostFault fault)
    {
        const string OfOlderAgents = ", so it has expired";
        return fault.CertificateExpired ?? fault.Detail?.Contains(OfOlderAgents, StringComparison.Ordinal) == true;
    }

    private static string Describe(MachineHealth machine) => $"kubectl describe host {machine.Name}";

    private static string Restart(MachineHealth machine, string unit, string byHand) => machine.Hearing == Hearing.Heard
        ? $"daytwo restart {machine.Name} {ShortName(unit)}"
        : AsRoot(machine, byHand);

    private static string Over(MachineHealth machine, string command) => $"{machine.Asked?.Login ?? $"ssh {machine.Name}"} {command}";

    /// <summary>Machines on which root logs in often have no sudo.</summary>
    private static string AsRoot(MachineHealth machine, string command) => machine.Asked?.User switch
    {
        "root" => Over(machine, command),
        null => Over(machine, $"'$(command -v sudo) {command}'"),
        _ => Over(machine, $"sudo {command}"),
    };

    /// <summary><c>daytwo restart</c> adds the ending to a name without a dot.</summary>
    private static string ShortName(string unit) =>
        Path.GetExtension(unit) is ".service" or ".pod" && unit.Count(letter => letter == '.') == 1 ? unit[..unit.IndexOf('.')] : unit;

    [GeneratedRegex(@"^[A-Za-z0-9][A-Za-z0-9_.@-]*\z")]
    private static partial Regex PlainName();

    [GeneratedRegex(@"^/[A-Za-z0-9_./-]*\z")]
    private static partial Regex PlainPath();
}
