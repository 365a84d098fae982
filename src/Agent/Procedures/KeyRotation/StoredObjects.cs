using System.Text;
using System.Text.Json.Nodes;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Procedures.Members;
using Daytwo.AgentApi;
using Daytwo.AgentApi.KeyRotation;
using Mvccpb;

namespace Daytwo.Agent.Procedures.KeyRotation;

/// <summary>Writes stored objects again: with the active key, and in the current version of their API.</summary>
/// <remarks>
/// etcd shows which key encrypted each value, so there is no progress to remember, and no apiserver has to be believed. An empty patch
/// makes the apiserver write an object again without changing it.
/// </remarks>
internal sealed class StoredObjects(Machine machine, ApiServerSetup setup)
{
    private const int PerCall = 5000;
    private const int AtOnce = 4;
    private const string Definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private const string OnlyMetadata = "application/json;g=meta.k8s.io;v=v1;as=PartialObjectMetadataList";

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

    private readonly string _root = ApiServerEtcd.Prefix(setup.Server.Flags) + "/";

    private EncryptionFiles Keys => field ??= setup.Encryption();

    /// <summary>Where a built-in resource is stored, below the prefix of all keys.</summary>
    public static string FolderOf(string group, string resource) => group is "apiextensions.k8s.io" or "apiregistration.k8s.io"
        ? $"{group}/{resource}"
        : OddFolders.GetValueOrDefault(resource, resource);

    /// <summary>Writes some thousand objects again.</summary>
    public Task<RewriteResult> Rewrite(CancellationToken ct) => UseEtcd(async member =>
    {
        using var api = new LocalApi(machine, setup);
        var stale = await Stale(api, member, ct);
        await Touch(api, stale.Take(PerCall), ct);
        var left = stale.Count == 0 ? stale : await Stale(api, member, ct);
        return left.Count == 0 || left.Count < stale.Count
            ? new RewriteResult(stale.Count - left.Count, left.Count, await member.Revision(ct))
            : throw new HostException($"{left[0]} keeps its old encryption: check that every apiserver encrypts with {Keys.Active}");
    }, ct);

    /// <summary>Writes the built-in objects again that may be stored in an alpha or beta version. No release drops a stable one.</summary>
    /// <returns>How many of them etcd has in another form afterwards.</returns>
    public Task<long> Migrate(CancellationToken ct) => UseEtcd(async member =>
    {
        using var api = new LocalApi(machine, setup, LocalApi.UpgradeUser);
        var (before, changed) = (await member.Revision(ct), 0L);
        var custom = (JsonNode.Parse(await api.Get(Definitions, ct, OnlyMetadata))?["items"]?.AsArray() ?? [])
            .Select(definition => (string?)definition?["metadata"]?["name"])
            .ToHashSet();
        // The core group has only ever had v1.
        foreach (var resource in (await Resources(api, "/apis", ct)).Where(one => !custom.Contains($"{one.Name}.{one.Group}")))
        {
            if (await Find(member, resource, MayBeUnstable, ct) is [_, ..] paths)
            {
                await Touch(api, paths, ct);
                changed += (await Find(member, resource, pair => pair.ModRevision > before, ct)).Intersect(paths).Count();
            }
        }

        return changed;

        static bool MayBeUnstable(KeyValue pair) => StoredVersion.Of(pair.Value.Span) is not [.., '/', 'v', >= '1' and <= '9'];
    }, ct);

    /// <summary>Makes sure that nothing in etcd needs a retiring key: no value, and no revision before this one.</summary>
    public Task Release(long revision, CancellationToken ct) => UseEtcd(async member =>
    {
        var retiring = Keys.RetiringPrefixes;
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
        foreach (var resource in (await Resources(api, "/api", ct)).Concat(await Resources(api, "/apis", ct)))
        {
            if (Keys.PrefixOf(resource.Group, resource.Name) is { } prefix)
            {
                stale.AddRange(await Find(
                    member, resource, pair => prefix.Length > 0 ? !Begins(pair, prefix) : Begins(pair, EncryptionFiles.Encrypted), ct));
            }
        }

        return stale;
    }

    /// <returns>The paths in the API of those objects of a resource that are stored in some way.</returns>
    private async Task<List<string>> Find(
        LocalMember member, (string Group, string Version, string Name) resource, Func<KeyValue, bool> isWanted, CancellationToken ct)
    {
        // Custom resources are stored under their group, most of Kubernetes' own without it.
        var (group, version, name) = resource;
        var mayBeBuiltIn = !group.Contains('.') || group.EndsWith(".k8s.io", StringComparison.Ordinal);
        var folder = $"{_root}{group}/{name}/";
        folder = mayBeBuiltIn && !await member.Scan(folder, ct).AnyAsync(ct) ? $"{_root}{FolderOf(group, name)}/" : folder;
        var paths = new List<string>();
        await foreach (var pair in member.Scan(folder, ct))
        {
            if (isWanted(pair))
            {
                var parts = Encoding.UTF8.GetString(pair.Key.Span)[folder.Length..].Split('/');
                var scope = parts.Length > 1 ? $"namespaces/{parts[0]}/" : "";
                paths.Add($"{(group.Length > 0 ? "/apis/" + group : "/api")}/{version}/{scope}{name}/{Uri.EscapeDataString(parts[^1])}");
            }
        }

        return paths;
    }

    private Task Touch(LocalApi api, IEnumerable<string> paths, CancellationToken ct)
    {
        var begun = machine.Time.GetTimestamp();
        var options = new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = ct };
        return Parallel.ForEachAsync(paths.Index(), options, async (next, token) =>
        {
            var early = (next.Index * Spacing) - machine.Time.GetElapsedTime(begun);
            await Task.Delay(early > TimeSpan.Zero ? early : TimeSpan.Zero, machine.Time, token);
            await api.Patch(next.Item, "{}", token);
        });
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
