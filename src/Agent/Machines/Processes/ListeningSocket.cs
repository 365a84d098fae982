using System.Globalization;
using Daytwo.Agent.Machines.Files;

namespace Daytwo.Agent.Machines.Processes;

/// <summary>A TCP socket of this machine that takes connections.</summary>
/// <param name="Inode">Tells it from an earlier or later one on the same port.</param>
internal sealed record ListeningSocket(int Port, string? Inode, bool IsLoopback)
{
    private static readonly string[] Tables = ["/proc/net/tcp", "/proc/net/tcp6"];

    /// <summary>
    /// The kernel's tables: local address and port in hexadecimal, then the remote one, then the state, 0A while listening.
    /// </summary>
    public static IEnumerable<ListeningSocket> All(MachineFiles files) =>
        from table in Tables
        from line in (files.Read(table) ?? "").Split('\n').Skip(1)
        let fields = line.Split(' ', StringSplitOptions.RemoveEmptyEntries)
        where fields.Length > 3 && fields[3] == "0A"
        let port = int.Parse(fields[1].Split(':')[1], NumberStyles.HexNumber, CultureInfo.InvariantCulture)
        select new ListeningSocket(port, fields.ElementAtOrDefault(9), IsLoopbackAddress(fields[1].Split(':')[0]));

    /// <summary>Each four bytes of an address are in reverse order.</summary>
    private static bool IsLoopbackAddress(string address) => address is [_, _, _, _, _, _, '7', 'F'] or "00000000000000000000000001000000";
}
