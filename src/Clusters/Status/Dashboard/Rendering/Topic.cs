using Daytwo.Crds;
using Daytwo.Display;
using Daytwo.Kubernetes.Objects;
using Daytwo.Status.Dashboard.Pages;

namespace Daytwo.Status.Dashboard.Rendering;

/// <summary>An entry of the menu, with its page and the pages of its objects.</summary>
/// <param name="Path">The first part of their addresses.</param>
/// <param name="Icon">An SVG path in a square of 16 units.</param>
internal sealed record Topic(string Path, string Title, Func<ClusterView, Html> Page, string Icon)
{
    private const int Most = 300;

    public static IReadOnlyList<Topic> All { get; } =
    [
        new("", "Overview", OverviewPage.Of, "M2 2h5v5H2zM9 2h5v5H9zM2 9h5v5H2zM9 9h5v5H9z"),
        new Topic("machines", "Machines", MachinesPage.Of, "M2 2.5h12V7H2zM2 9h12v4.5H2zM4.5 4.75h.5M4.5 11.25h.5")
            .With(Kinds.Hosts, objects => objects.Hosts, MachinePage.Of),
        new("etcd", "etcd", EtcdPage.Of, "M3 4a5 2 0 0 0 10 0A5 2 0 0 0 3 4v8a5 2 0 0 0 10 0V4M3 8a5 2 0 0 0 10 0"),
        new Topic("backups", "Backups", view => BackupSection.Of(view, Most), "M2 3h12v3H2zM3 6v7h10V6M6.5 9h3")
            .With(Kinds.EtcdBackups, objects => objects.EtcdBackups, BackupPage.Of),
        new("certificates", "Certificates", CertificatesPage.Of, "M3 7h10v7H3zM5 7V5a3 3 0 0 1 6 0v2"),
        new Topic("rotations", "Rotations", view => RotationSection.Of(view, Most), "M13 6a5.3 5.3 0 1 0 0 4M13.5 2v4h-4")
            .With(Kinds.CertRotations, objects => objects.CertRotations, RotationPage.Of),
        new Topic("upgrades", "Upgrades", view => UpgradeSection.Of(view, Most), "M8 11V2M4 6l4-4 4 4M3 14h10")
            .With(Kinds.NodeUpgrades, objects => objects.NodeUpgrades, UpgradePage.Of),
        new Topic("pools", "Node pools", view => PoolSection.Of(view, Most), "M8 2l6 3-6 3-6-3zM2 8l6 3 6-3M2 11l6 3 6-3")
            .With(Kinds.NodePools, objects => objects.NodePools, PoolPage.Of),
        new Topic("rules", "Rules", view => RuleSection.Of(view, Most), "M8 2l5 2v4q0 4-5 6-5-2-5-6V4z")
            .With(Kinds.AdmissionRules, objects => objects.AdmissionRules, RulePage.Of),
        new("events", "Events", EventsPage.Of, "M1 8h3l2-5 4 10 2-5h3"),
        new("operator", "Operator", OperatorPage.Of, "M2 5h12M2 11h12M6 3v4M10 9v4"),
    ];

    /// <summary>Null for a topic whose objects have no pages.</summary>
    public string? Kind { get; private init; }

    /// <summary>The page of the object with a name, or why there is none.</summary>
    public Func<ClusterView, string, Html>? ObjectPage { get; private init; }

    private Func<ClusterObjects, IEnumerable<IObject>> Objects { get; init; } = _ => [];

    /// <summary>Where an object, or the subject of a concern, is shown. Null when only the overview shows it.</summary>
    public static string? AddressOf(string? kind, string? name) => (kind, name) switch
    {
        (null, _) => null,
        ("Node" or nameof(HostTask) or nameof(NodeClaim), _) => AddressOf(nameof(Host), name),
        (OperatorState.Kind, _) => "operator",
        (Concern.Cluster, "etcd" or "backups") => name,
        _ => All.FirstOrDefault(topic => topic.Kind == kind) is { } topic ? $"{topic.Path}/{name}" : null,
    };

    public IEnumerable<string> Addresses(ClusterObjects objects) => [Path, .. Objects(objects).Select(item => $"{Path}/{item.Metadata.Name}")];

    /// <summary>Everybody needs backups. The other kinds are in the menu once they have an object.</summary>
    public bool IsInUse(ClusterView view) => Kind is null or nameof(EtcdBackup) or nameof(Host) || Objects(view.Objects).Any();

    public bool IsConcerned(Concern concern) => Path switch
    {
        "" => concern.Cause is null,
        "certificates" => concern.Reason == ConcernReasons.Expiring,
        "etcd" when concern is { Part: "etcd" or "etcd disk" } or { Reason: ConcernReasons.EtcdUnhealthy } => true,
        _ => AddressOf(concern.Kind, concern.Name)?.Split('/')[0] == Path,
    };

    private Topic With<T>(Resource<T> kind, Func<ClusterObjects, Listed<T>> list, Func<ClusterView, T, Html> page)
        where T : class, IObject
    {
        return this with { Kind = kind.Type.Kind, Objects = objects => list(objects).Items, ObjectPage = Render };

        Html Render(ClusterView view, string name)
        {
            var listed = list(view.Objects);
            if (listed.Items.FirstOrDefault(item => item.Metadata.Name == name) is { } found)
            {
                return page(view, found);
            }

            var why = Parts.Unread(listed, kind.Type.Plural) ?? Parts.Calm($"There is no {kind.Type.Kind} {name}. It may have been deleted.");
            return Html.From($"<h1>{name}</h1>{why}");
        }
    }
}
