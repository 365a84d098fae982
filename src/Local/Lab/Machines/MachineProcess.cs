using System.Diagnostics;
using System.Globalization;
using Daytwo.Agent.Machines.Commands;
using Daytwo.LocalCluster.Processes;

namespace Daytwo.Lab.Machines;

/// <summary>The process of systemd-nspawn that runs a machine.</summary>
internal static class MachineProcess
{
    /// <summary>
    /// Ends a machine at once, as a power cut does: nothing in it outlives its init. The death of systemd-nspawn alone would not end it.
    /// </summary>
    public static void CutPower(int machine)
    {
        var init = Init(machine) ?? machine;
        // The others die a moment after their init. They must not use it to record that init stopped answering.
        if (NamespaceOf(init) is { } own && own != NamespaceOf(Environment.ProcessId))
        {
            foreach (var (id, _) in ProcessTable.Read().Where(other => NamespaceOf(other.Id) == own))
            {
                Signals.Pause(id);
            }
        }

        using var process = Opened(init);
        process?.Kill();
    }

    /// <summary>For systemd, an interrupt is Ctrl-Alt-Del, which EC2 sends too.</summary>
    public static void AskToReboot(int machine)
    {
        if (Init(machine) is { } init && NamespaceOf(init) != NamespaceOf(Environment.ProcessId))
        {
            Signals.Interrupt(init);
        }
    }

    /// <summary>Whether the machine has a TCP port open. Until its init has left this process' network, it has none.</summary>
    public static bool Listens(int machine, int port)
    {
        if (Init(machine) is not { } init || NamespaceOf(init, "net") == NamespaceOf(Environment.ProcessId, "net"))
        {
            return false;
        }

        var listening = string.Create(CultureInfo.InvariantCulture, $":{port:X4} 00000000:0000 0A ");
        return ProcessTable.Text($"/proc/{init}/net/tcp").Contains(listening, StringComparison.Ordinal);
    }

    /// <summary>Null when the process is gone.</summary>
    private static string? NamespaceOf(int id, string kind = "pid") => new FileInfo($"/proc/{id}/ns/{kind}").LinkTarget;

    /// <summary>The machine's own init; null while there is none.</summary>
    private static int? Init(int machine) => int.TryParse(
        ProcessTable.Text($"/proc/{machine}/task/{machine}/children").Split(' ')[0], NumberStyles.None, CultureInfo.InvariantCulture, out var id)
        ? id : null;

    private static Process? Opened(int id)
    {
        try
        {
            return Process.GetProcessById(id);
        }
        catch (ArgumentException)
        {
            return null;
        }
    }
}
