using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Procedures.Members;

/// <summary>How etcd is set up on this machine. Its unit says so also when it does not run.</summary>
/// <param name="Folder">Where it keeps its data.</param>
internal sealed record MemberSetup(string Unit, ServiceStart Start, IReadOnlyDictionary<string, string> Flags, string Folder)
{
    /// <summary>Where systemd looks for a program that a unit names without its folder.</summary>
    private static readonly string[] SearchPath = ["/usr/local/sbin/", "/usr/local/bin/", "/usr/sbin/", "/usr/bin/"];

    /// <summary>The owner of its files; empty for root.</summary>
    public string User => Start.User;

    public string Name { get; init; } = Flags.GetValueOrDefault("name") ?? "default";

    public string Peers { get; init; } = Flags.GetValueOrDefault("initial-advertise-peer-urls") ?? "http://localhost:2380";

    /// <summary>The folder of its write-ahead log; null when the log is with the data.</summary>
    public string? LogFolder { get; init; }

    /// <summary>The unit that runs etcd on this machine, or would.</summary>
    public static Task<string> UnitOn(Machine machine, CancellationToken ct) => UnitOf("etcd", machine, ct);

    /// <summary>The unit that runs a program on this machine, or would.</summary>
    public static async Task<string> UnitOf(string program, Machine machine, CancellationToken ct)
    {
        if (ProfileFile.Read(machine.Files) is { } profile)
        {
            return profile.UnitOf(program);
        }

        return (await machine.ReadProcesses(ct)).UnitOf(program) ?? program + ".service";
    }

    /// <exception cref="HostException">The unit does not say enough.</exception>
    public static async Task<MemberSetup> Read(Machine machine, CancellationToken ct)
    {
        var unit = await UnitOn(machine, ct);
        var start = await machine.Components[unit].ReadStart(ct);
        if (start.Words.Count == 0)
        {
            throw new HostException(start.Obstacles is [var first, ..] ? first : $"there is no {unit}: this machine has no etcd member");
        }

        var program = start.Words[0];
        if (!program.Contains('/') && SearchPath.Select(bin => bin + program).FirstOrDefault(machine.Files.Exists) is { } file)
        {
            start = start with { Words = [file, .. start.Words.Skip(1)] };
        }

        var flags = EtcdSettings.Flags(start, machine.Files);
        // Without the flag, etcd has its data in the folder where it happens to be started.
        if (flags.GetValueOrDefault("data-dir") is not { } folder || !folder.StartsWith('/'))
        {
            throw new HostException($"{unit} does not start etcd with the whole path of its data; set --data-dir to one, so that a restore finds it");
        }

        folder = folder.TrimEnd('/');
        return new MemberSetup(unit, start, flags, folder) { LogFolder = ReadLogFolder(unit, flags.GetValueOrDefault("wal-dir"), folder) };
    }

    private static string? ReadLogFolder(string unit, string? flag, string data)
    {
        // systemd does not show an empty argument, and a flag without a value reads as "true".
        if (flag is null or "" or "true" || flag.TrimEnd('/') == data + "/member/wal")
        {
            return null;
        }

        var log = flag.TrimEnd('/');
        if (!log.StartsWith('/') || log == data || (log + "/").StartsWith(data + "/member/", StringComparison.Ordinal))
        {
            throw new HostException(
                $"{unit} starts etcd with --wal-dir={flag}; "
                + $"a restore needs the whole path of a folder that is neither {data} nor in {data}/member");
        }

        return log;
    }
}
