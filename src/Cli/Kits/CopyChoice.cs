using Daytwo.AgentApi.Rebuilding;
using Daytwo.Bootstrap.Rebuilding;
using Daytwo.Cli.Output;
using Daytwo.Operator.MachineCopies;

namespace Daytwo.Cli.Kits;

/// <summary>Chooses among the sealed copies of a machine in a store, to which anybody may have written.</summary>
/// <remarks>
/// Guarantees: a copy is opened only if the machine has signed it with a key that the kit endorses. One with a former key of the machine,
/// or from the future, is taken only if it is named.
/// </remarks>
internal sealed class CopyChoice(Kit kit, StoredCopies stored, DateTimeOffset now)
{
    /// <summary>A clock that is set to the wrong time zone is less than a day off.</summary>
    public static readonly TimeSpan ClockError = TimeSpan.FromDays(1);

    /// <param name="wanted">The name of a copy; null for the last with which the services ran.</param>
    /// <exception cref="CliException">There is none, or one that might be the right one cannot be trusted.</exception>
    public ChosenCopy Choose(string? wanted)
    {
        // The machine's clock may have been ahead before a rebuild, so the key says which copies came after it.
        StoredCopy[] trusted =
        [
            .. stored.Signed.Where(one => Doubt(one.Copy) is null)
                .OrderBy(one => stored.IsCurrent(one.Copy.Endorsement.MachineKey))
                .ThenBy(one => one.Copy.SealedAt),
        ];
        var (name, copy) = wanted is null ? Default(trusted) : Named(wanted);
        var warnings = new List<string>();
        if (Doubt(copy) is { } doubt)
        {
            warnings.Add($"{name}: {doubt}");
        }

        var later = stored.Signed.Where(one => one.Copy.SealedAt > copy.SealedAt && !one.Copy.HasRun).MaxBy(one => one.Copy.SealedAt);
        if (!copy.HasRun)
        {
            warnings.Add("not all its services were seen to work with these files");
        }
        else if (wanted is null && later is not null && trusted.Contains(later))
        {
            warnings.Add($"its services have not run with the later files of {later.Name}; --copy with that name takes them");
        }

        var saved = Open(name, copy);
        var earlier = trusted.TakeWhile(one => one.Name != name).Where(one => one.Copy.SealedAt <= copy.SealedAt);
        return new ChosenCopy(name, copy.SealedAt, copy.HasRun, saved)
        {
            Digest = copy.Digest(),
            Warnings = warnings,
            Changes = ChangedPaths.Of(Opened(earlier).Append((copy.SealedAt, saved))),
        };
    }

    private StoredCopy Default(StoredCopy[] trusted)
    {
        var chosen = trusted.LastOrDefault(one => one.Copy.HasRun) ?? trusted.LastOrDefault();
        // An older copy may lack a key that the data needs by now, so it is never taken silently.
        // Its own name proves nothing, so its signed time says which others are later.
        var since = chosen is null ? "" : MachineStore.StemOf(stored.Machine, chosen.Copy.SealedAt);
        var refused = stored.Refused.Where(one => string.CompareOrdinal(one.Name, since) > 0);
        var doubted = stored.Signed.Except(trusted)
            .Where(one => chosen is null || one.Copy.SealedAt > chosen.Copy.SealedAt)
            // What a former key signed in its own time was there to choose from at the rebuild.
            .Where(one => chosen is null || !stored.IsRetired(one.Copy) || one.Copy.SealedAt > stored.LastChange!.At)
            .Select(one => (one.Name, Doubt(one.Copy)!));
        Refuse([.. refused, .. doubted], chosen is null ? "" : $" To use the last good copy, add --copy {chosen.Name}");
        return chosen ?? throw Missing($"sealed copy of {stored.Machine}");
    }

    private StoredCopy Named(string wanted)
    {
        Refuse([.. stored.Refused.Where(one => one.Name == wanted)], remedy: "");
        return stored.Signed.FirstOrDefault(one => one.Name == wanted) ?? throw Missing(wanted);
    }

    /// <returns>Why a person must judge a signed copy; null when nobody has to.</returns>
    private string? Doubt(SealedFiles copy)
    {
        if (stored.IsRetired(copy))
        {
            return $"it is signed with a key that was replaced at {stored.LastChange!.At:u}, and whoever was root on the machine before "
                + "may have made it. Name it with --copy only if that machine was safe";
        }

        return copy.SealedAt > now + ClockError
            ? $"it is dated {copy.SealedAt:u}, which is in the future. Name it with --copy only if a clock was wrong"
            : null;
    }

    private void Refuse((string Name, string Why)[] copies, string remedy)
    {
        if (copies.Length > 0)
        {
            var lines = string.Join('\n', copies.Select(one => VisibleText.Of($"{one.Name}: {one.Why}")));
            throw new CliException(
                $"{lines}\nNothing was changed. If 'backup setup --new-kit' has made a later kit, use that one. "
                + $"Otherwise check who can write to {stored.Address}.{remedy}",
                ExitCode.VerificationFailed);
        }
    }

    private CliException Missing(string what) =>
        new($"{stored.Address} has no {what}. 'daytwo backup setup' seals the machines that the spec has then", ExitCode.NotFound);

    private SavedMachine Open(string name, SealedFiles copy)
    {
        try
        {
            return copy.Open(kit.RecoveryPem);
        }
        catch (FormatException e)
        {
            throw new CliException($"{name}: {e.Message}", ExitCode.VerificationFailed, e);
        }
    }

    private IEnumerable<(DateTimeOffset SealedAt, SavedMachine Saved)> Opened(IEnumerable<StoredCopy> copies)
    {
        var key = kit.RecoveryPem;
        foreach (var (_, copy) in copies)
        {
            SavedMachine saved;
            try
            {
                saved = copy.Open(key);
            }
            catch (FormatException)
            {
                // It must not keep a later copy from being used. What it changed shows with the next one.
                continue;
            }

            yield return (copy.SealedAt, saved);
        }
    }
}
