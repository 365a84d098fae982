using Daytwo.Cli.CommandLine;
using Daytwo.Hosts.Keys;
using Daytwo.Operator.KeyCopies;
using Daytwo.Storage;

namespace Daytwo.Cli.Clusters;

/// <summary>Chooses the copy of the keys that was sealed last.</summary>
/// <remarks>Guarantee: storing an old copy under a new name does not bring back a key that was replaced after a leak.</remarks>
/// <param name="identity">Null when any will do.</param>
internal sealed class StoredKeysChoice(string recoveryKey, string? identity, Surroundings around)
{
    /// <returns>The text of the copy.</returns>
    /// <exception cref="CliException">There is none.</exception>
    /// <exception cref="FormatException">The file with the last name is no copy.</exception>
    public async Task<string> From(IObjectStore store, CancellationToken ct)
    {
        var last = await KeyStore.Newest(store, ct)
            ?? throw new CliException($"{store.Address} has no keys of a cluster; 'daytwo cluster keys backup' stores them", ExitCode.NotFound);
        var named = KeyBackup.Parse(last.Text);
        if (OpenedCopy.Of(named, recoveryKey) is not { } newest)
        {
            // It is refused later, with the reason. An earlier copy that this recovery key does open may have outdated keys.
            return last.Text;
        }

        var chosen = last;
        await foreach (var other in KeyStore.All(store, ct))
        {
            if (Proven(other, named.Cluster) is { } opened && opened.IsNewerThan(newest))
            {
                (chosen, newest) = (other, opened);
            }
        }

        if (chosen != last)
        {
            ClusterCommand.Warn(around, $"{last.Name} has the last name, but older keys than {chosen.Name}: check who writes to the store");
        }

        var time = newest.SealedAt is { } at ? $"sealed at {at:u}" : "sealed by an earlier release, so only its name says that it is the newest";
        around.Error.WriteLine($"using {chosen.Name}, {time}");
        return chosen.Text;
    }

    /// <summary>Anyone who has the public part of the recovery key can seal any time. Only the identity proves a copy.</summary>
    private OpenedCopy? Proven(StoredCopy stored, string cluster)
    {
        try
        {
            var copy = KeyBackup.Parse(stored.Text);
            var opened = copy.Cluster == cluster ? OpenedCopy.Of(copy, recoveryKey) : null;
            return identity is null || opened?.Identities.Contains(identity) == true ? opened : null;
        }
        catch (FormatException)
        {
            // Other files may lie there.
            return null;
        }
    }
}
