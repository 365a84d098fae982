using Daytwo.Kubernetes.Discovery;

namespace Daytwo.Objects.Layout;

/// <summary>Where kube-apiserver keeps objects in etcd: <c>ROOT/FOLDER/NAMESPACE/NAME</c>, or without a namespace.</summary>
public sealed class StorageLayout
{
    /// <summary>What <c>--etcd-prefix</c> of kube-apiserver says unless it is given.</summary>
    private const string UsualRoot = "/registry";

    /// <summary>Folders that are not named after their resource, for reasons of history.</summary>
    private static readonly Dictionary<(string Group, string Plural), string> Special = new()
    {
        [("", "replicationcontrollers")] = "controllers",
        [("", "endpoints")] = "services/endpoints",
        [("", "nodes")] = "minions",
        [("", "services")] = "services/specs",
        [("networking.k8s.io", "ingresses")] = "ingress",
    };

    private readonly Dictionary<(string Group, string Plural), string> _folders;
    private readonly Dictionary<string, (string Group, string Plural)> _resources;

    /// <param name="builtIn">The kinds of Kubernetes. Custom ones say in their folder what they are.</param>
    public StorageLayout(ResourceCatalog builtIn)
    {
        _folders = builtIn.Resources.Select(resource => (resource.Type.Group, resource.Type.Plural)).Distinct().ToDictionary(
            resource => resource,
            resource => Special.TryGetValue(resource, out var special) ? special
                : resource.Group is "apiextensions.k8s.io" or "apiregistration.k8s.io" ? Custom(resource.Group, resource.Plural)
                : resource.Plural);
        // Events have two groups and one folder.
        _resources = _folders.GroupBy(folder => folder.Value).ToDictionary(folder => folder.Key, folder => folder.First().Key);
    }

    /// <summary>The root of a cluster whose keys these are: every one has the namespace <c>default</c>.</summary>
    public static string Root(IEnumerable<string> keys)
    {
        const string always = "/namespaces/default";
        var roots = keys.Where(key => key.EndsWith(always, StringComparison.Ordinal)).Select(key => key[..^always.Length]).ToArray();
        return roots.Length == 0 || roots.Contains(UsualRoot) ? UsualRoot : roots[0];
    }

    /// <summary>The folder of a resource, below the root.</summary>
    public string Folder(string group, string plural) => _folders.GetValueOrDefault((group, plural)) ?? Custom(group, plural);

    /// <summary>Whether an object is of a kind that Kubernetes has itself.</summary>
    public bool IsBuiltIn(ObjectKey key) => _folders.ContainsKey((key.Group, key.Plural));

    /// <summary>The object that a key stands for; null for what is none, such as the ranges of ports that are taken.</summary>
    public ObjectKey? Parse(string root, string key)
    {
        if (!key.StartsWith(root + "/", StringComparison.Ordinal))
        {
            return null;
        }

        var parts = key[(root.Length + 1)..].Split('/');
        return Resource(parts) is not var ((group, plural), length) ? null
            : (parts.Length - length) switch
            {
                1 => new ObjectKey(group, plural, null, parts[^1]),
                2 => new ObjectKey(group, plural, parts[^2], parts[^1]),
                _ => null,
            };
    }

    private static string Custom(string group, string plural) => $"{group}/{plural}";

    private ((string Group, string Plural) Resource, int Length)? Resource(string[] parts) =>
        parts.Length > 2 && _resources.TryGetValue(Custom(parts[0], parts[1]), out var two) ? (two, 2)
        : _resources.TryGetValue(parts[0], out var one) ? (one, 1)
        : parts.Length > 2 && parts[0].Contains('.', StringComparison.Ordinal) ? ((parts[0], parts[1]), 2)
        : null;
}
