using System.Security.Cryptography;
using Daytwo.Agent.Procedures.Rebuilding;
using Daytwo.AgentApi.Rebuilding;
using Daytwo.Bootstrap.Rebuilding;

namespace Daytwo.Cli.Kits;

/// <summary>Finds what has changed on a machine between its sealed copies, so that a person can see what they did not do.</summary>
internal static class ChangedPaths
{
    /// <param name="copies">The earliest first. All count, or one more copy would hide a change.</param>
    /// <returns>Each path that was added, changed or removed, with its last change; the earliest first.</returns>
    public static PathChanges[] Of(IEnumerable<(DateTimeOffset SealedAt, SavedMachine Saved)> copies)
    {
        var changedAt = new SortedDictionary<string, DateTimeOffset>(StringComparer.Ordinal);
        HashSet<(string Path, string State)>? before = null;
        foreach (var (sealedAt, saved) in copies)
        {
            HashSet<(string Path, string State)> states = [.. States(saved)];
            before?.SymmetricExceptWith(states);
            foreach (var (path, _) in before ?? [])
            {
                changedAt[path] = sealedAt;
            }

            before = states;
        }

        var byTime = changedAt.GroupBy(change => change.Value, change => change.Key).OrderBy(paths => paths.Key);
        return [.. byTime.Select(paths => new PathChanges(paths.Key, [.. paths]))];
    }

    /// <summary>All that a rebuild puts on the machine, by the path that it ends up in. Its key and kit are set anew.</summary>
    private static IEnumerable<(string Path, string State)> States(SavedMachine saved) =>
    [
        .. saved.Files.Where(file => file.Path is not (MachineSealing.KeyPath or MachineSealing.ChoicePath))
            .Select(file => (file.Path, StateOf(file))),
        .. saved.Programs.Select(program => (program.Place.Path, $"{StateOf(program.Place)} {program.Digest} {program.Package}")),
        .. saved.Accounts.Select(one => (one.Groups is null ? "/etc/group" : "/etc/passwd", StateOf(one))),
        .. saved.Hosts.Select(line => ("/etc/hosts", line)),
        ("/etc/hostname", saved.HostName),
    ];

    private static string StateOf(SavedAccount account) => string.Join(' ', [account.Name, .. account.Groups ?? []]);

    private static string StateOf(SavedFile file) =>
        $"{file.Kind} {file.Mode} {file.Owner} {file.Group} {file.Target} {Convert.ToHexString(SHA256.HashData(file.Content ?? []))}";
}
