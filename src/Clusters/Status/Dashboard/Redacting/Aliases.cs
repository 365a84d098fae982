using Daytwo.Crds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Status.Dashboard.Redacting;

/// <summary>What objects are called instead of their names. Whatever refers to an object uses the same alias, so links work.</summary>
internal sealed class Aliases
{
    private readonly Dictionary<string, string> _names = new(StringComparer.Ordinal);

    public Aliases(ClusterObjects objects)
    {
        Number(nameof(Host), "machine", [.. objects.Hosts.Items, .. objects.Nodes.Items, .. objects.Heartbeats.Items]);
        Number(nameof(EtcdBackup), "backup", objects.EtcdBackups.Items);
        Number(nameof(NodeUpgrade), "upgrade", objects.NodeUpgrades.Items);
        Number(nameof(CertRotation), "rotation", objects.CertRotations.Items);
        Number(nameof(NodePool), "pool", objects.NodePools.Items);
        Number(nameof(AdmissionRule), "rule", objects.AdmissionRules.Items);
    }

    public string Of(string? machine) => _names.GetValueOrDefault($"{nameof(Host)}/{machine}", "a machine");

    public string Of(string? kind, string? name) => kind is "Node" or nameof(HostTask) or nameof(NodeClaim)
        ? Of(name)
        : _names.GetValueOrDefault($"{kind}/{name}", "(name left out)");

    private void Number(string kind, string noun, IEnumerable<IObject> objects)
    {
        var number = 0;
        foreach (var name in objects.Select(item => item.Metadata.Name).Distinct().Order(StringComparer.Ordinal))
        {
            _names[$"{kind}/{name}"] = $"{noun}-{++number}";
        }
    }
}
