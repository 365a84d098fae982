using System.Globalization;
using Daytwo.Soak.Sequences;
using Daytwo.Soak.Verdicts;

namespace Daytwo.Soak.Checker;

/// <summary>What the kernel and systemd of a machine show of its services, its disk and its network.</summary>
internal static class MachineProbe
{
    private const long FullBelowBytes = 1 << 20;

    /// <summary>Prints a line for each part.</summary>
    public static string Script(string machine) =>
        $"""
        for unit in {string.Join(' ', Machines.Services(machine))}; do
          eval "$(systemctl show -p ActiveState -p MainPID $unit)"
          read -r _ _ process _ 2> /dev/null < /proc/$MainPID/stat || process=none
          echo service $unit $ActiveState $process
        done
        echo disk $(stat -f -c '%a %S' {Machines.Disk(machine) ?? "/"})
        timeout 3 bash -c '< /dev/tcp/{Machines.Address(Machines.Balancer)}/6443' 2> /dev/null && echo network yes || echo network no
        """;

    public static IEnumerable<Fault> Faults(string machine, string printed) =>
        printed.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => FaultOf(machine, line)).OfType<Fault>();

    private static Fault? FaultOf(string machine, string line) => line.Split(' ') switch
    {
        ["service", var unit, "active", "T"] => new Fault(machine, unit, "it is frozen"),
        ["service", _, "active", _] => null,
        ["service", var unit, _, _] => new Fault(machine, unit, "it does not run"),
        ["disk", var blocks, var size] =>
            Number(blocks) * Number(size) < FullBelowBytes ? new Fault(machine, "the disk", "it is full") : null,
        ["network", "yes"] => null,
        ["network", "no"] => new Fault(machine, "the network", "the balancer cannot be reached"),
        _ => throw new SoakException($"{machine} printed '{line}'"),
    };

    private static long Number(string text) => long.Parse(text, CultureInfo.InvariantCulture);
}
