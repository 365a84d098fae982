using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Rebuilding;

namespace Daytwo.Cli.Kits;

/// <summary>Vouches for the key with which a machine signs its copies, and notes in the kit when that key replaces another.</summary>
/// <remarks>Guarantee: a kit that cannot be written to stops nothing, since the machine's copies carry the same note.</remarks>
internal sealed class KeyEndorsing(Kit kit, TimeProvider time, Action<string> warn)
{
    /// <summary>For a machine that keeps its key.</summary>
    /// <param name="machineKey">The public part, as the machine has named it over ssh.</param>
    public SealingChoice Present(StoredCopies stored, byte[] machineKey)
    {
        // The machine from before a rebuild may be in service again.
        var change = stored.IsCurrent(machineKey) ? stored.LastChange : Change(stored, machineKey, source: "");
        return Choice(stored.Machine, machineKey, change);
    }

    /// <summary>For a rebuilt machine, whose former keys end here.</summary>
    /// <param name="source">The digest of the copy that it was rebuilt from.</param>
    public SealingChoice Rebuilt(StoredCopies stored, byte[] machineKey, string source) =>
        Choice(stored.Machine, machineKey, Change(stored, machineKey, source));

    /// <summary>It is later than all that it replaces, also where a clock was ahead.</summary>
    private SigningKeyChange Change(StoredCopies stored, byte[] machineKey, string source)
    {
        var now = time.GetUtcNow();
        var ofCopies = stored.Signed.Select(one => one.Copy.SealedAt).Where(sealedAt => sealedAt <= now + CopyChoice.ClockError);
        var at = ofCopies.Append(stored.LastChange?.At.AddSeconds(1) ?? now).Append(now).Max();
        using var key = kit.SigningKey();
        return new SigningKeyChange(at, machineKey, source).SignedBy(key, kit.Subject!.Cluster, stored.Machine);
    }

    private SealingChoice Choice(string machine, byte[] machineKey, SigningKeyChange? change)
    {
        if (change is not null)
        {
            Record(machine, change);
        }

        using var key = kit.SigningKey();
        using var backupKey = kit.BackupKey();
        var (cluster, identity) = kit.Subject!;
        var endorsement = Endorsement.Of(key, cluster, machine, identity, machineKey) with { Change = change };
        return new SealingChoice(cluster, machine, RecoveryKey.PublicPart(kit.RecoveryPem), endorsement, [])
        {
            Kit = new KitContents(kit.Store.Address.ToString(), backupKey.Id),
        };
    }

    private void Record(string machine, SigningKeyChange change)
    {
        try
        {
            kit.Record(machine, change);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            warn($"{kit.Folder} cannot note the new signing key of {machine} ({e.Message}). The kit still works, and learns of the key "
                + "from the store. So that it does not depend on that, run 'daytwo backup setup' later with a copy that can be written to");
        }
    }
}
