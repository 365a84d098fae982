using Daytwo.Cloud.Placement.Pods;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Cloud.Placement.Sites;

/// <summary>Where pods may run, as far as neither room nor other waiting pods decide it.</summary>
internal sealed class Suitability
{
    private readonly SiteTable _sites;
    private readonly IReadOnlyDictionary<string, NodeSelector> _volumes;
    private readonly IReadOnlyList<(HostPort[] Ports, SiteSet Sites)> _daemonPorts;

    /// <param name="daemons">DaemonSets as kinds of pods, with the sites where they run.</param>
    public Suitability(SiteTable sites, PlacementRequest request, IEnumerable<(PodKind Kind, SiteSet Sites)> daemons)
    {
        (_sites, _volumes) = (sites, request.Volumes);
        _daemonPorts = [.. daemons.Where(daemon => daemon.Kind.Ports.Length > 0).Select(daemon => (daemon.Kind.Ports, daemon.Sites))];
        Open = sites.Everywhere.Copy();
        for (var node = 0; node < sites.Nodes; node++)
        {
            if (request.Nodes[node].Status?.Ready != true || request.Nodes[node].Spec?.Unschedulable == true)
            {
                Open.Remove(node);
            }
        }
    }

    /// <summary>All but nodes that are cordoned or not ready. Not to be changed.</summary>
    public SiteSet Open { get; }

    public SiteSet Of(PodKind kind) =>
        Tolerated(kind).Keep(Open).Keep(Selected(kind)).Keep(ReachingVolumes(kind)).Keep(WithPorts(kind));

    public SiteSet Tolerated(PodKind kind) => _sites.Tolerated(kind.Example.Spec?.Tolerations);

    public SiteSet Selected(PodKind kind) => _sites.Selected(kind.Example.Spec);

    /// <summary>Where all volumes can be used that the pods' claims have or will get.</summary>
    public SiteSet ReachingVolumes(PodKind kind)
    {
        var reaching = _sites.Everywhere;
        foreach (var volume in kind.Example.Spec?.Volumes ?? [])
        {
            if (KeyOf(volume, kind.Namespace) is { } key && _volumes.TryGetValue(key, out var selector))
            {
                reaching = _sites.Selected(selector).Keep(reaching);
            }
        }

        return reaching;
    }

    /// <summary>Where no DaemonSet takes a port that the pods want.</summary>
    public SiteSet WithPorts(PodKind kind)
    {
        var free = _sites.Everywhere;
        foreach (var (_, sites) in _daemonPorts.Where(daemon => kind.Ports.Any(port => daemon.Ports.Any(port.Clashes))))
        {
            free = free.Copy().Drop(sites);
        }

        return free;
    }

    private static string? KeyOf(PodVolume volume, string @namespace) =>
        volume.PersistentVolumeClaim?.ClaimName is { } claim ? $"{@namespace}/{claim}" : volume.ClaimTemplate()?.Spec?.StorageClassName;
}
