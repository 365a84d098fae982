using System.Diagnostics;
using Daytwo.Agent.Machines.Commands;
using Daytwo.LocalCluster.Processes;

namespace Daytwo.Lab.Machines;

/// <summary>
/// Programs that outlive the command that starts them. They are found again by an argument that only they have, so nothing needs to
/// remember process ids.
/// </summary>
internal static class Detached
{
    /// <summary>Joins the cgroups named first, then becomes the program. Everything comes as an argument.</summary>
    private const string Launch =
        """
        log=$1; shift
        while [ "$1" != -- ]; do echo $$ > "$1/cgroup.procs" || exit 1; shift; done
        shift
        exec setsid "$@" < /dev/null >> "$log" 2>&1
        """;

    /// <param name="log">Gets what the program prints.</param>
    /// <param name="cgroups">Folders of the cgroups that it runs in, beside this process' own.</param>
    public static void Start(
        string log,
        string program,
        IEnumerable<string> arguments,
        IEnumerable<string>? cgroups = null,
        IReadOnlyDictionary<string, string>? environment = null)
    {
        var start = new ProcessStartInfo("/bin/sh", ["-c", Launch, "sh", log, .. cgroups ?? [], "--", program, .. arguments]);
        foreach (var (name, value) in environment ?? new Dictionary<string, string>())
        {
            start.Environment[name] = value;
        }

        using var _ = Process.Start(start);
    }

    /// <summary>The processes that have this argument; not the shell that starts one again.</summary>
    public static IEnumerable<int> Find(string argument) => ProcessTable.Read()
        .Where(process => process.Words.Contains(argument) && process.Words[0] != "sh")
        .Select(process => process.Id);

    /// <summary>Asks the processes with this argument to end.</summary>
    public static void Terminate(string argument)
    {
        foreach (var id in Find(argument))
        {
            Signals.Terminate(id);
        }
    }
}
