using Daytwo.AgentApi.Rebuilding;
using Daytwo.Operator.MachineCopies;
using Daytwo.Storage;

namespace Daytwo.Cli.Kits;

/// <param name="Name">In its store. Anybody may have chosen it.</param>
internal sealed record StoredCopy(string Name, SealedFiles Copy);

/// <summary>What a store has of one machine, to which anybody may have written.</summary>
/// <param name="Address">Of the store.</param>
/// <param name="Signed">The copies that the machine has signed with a key that the kit has endorsed at some time.</param>
/// <param name="Refused">All other files, and those that may not be read, each with its fault.</param>
/// <param name="LastChange">The last that the kit or a copy tells of; null while the machine has its first key.</param>
internal sealed record StoredCopies(
    string Address,
    string Machine,
    IReadOnlyList<StoredCopy> Signed,
    IReadOnlyList<(string Name, string Why)> Refused,
    SigningKeyChange? LastChange)
{
    public static async Task<StoredCopies> Read(Kit kit, IObjectStore store, string machine, CancellationToken ct)
    {
        var subject = kit.Subject ?? throw new CliException(
            $"{Kit.Option}: {kit.Folder} was made without a spec, so it rebuilds no machine. Set up {machine} as you did before",
            ExitCode.Usage);
        using var key = kit.SigningKey();
        var (signed, refused) = (new List<StoredCopy>(), new List<(string, string)>());
        foreach (var name in await store.List(MachineStore.FolderOf(machine), ct).Select(found => found.Key.Value).ToListAsync(ct))
        {
            try
            {
                var copy = SealedFiles.Parse(await MachineStore.Read(store, name, ct) ?? "");
                var objection = copy.Objection(subject.Cluster, machine, subject.Identity, key);
                signed.Add(objection is null ? new StoredCopy(name, copy) : throw new FormatException(objection));
            }
            // An old copy that a bucket has archived must not keep a later one from being used.
            catch (Exception e) when (e is FormatException or StoreException { Failure: StoreFailure.Denied })
            {
                refused.Add((name, e.Message));
            }
        }

        var carried = signed.Select(one => one.Copy.Endorsement.Change)
            .Where(change => change?.IsBy(key, subject.Cluster, machine) == true);
        return new($"{store.Address}", machine, signed, refused, carried.Concat(kit.KeyChanges(machine)).MaxBy(change => change!.At));
    }

    public bool IsCurrent(byte[] machineKey) => LastChange is null || LastChange.MachineKey.AsSpan().SequenceEqual(machineKey);

    /// <summary>Whether only a former key vouches for a copy. Whoever was root on the lost machine may still have that key.</summary>
    public bool IsRetired(SealedFiles copy) => !IsCurrent(copy.Endorsement.MachineKey) && copy.Digest() != LastChange!.Source;
}
