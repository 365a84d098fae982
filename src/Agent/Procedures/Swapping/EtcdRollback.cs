using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.AgentApi.Swapping;

namespace Daytwo.Agent.Procedures.Swapping;

/// <summary>
/// Whether etcd can be rolled back. Once all members run a new minor release, the cluster's version rises within a second, and an older
/// etcd refuses to start.
/// </summary>
internal sealed class EtcdRollback(Machine machine)
{
    private const string Program = "etcd";

    /// <summary>Whether a swap takes etcd to a higher minor release, or may: a program that does not name its release counts so.</summary>
    public async Task<bool> CrossesMinorRelease(SwapIntent swap, CancellationToken ct)
    {
        if (ProfileFile.ProgramOf(swap.Wanted.Service, machine.Files) != Program || swap.Wanted.Programs.All(one => one.Name != Program))
        {
            return false;
        }

        var (before, wanted) = (await MinorRelease(swap.Before, ct), await MinorRelease(swap.Wanted, ct));
        return before is null || wanted is null || wanted > before;
    }

    /// <summary>Stops a member that does not work, so that its data says for certain whether the old program can start.</summary>
    /// <returns>Why the new program must stay; null when nothing shows that.</returns>
    public async Task<string?> Objection(SwapIntent swap, CancellationToken ct)
    {
        var unit = swap.Wanted.Service;
        if (await machine.Components[unit].Diagnose(ct) is null)
        {
            return "it works, so the cluster's version may rise at any time";
        }

        await machine.Components[unit].Stop(ct);
        var flags = EtcdSettings.Flags(await machine.Components[unit].ReadStart(ct), machine.Files);
        var stored = flags.GetValueOrDefault("data-dir") is ['/', ..] folder ? OwnData.ClusterVersionOf(machine.Files, folder, ct) : null;
        return Minor(stored) is { } risen && await MinorRelease(swap.Before, ct) is { } before && risen > before
            ? $"the cluster's version has risen to {risen}"
            : null;
    }

    private static Version? Minor(string? text) =>
        Version.TryParse(text, out var release) ? new Version(release.Major, release.Minor) : null;

    private async Task<Version?> MinorRelease(SwapOrder order, CancellationToken ct) =>
        await StoredRelease.Of(Program, order, machine.Files, ct) is { } release ? new Version(release.Major, release.Minor) : null;
}
