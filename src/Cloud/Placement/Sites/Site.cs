using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Cloud.Placement.Sites;

/// <summary>Something a pod can run on: a node, a coming machine, or one that can be bought.</summary>
/// <param name="Name">Null for what can be bought.</param>
/// <param name="Labels">Its own.</param>
/// <param name="Pool">Null for nodes. Its labels count where there are no own ones.</param>
/// <param name="Offering">Null for nodes.</param>
internal sealed record Site(
    string? Name, IReadOnlyDictionary<string, string>? Labels, IReadOnlyList<Taint> Taints, Pool? Pool, Offering? Offering)
{
    public const string Hostname = "kubernetes.io/hostname";

    /// <summary>A machine that is not bought yet will have the label, with a value that no pod can name.</summary>
    private string HostnameLabel => Name ?? "(new machine)";

    public static Site Of(Node node) => new(node.Metadata.Name, node.Metadata.Labels, node.Spec?.Taints ?? [], null, null);

    public static Site Of(Pool pool, Offering offering, string? name = null) => new(name, offering.Labels, pool.Taints, pool, offering);

    public string? Label(string key) =>
        Labels?.GetValueOrDefault(key) ?? Pool?.Labels.GetValueOrDefault(key) ?? (key == Hostname ? HostnameLabel : null);
}
