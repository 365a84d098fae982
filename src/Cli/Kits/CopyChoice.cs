using Daytwo.Bootstrap.Rebuilding;
using Daytwo.Hosts.Rebuilding;
using Daytwo.Operator.MachineCopies;
using Daytwo.Storage;

namespace Daytwo.Cli.Kits;

/// <summary>Chooses among the sealed copies of a machine in a store, to which anybody may have written.</summary>
/// <remarks>Guarantee: a copy is opened only if the machine has signed it with a key that the kit endorses.</remarks>
internal sealed class CopyChoice(Kit kit, IObjectStore store)
{
    /// <param name="wanted">The name of a copy; null for the last with which the services ran.</param>
    /// <exception cref="CliException">There is none, or one that might be the right one cannot be trusted.</exception>
    public async Task<ChosenCopy> Choose(string machine, string? wanted, CancellationToken ct)
    {
        var (good, refused) = await Read(machine, wanted, ct);
        var chosen = good.OrderBy(one => one.Copy.HasRun).ThenBy(one => one.Copy.SealedAt).LastOrDefault();
        // An older copy may lack a key that the data needs by now, so it is never taken silently.
        // Its own name proves nothing, so its signed time says which others are later.
        var since = chosen.Name is null ? "" : MachineStore.StemOf(machine, chosen.Copy.SealedAt);
        string[] later = [.. refused.Where(one => string.CompareOrdinal(one.Name, since) > 0).Select(one => $"{one.Name}: {one.Why}")];
        if (later.Length > 0)
        {
            var remedy = chosen.Name is null ? "" : $" To use the last good copy, add --copy {chosen.Name}";
            throw new CliException(
                $"{string.Join('\n', later)}\nNothing was changed. If 'backup setup --new-kit' has made a later kit, use that one. "
                + $"Otherwise check who can write to {store.Address}.{remedy}",
                ExitCode.VerificationFailed);
        }

        if (chosen.Name is null)
        {
            throw new CliException(
                $"{store.Address} has no {wanted ?? $"sealed copy of {machine}"}. 'daytwo backup setup' seals the machines that the spec has then",
                ExitCode.NotFound);
        }

        var untried = good.Where(one => one.Copy.SealedAt > chosen.Copy.SealedAt).OrderBy(one => one.Copy.SealedAt).TakeLast(1);
        string[] warnings = chosen.Copy.HasRun
            ? [.. untried.Select(one => $"its services have not run with the later files of {one.Name}; --copy with that name takes them")]
            : ["not all its services were seen to work with these files"];
        try
        {
            return new ChosenCopy(chosen.Name, chosen.Copy.SealedAt, chosen.Copy.HasRun, chosen.Copy.Open(kit.RecoveryPem))
            {
                Warnings = warnings,
            };
        }
        catch (FormatException e)
        {
            throw new CliException($"{chosen.Name}: {e.Message}", ExitCode.VerificationFailed, e);
        }
    }

    private async Task<(List<(string Name, SealedFiles Copy)> Good, List<(string Name, string Why)> Refused)> Read(
        string machine, string? wanted, CancellationToken ct)
    {
        var subject = kit.Subject ?? throw new CliException(
            $"{Kit.Option}: {kit.Folder} was made without a spec, so it rebuilds no machine. Set up {machine} as you did before", ExitCode.Usage);
        using var key = kit.SigningKey();
        var (good, refused) = (new List<(string, SealedFiles)>(), new List<(string, string)>());
        var names = await store.List(MachineStore.FolderOf(machine), ct).Select(found => found.Key.Value).ToListAsync(ct);
        foreach (var name in names.Where(name => name == (wanted ?? name)))
        {
            try
            {
                var copy = SealedFiles.Parse(await MachineStore.Read(store, name, ct) ?? "");
                var objection = copy.Objection(subject.Cluster, machine, subject.Identity, key);
                good.Add(objection is null ? (name, copy) : throw new FormatException(objection));
            }
            catch (FormatException e)
            {
                refused.Add((name, e.Message));
            }
        }

        return (good, refused);
    }
}
