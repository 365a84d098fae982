using Daytwo.Agent.Machines;
using Daytwo.AgentApi.KeyRotation;
using Daytwo.AgentApi.Keys;

namespace Daytwo.Agent.Procedures.KeyRotation;

/// <summary>The EncryptionConfiguration of this machine's kube-apiserver.</summary>
internal static class EncryptionFile
{
    /// <returns>Its text, and that of the retired keys as a second document; null when it has none.</returns>
    public static async Task<string?> Read(Machine machine, CancellationToken ct) =>
        await PathOn(machine, ct) is { } path && machine.Files.Read(path) is { } text
            ? text + (machine.Files.Read(KeyPaths.RingOf(path)) is { } ring ? "\n---\n" + ring : "")
            : null;

    public static async Task<RetiredKey[]> RetiredKeys(Machine machine, CancellationToken ct) =>
        (await WithRing(machine, ct))?.Retired ?? [];

    /// <summary>Gives kube-apiserver the retired keys back for reading: restored data may be older than any rotation.</summary>
    public static async Task RecallRetiredKeys(Machine machine, CancellationToken ct) =>
        await machine.Files.Replace((await WithRing(machine, ct))?.Recall() ?? [], ct);

    /// <returns>Its text as it would be after <see cref="RecallRetiredKeys"/>; null when kube-apiserver has none.</returns>
    public static async Task<string?> ReadWithRecalledKeys(Machine machine, CancellationToken ct)
    {
        if (await PathOn(machine, ct) is not { } path)
        {
            return null;
        }

        return (await WithRing(machine, ct))?.Recall().GetValueOrDefault(path) ?? machine.Files.Read(path);
    }

    public static async Task PruneRetiredKeys(Machine machine, DateTimeOffset oldestSnapshot, CancellationToken ct) =>
        await machine.Files.Replace((await WithRing(machine, ct))?.Prune(oldestSnapshot) ?? [], ct);

    /// <returns>Null when no key was ever retired.</returns>
    private static async Task<EncryptionFiles?> WithRing(Machine machine, CancellationToken ct) =>
        await PathOn(machine, ct) is { } path && machine.Files.Exists(KeyPaths.RingOf(path)) ? new(machine.Files, path) : null;

    private static async Task<string?> PathOn(Machine machine, CancellationToken ct)
    {
        var found = await machine.ReadProcesses(ct);
        var flags = found.Services.Concat(found.Stopped).FirstOrDefault(service => service.Name == "kube-apiserver")?.Flags;
        return flags is null ? KeyPaths.EncryptionConfiguration : flags.GetValueOrDefault(ApiServerSetup.EncryptionFlag);
    }
}
