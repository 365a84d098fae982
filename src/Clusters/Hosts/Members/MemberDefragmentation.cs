using Daytwo.Hosts.Description;
using Daytwo.Hosts.Files;
using Daytwo.Hosts.Restoring;
using Daytwo.Hosts.Services;

namespace Daytwo.Hosts.Members;

/// <summary>Gives back to the disk what this machine's member of etcd does not use of its database, while the cluster works.</summary>
/// <remarks>
/// A member that defragments keeps its connections and answers nobody, so its clients wait instead of asking another one. Where there are
/// others, the member restarts instead, and etcd defragments before it takes connections. Guarantee: interrupted anywhere, the member
/// starts; at worst it defragments once more.
/// </remarks>
internal sealed class MemberDefragmentation(Machine machine)
{
    /// <summary>From this release on, the setting is no experiment any more. etcd refuses to start with both names.</summary>
    private static readonly Version Renamed = new(3, 6);

    private readonly ServiceHealth _health = new(machine);

    /// <param name="id">The member that this was decided for, in hexadecimal.</param>
    /// <exception cref="HostException">The cluster cannot do without the member now; or it did not start so, and runs as before.</exception>
    public async Task<DefragmentResult> Run(string id, Action<string> progress, CancellationToken ct)
    {
        var before = await Member(member => member.Describe(ct));
        if (before.Id != id)
        {
            throw new HostException($"the etcd member {id} should defragment its database, and this machine has {before.Id}");
        }

        var unit = await MemberSetup.UnitOn(machine, ct);
        var flags = await Flags(unit, ct);
        var free = MemberSpace.FreeBytes(machine.Files, flags);
        if (MemberSpace.ObjectionToDefragment(before.InUseBytes, free) is { } objection)
        {
            throw new HostException(objection);
        }

        await _health.CheckStop(unit, ct);
        // Of two members, none can be missed. With a configuration file, etcd ignores its environment.
        if ((await Member(member => member.Peers(ct))).Length > 2 && !flags.ContainsKey("config-file"))
        {
            progress($"restart {unit}, which defragments its database first");
            await Restart(unit, Setting(before.Version), ct);
        }
        else
        {
            progress("defragment etcd's database; requests wait until it is done");
            await Member(member => member.Defragment(ct));
        }

        return new DefragmentResult(before.DatabaseBytes, (await Member(member => member.Describe(ct))).DatabaseBytes);
    }

    /// <summary>Defragments at once if the database is at its quota or near it; else does nothing.</summary>
    /// <exception cref="HostException">The disk has no room for that, or the database is too large even so.</exception>
    public async Task MakeRoom(Action<string> progress, CancellationToken ct)
    {
        var flags = await Flags(await MemberSetup.UnitOn(machine, ct), ct);
        await Member(member => member.MakeRoom(MemberSpace.Quota(flags), MemberSpace.FreeBytes(machine.Files, flags), progress, ct));
    }

    private async Task<Dictionary<string, string>> Flags(string unit, CancellationToken ct) =>
        EtcdSettings.Flags(await machine.Services.ReadStart(unit, ct), machine.Files);

    private static string Setting(string version) =>
        $"ETCD_{(Version.TryParse(version, out var release) && release < Renamed ? "EXPERIMENTAL_" : "")}BOOTSTRAP_DEFRAG_THRESHOLD_MEGABYTES=1";

    private async Task Restart(string unit, string setting, CancellationToken ct)
    {
        // Systemd forgets this folder when the machine restarts.
        var extra = $"/run/systemd/system/{unit}.d/daytwo-defragment.conf";
        machine.Files.Write(extra, $"[Service]\nEnvironment={setting}\nTimeoutStartSec=15min\n", MachineFiles.Public);
        string? fault;
        try
        {
            await machine.Services.ReadUnits(ct);
            fault = await Cycle(unit, ct);
        }
        finally
        {
            machine.Files.Delete(extra);
        }

        await machine.Services.ReadUnits(ct);
        if (fault is null)
        {
            return;
        }

        throw new HostException(await Cycle(unit, ct) is { } still
            ? $"{unit} does not work after its restart: {still}"
            : $"{unit} runs as before, because it did not work when it was to defragment its database: {fault}");
    }

    private async Task<string?> Cycle(string unit, CancellationToken ct)
    {
        try
        {
            return await _health.Cycle(unit, ct);
        }
        catch (HostException e)
        {
            return e.Message;
        }
    }

    private Task<T> Member<T>(Func<LocalMember, Task<T>> work) => LocalMember.Use(machine.Files, machine.Time, work);
}

/// <summary>The size of a member's database before and after its defragmentation, in bytes.</summary>
public sealed record DefragmentResult(long Before, long After);
