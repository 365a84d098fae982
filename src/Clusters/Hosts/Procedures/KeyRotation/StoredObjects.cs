using System.Text;
using System.Text.Json.Nodes;
using Daytwo.Etcd.KeyValues;
using Daytwo.Hosts.Members;

namespace Daytwo.Hosts.KeyRotation;

/// <summary>Encrypts stored objects with the active key.</summary>
/// <remarks>
/// etcd shows which key encrypted each value, so there is no progress to remember, and no apiserver has to be believed. An empty patch
/// makes the apiserver write an object again without changing it.
/// </remarks>
internal sealed class StoredObjects(Machine machine, ApiServerSetup setup)
{
    private const int PerCall = 5000;
    private const int AtOnce = 4;

    /// <summary>111 writes a second.</summary>
    private static readonly TimeSpan Spacing = TimeSpan.FromMilliseconds(9);

    private static readonly Dictionary<string, string> OddFolders = new(StringComparer.Ordinal)
    {
        ["nodes"] = "minions",
        ["services"] = "services/specs",
        ["endpoints"] = "services/endpoints",
        ["replicationcontrollers"] = "controllers",
        ["ingresses"] = "ingress",
    };

    private readonly EncryptionFiles _keys = setup.Encryption();
    private readonly string _root = ApiServerEtcd.Prefix(setup.Server.Flags) + "/";

    /// <summary>Where a built-in resource is stored, below the prefix of all keys.</summary>
    public static string FolderOf(string resource) => OddFolders.GetValueOrDefault(resource, resource);

    /// <summary>Writes some thousand objects again.</summary>
    public Task<RewriteResult> Rewrite(CancellationToken ct) => UseEtcd(async member =>
    {
        using var api = new LocalApi(machine, setup);
        var stale = await Stale(api, member, ct);
        var begun = machine.Time.GetTimestamp();
        var options = new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = ct };
        await Parallel.ForEachAsync(stale.Take(PerCall).Index(), options, async (next, token) =>
        {
            var early = (next.Index * Spacing) - machine.Time.GetElapsedTime(begun);
            await Task.Delay(early > TimeSpan.Zero ? early : TimeSpan.Zero, machine.Time, token);
            await api.Patch(next.Item, "{}", token);
        });
        var left = stale.Count == 0 ? stale : await Stale(api, member, ct);
        return left.Count == 0 || left.Count < stale.Count
            ? new RewriteResult(stale.Count - left.Count, left.Count, await member.Revision(ct))
            : throw new HostException($"{left[0]} keeps its old encryption: check that every apiserver encrypts with {_keys.Active}");
    }, ct);

    /// <summary>Makes sure that nothing in etcd needs a retiring key: no value, and no revision before this one.</summary>
    public Task Release(long revision, CancellationToken ct) => UseEtcd(async member =>
    {
        var retiring = _keys.RetiringPrefixes;
        await foreach (var pair in member.Scan(_root, ct))
        {
            if (retiring.FirstOrDefault(prefix => Begins(pair, prefix)) is { } used)
            {
                throw new HostException(
                    $"{Encoding.UTF8.GetString(pair.Key.Span)} in etcd still needs {used.TrimEnd(':')}. If the API no longer serves its kind, delete it with etcdctl");
            }
        }

        return revision > 0 && await member.Compact(revision, ct);
    }, ct);

    private async Task<T> UseEtcd<T>(Func<LocalMember, Task<T>> work, CancellationToken ct)
    {
        await setup.AwaitServer(machine, ct);
        return await new ApiServerEtcd(machine, setup.Server.Flags) { Patience = ApiServerEtcd.TaskPatience }.Use(work, ct);
    }

    /// <returns>The paths in the API of all objects that are not stored as they would be now.</returns>
    private async Task<List<string>> Stale(LocalApi api, LocalMember member, CancellationToken ct)
    {
        var stale = new List<string>();
        foreach (var (group, version, name) in (await Resources(api, "/api", ct)).Concat(await Resources(api, "/apis", ct)))
        {
            if (_keys.PrefixOf(group, name) is not { } prefix)
            {
                continue;
            }

            // Custom resources are stored under their group, most of Kubernetes' own without it.
            var mayBeBuiltIn = !group.Contains('.') || group.EndsWith(".k8s.io", StringComparison.Ordinal);
            var folder = $"{_root}{group}/{name}/";
            folder = mayBeBuiltIn && !await member.Scan(folder, ct).AnyAsync(ct) ? $"{_root}{FolderOf(name)}/" : folder;
            await foreach (var pair in member.Scan(folder, ct))
            {
                if (prefix.Length > 0 ? !Begins(pair, prefix) : Begins(pair, EncryptionFiles.Encrypted))
                {
                    var parts = Encoding.UTF8.GetString(pair.Key.Span)[folder.Length..].Split('/');
                    var scope = parts.Length > 1 ? $"namespaces/{parts[0]}/" : "";
                    stale.Add($"{(group.Length > 0 ? "/apis/" + group : "/api")}/{version}/{scope}{name}/{Uri.EscapeDataString(parts[^1])}");
                }
            }
        }

        return stale;
    }

    /// <summary>Each resource that can be patched, in its preferred version. Events are served by two groups, and stored once.</summary>
    private static async Task<IEnumerable<(string Group, string Version, string Name)>> Resources(
        LocalApi api, string path, CancellationToken ct)
    {
        var found = JsonNode.Parse(await api.Get(path, ct, "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"));
        return (
            from served in found?["items"]?.AsArray() ?? throw new HostException($"kube-apiserver lists no resources at {path}")
            from version in served!["versions"]?.AsArray() ?? []
            from resource in version!["resources"]?.AsArray() ?? []
            where resource!["verbs"]?.AsArray().Any(verb => (string?)verb == "patch") == true
            select (Group: $"{served!["metadata"]?["name"]}", Version: $"{version!["version"]}", Name: $"{resource!["resource"]}"))
            .Where(resource => resource.Group != "events.k8s.io")
            .DistinctBy(resource => (resource.Group, resource.Name));
    }

    private static bool Begins(KeyValue pair, string prefix) => pair.Value.Span.StartsWith(Encoding.UTF8.GetBytes(prefix));
}
