using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Runtime.Rules;
using Daytwo.Storage;

namespace Daytwo.Operator.MachineCopies;

/// <summary>Decides which sealed copies of machines are stored beside the snapshots of a backup.</summary>
/// <remarks>Guarantee: a copy counts as stored only if the store gives back the very bytes that its machine reports.</remarks>
internal sealed class MachineCopyDecisions : IRules<MachineCopySeen, StoredMachines, ReportedFiles>
{
    private static readonly TimeSpan CheckInterval = TimeSpan.FromHours(1);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMinutes(1);

    public static Decision<StoredMachines, ReportedFiles> Decide(MachineCopySeen seen, DateTimeOffset wall)
    {
        string[] stored = [.. seen.Reported.Where(copy => seen.Stored.GetValueOrDefault(copy.Name) == copy.Text).Select(copy => copy.Name)];
        var status = new StoredMachines { Files = stored.Length > 0 ? stored : null, Problem = seen.ReadFault ?? seen.SaveFault };
        if (seen.ReadFault is not null)
        {
            return new(status, null, wall + RetryDelay, []);
        }

        status = status with { KitProblem = KitProblem(seen) };
        if (seen.Reported.FirstOrDefault(copy => !seen.Stored.ContainsKey(copy.Name)) is { } missing)
        {
            return new(status, missing, null, []);
        }

        var changed = seen.Reported.FirstOrDefault(copy => !stored.Contains(copy.Name));
        var problem = changed is null ? null : $"{changed.Name} is not what its machine has sealed: delete it, and check who writes to the store";
        return new(status with { Problem = problem }, null, wall + (changed is null ? CheckInterval : RetryDelay), []);
    }

    /// <summary>Machines remember what their kit has. They follow changes of their own files, but a kit cannot follow the backup.</summary>
    private static string? KitProblem(MachineCopySeen seen)
    {
        var store = seen.Backup.Spec.Store.S3 is { } s3 ? new BucketAddress(s3.Bucket, s3.Prefix?.Trim('/') ?? "").ToString() : null;
        if (seen.Reported.FirstOrDefault(copy => copy.KitStore is not null && copy.KitStore != store) is { } elsewhere)
        {
            return $"the kit is for the store {elsewhere.KitStore}";
        }

        return seen.Reported.FirstOrDefault(copy => copy.KitKeyId is not null && copy.KitKeyId != seen.KeyId) is { } other
            ? $"the kit has the backup key {other.KitKeyId}, and new snapshots have {seen.KeyId ?? "none"}"
            : null;
    }
}

internal sealed record MachineCopySeen(EtcdBackup Backup, IReadOnlyList<ReportedFiles> Reported)
{
    /// <summary>All that should report a copy.</summary>
    public IReadOnlyList<Host> Machines { get; init; } = [];

    /// <summary>What the store has under the names of the reported copies.</summary>
    public IReadOnlyDictionary<string, string> Stored { get; init; } = new Dictionary<string, string>();

    /// <summary>Of the key with which the backup encrypts; null when it has none.</summary>
    public string? KeyId { get; init; }

    /// <summary>Why the store could not be looked at; null when it was.</summary>
    public string? ReadFault { get; init; }

    /// <summary>Why the last copy could not be stored; null when it was.</summary>
    public string? SaveFault { get; init; }
}

/// <summary>The sealed copy that a machine reports.</summary>
/// <param name="Name">Its name in a store, which is in the folder of that machine whatever the copy says.</param>
internal sealed record ReportedFiles(string Name, string Text)
{
    public string? KitStore { get; init; }

    public string? KitKeyId { get; init; }

    /// <returns>Null when it reports none.</returns>
    public static ReportedFiles? Of(Host host) => host.Status.SealedFiles is { Sealed: { } text, SealedAt: { } at } files
        ? new(MachineStore.NameOf(host.Metadata.Name, at, text), text) { KitStore = files.KitStore, KitKeyId = files.KitKeyID }
        : null;

    public override string ToString() => Name;
}
