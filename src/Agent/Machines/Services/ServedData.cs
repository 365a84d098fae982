using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;

namespace Daytwo.Agent.Machines.Services;

/// <summary>Finds why etcd would not get the data back that it serves now. With another folder it would start an empty cluster.</summary>
/// <remarks>It asks which files the process has open, because a configuration file may have changed since it was read.</remarks>
internal static class ServedData
{
    private const string Database = "/snap/db", Log = ".wal";

    /// <param name="open">The files that etcd's process has open.</param>
    /// <param name="flags">Those of its next start.</param>
    /// <returns>Cause and remedy; null when it would find its data.</returns>
    public static string? Objection(int process, IReadOnlyList<string> open, IReadOnlyDictionary<string, string> flags, MachineFiles files)
    {
        var owner = ProcessOwner.Of(ProcessTable.Text(files.Locate($"/proc/{process}/status")));
        if (open.Where(IsData).FirstOrDefault(file => IsTakenFrom(owner, files.Locate(file))) is { } denied)
        {
            return $"etcd would not start: its user may no longer open {denied}. Give that user all of etcd's data with 'chown -R'";
        }

        if (flags.GetValueOrDefault("data-dir") is not (['/', ..] and var data))
        {
            return null;
        }

        var log = flags.GetValueOrDefault("wal-dir") is { Length: > 0 } own ? own : Path.Join(data, "member/wal");
        return Compare(Database, Path.Join(data, "member/snap")) ?? Compare(Log, log);

        string? Compare(string ending, string next)
        {
            var present = Path.GetDirectoryName(open.FirstOrDefault(file => file.EndsWith(ending, StringComparison.Ordinal)));
            if (present is null || !next.StartsWith('/') || present == next.TrimEnd('/') || present == MountTable.RealPath(files, next))
            {
                return null;
            }

            return $"etcd has its data in {present}, and would start with {next} instead: set its data-dir and wal-dir back, "
                + "or stop it, move the data and start it yourself";
        }
    }

    private static bool IsData(string file) =>
        file.EndsWith(Database, StringComparison.Ordinal) || file.EndsWith(Log, StringComparison.Ordinal);

    /// <summary>The folders of a unit with <c>DynamicUser=</c> get their owner from systemd at each start.</summary>
    private static bool IsTakenFrom(ProcessOwner? owner, string file) =>
        owner?.OrdinaryUser is { } user && !file.StartsWith("/var/lib/private/", StringComparison.Ordinal)
        && FileStatus.Of(file) is { } status && status.Owner != user
        && (status.Mode & (UnixFileMode.GroupWrite | UnixFileMode.OtherWrite)) == 0;
}
