using Daytwo.Hosts.Description;
using Daytwo.Hosts.Facts;

namespace Daytwo.Hosts.Restoring;

/// <summary>How etcd is set up on this machine. Its unit says so also when it does not run.</summary>
/// <param name="Program">The file of etcd itself.</param>
/// <param name="User">Whom its files belong to; empty for root.</param>
internal sealed record MemberSetup(string Unit, string Program, string User, string Name, string Peers, string Folder)
{
    /// <summary>The unit that runs etcd on this machine, or would.</summary>
    public static async Task<string> UnitOn(Machine machine, CancellationToken ct) => HostProfile.Read(machine.Files)?.UnitOf("etcd")
        ?? (await ClusterProcesses.Read(machine.Files, machine.Services, ct)).UnitOf("etcd")
        ?? "etcd.service";

    /// <exception cref="HostException">The unit does not say enough.</exception>
    public static async Task<MemberSetup> Read(Machine machine, CancellationToken ct)
    {
        var unit = await UnitOn(machine, ct);
        var start = await machine.Services.ReadStart(unit, ct);
        if (start.Words.Count == 0)
        {
            throw new HostException($"there is no {unit}: this machine has no etcd member");
        }

        var flags = EtcdSettings.Flags(start, machine.Files);
        if (flags.ContainsKey("wal-dir"))
        {
            throw new HostException($"{unit} has its write-ahead log in another folder (--wal-dir), which Daytwo does not restore: use etcdutl on each control plane machine");
        }

        // Without the flag, etcd has its data in the folder where it happens to be started.
        if (flags.GetValueOrDefault("data-dir") is not { } folder || !folder.StartsWith('/'))
        {
            throw new HostException($"{unit} does not start etcd with the whole path of its data; set --data-dir to one, so that a restore finds it");
        }

        return new MemberSetup(
            unit,
            start.Words[0],
            start.User,
            flags.GetValueOrDefault("name") ?? "default",
            flags.GetValueOrDefault("initial-advertise-peer-urls") ?? "http://localhost:2380",
            folder.TrimEnd('/'));
    }
}
