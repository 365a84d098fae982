using System.Security.Cryptography;

namespace Daytwo.Backup.Ownership;

/// <summary>
/// One life of an EtcdBackup, from a restore to the next. A restored cluster has the UIDs of the original, so only this tells a clone from
/// the cluster that it was made of.
/// </summary>
/// <param name="Id">Its number and a digest of its file, which shows damage without a key.</param>
/// <param name="IsSigned">Whether the reader's key has signed it, or neither has a key.</param>
public sealed record Generation(string Id, GenerationRecord Record, bool IsSigned)
{
    public static string IdOf(GenerationRecord record, ReadOnlySpan<byte> file) =>
        $"{record.Number}-{Convert.ToHexStringLower(SHA256.HashData(file).AsSpan(0, 12))}";

    public static bool IsFirst(string id) => id.StartsWith("1-", StringComparison.Ordinal);

    public bool Holds(string owner) => Record.Owner == owner || Record.TakenOver.Contains(owner);
}

/// <summary>What the store records of a generation. It is never changed.</summary>
public sealed record GenerationRecord
{
    /// <summary>Higher than that of every generation that had one of its owners before.</summary>
    public required int Number { get; init; }

    /// <inheritdoc cref="OwnerName"/>
    public required string Owner { get; init; }

    /// <summary>The cluster id of the etcd that it backs up.</summary>
    public required string EtcdId { get; init; }

    /// <summary>Snapshots up to this time are inherited. A later one of another generation shows that two clusters are alive.</summary>
    public required DateTimeOffset BeganAt { get; init; }

    /// <summary>The generation whose data it continues; null when none is known.</summary>
    public string? Parent { get; init; }

    /// <summary>The last restore that the cluster's machines knew of; 0 for none.</summary>
    public long RestoreEpoch { get; init; }

    /// <summary>Further owners whose snapshots it has.</summary>
    public IReadOnlyList<string> TakenOver { get => field ?? []; init; }

    /// <summary>The take-over that a person asked for, so that it is carried out once; null when none began it.</summary>
    public string? Request { get; init; }
}

/// <summary>The generations of all owners in a store.</summary>
/// <param name="Unreadable">The keys of files that should be generations, and cannot be read as one.</param>
public sealed record Generations(IReadOnlyList<Generation> All, IReadOnlyList<string> Unreadable)
{
    public IEnumerable<Generation> NewestFirst =>
        All.OrderByDescending(one => one.Record.Number).ThenByDescending(one => one.Id, StringComparer.Ordinal);

    public Generation? Find(string? id) => All.FirstOrDefault(one => one.Id == id);

    /// <summary>The only generation that may delete an owner's snapshots; null when the owner has none.</summary>
    public Generation? Heir(string owner) => NewestFirst.FirstOrDefault(one => one.Holds(owner));

    /// <summary>A generation, its parent, and so on. No loop is possible, since an id is a digest that covers the parent's.</summary>
    public IEnumerable<Generation> Ancestry(Generation generation)
    {
        for (var next = generation; next is not null; next = Find(next.Record.Parent))
        {
            yield return next;
        }
    }
}
