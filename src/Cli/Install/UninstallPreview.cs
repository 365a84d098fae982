using Daytwo.Bootstrap.Spec;
using Daytwo.Crds;
using Daytwo.Display;
using Daytwo.Install;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Cli.Install;

/// <summary>What an uninstall takes away, short enough to be read before the answer. <c>--dry-run</c> lists every object.</summary>
internal static class UninstallPreview
{
    private const int MostNames = 10;

    /// <param name="adopted">The cluster whose agents go, too; null when they stay.</param>
    /// <returns>No line when there is nothing to delete.</returns>
    public static List<string> Of(Installation found, bool keepsNamespace, ClusterSpec? adopted)
    {
        var namespaces = found.Objects.Where(one => one.Type == Namespace.Resource.Type).ToArray();
        // The objects of snapshots only mirror the store, which stays.
        var written = found.Objects.Where(one => one.Type.Group == Kinds.Group && one.Type != Kinds.EtcdSnapshots.Type).ToArray();
        List<string> lines = [.. written.GroupBy(one => one.Type.Kind, (kind, objects) => $"{kind}: {Names(objects)}")];
        if (found.Objects.Count - namespaces.Length - written.Length is > 0 and var rest)
        {
            lines.Add($"the operator with its CRDs, roles and policies: {Human.Count(rest, "object")}, which --dry-run lists");
        }

        if (namespaces.Length > 0 && !keepsNamespace)
        {
            lines.Add($"namespaces, with all their Secrets: {Names(namespaces)}");
            lines.AddRange(found.Settings.Select(name => $"{name} in {Kinds.SecretsNamespace}"));
        }

        if (adopted is not null)
        {
            lines.Add($"the agents of {string.Join(", ", adopted.Machines.Select(machine => machine.Name))}");
        }

        return lines;
    }

    private static string Names(IEnumerable<InstalledObject> objects)
    {
        string[] names = [.. objects.Select(one => one.Metadata.Name)];
        return string.Join(", ", names.Take(MostNames)) + (names.Length > MostNames ? $" and {names.Length - MostNames} more" : "");
    }
}
