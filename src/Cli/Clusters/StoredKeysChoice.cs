using Daytwo.Agent.Machines.Keys;
using Daytwo.AgentApi.Keys;
using Daytwo.Cli.CommandLine;
using Daytwo.Operator.KeyCopies;
using Daytwo.Storage;

namespace Daytwo.Cli.Clusters;

/// <summary>Chooses the copy of the keys that was sealed last.</summary>
/// <remarks>Guarantee: storing an old copy under a new name does not bring back a key that was replaced after a leak.</remarks>
/// <param name="identity">Null when any will do.</param>
internal sealed class StoredKeysChoice(string recoveryKey, string? identity, Surroundings around)
{
    /// <returns>The text of the copy.</returns>
    /// <exception cref="CliException">There is none, or the file with the last name is no copy for this recovery key.</exception>
    /// <exception cref="FormatException">The recovery key is none.</exception>
    public async Task<string> From(IObjectStore store, CancellationToken ct)
    {
        var last = await KeyStore.Newest(store, ct)
            ?? throw new CliException($"{store.Address} has no keys of a cluster; 'daytwo cluster keys backup' stores them", ExitCode.NotFound);
        if (Objection(last) is { } objection)
        {
            // An earlier copy may have outdated keys, so only a person may choose it.
            var way = await NewestProven(store, cluster: null, ct) is { } other
                ? $". This recovery key opens {Describe(other)}. Its keys may be outdated; to use them, copy that file here and name it with --keys"
                : "";
            throw new CliException($"--keys: {last.Name} is the last file in {store.Address}, and cannot be used: {objection}{way}", ExitCode.Usage);
        }

        var named = KeyBackup.Parse(last.Text);
        if (OpenedCopy.Of(named, recoveryKey) is not { } opened)
        {
            // It is refused later, with the reason.
            return last.Text;
        }

        var chosen = new Candidate(last, opened);
        if (await NewestProven(store, named.Cluster, ct) is { } newest && newest.Opened.IsNewerThan(opened))
        {
            chosen = newest;
            ClusterCommand.Warn(around, $"{last.Name} has the last name, but older keys than {chosen.Stored.Name}: check who writes to the store");
        }

        around.Error.WriteLine($"using {Describe(chosen)}");
        return chosen.Stored.Text;
    }

    private static string Describe(Candidate copy) => copy.Opened.SealedAt is { } at
        ? $"{copy.Stored.Name}, sealed at {at:u}"
        : $"{copy.Stored.Name}, sealed by an earlier release, so only its name says how old it is";

    /// <returns>Null when the file says that it is a copy for this recovery key.</returns>
    private string? Objection(StoredCopy stored)
    {
        var fingerprint = RecoveryKey.Fingerprint(recoveryKey);
        try
        {
            return KeyBackup.Parse(stored.Text).RecoveryKey == fingerprint ? null : "it was sealed for another recovery key than --recovery-key";
        }
        catch (FormatException e)
        {
            return e.Message;
        }
    }

    /// <summary>Of copies without a time, the one with the last name.</summary>
    /// <param name="cluster">Null when any will do.</param>
    private async Task<Candidate?> NewestProven(IObjectStore store, string? cluster, CancellationToken ct)
    {
        Candidate? newest = null;
        await foreach (var other in KeyStore.All(store, ct))
        {
            if (Proven(other, cluster) is { } opened && newest?.Opened.IsNewerThan(opened) != true)
            {
                newest = new Candidate(other, opened);
            }
        }

        return newest;
    }

    /// <summary>Anyone who has the public part of the recovery key can seal any time. Only the identity proves a copy.</summary>
    private OpenedCopy? Proven(StoredCopy stored, string? cluster)
    {
        try
        {
            var copy = KeyBackup.Parse(stored.Text);
            var isOurs = Objection(stored) is null && (cluster is null || copy.Cluster == cluster);
            var opened = isOurs ? OpenedCopy.Of(copy, recoveryKey) : null;
            return identity is null || opened?.Identities.Contains(identity) == true ? opened : null;
        }
        catch (FormatException)
        {
            // Other files may lie there.
            return null;
        }
    }

    private sealed record Candidate(StoredCopy Stored, OpenedCopy Opened);
}
