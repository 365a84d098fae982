using System.Text.Json.Nodes;

namespace Daytwo.Cli.Clusters;

/// <summary>Adds a new login to what a kubeconfig holds.</summary>
/// <remarks>
/// Guarantee: no entry goes, and no address of a real cluster changes. Only the CA of this same cluster is replaced, and an earlier
/// certificate of the same user for it.
/// </remarks>
/// <param name="fresh">Has one cluster, one user and one context.</param>
internal sealed class KubeconfigMerge(KubeconfigDocument file, KubeconfigDocument fresh)
{
    private readonly KubeconfigEntry _cluster = fresh.Clusters[0];
    private readonly KubeconfigEntry _context = fresh.Contexts[0];
    private readonly KubeconfigEntry _user = fresh.Users[0];

    /// <summary>The clusters of the file that trust a CA of this one, with that of the current context first.</summary>
    public IReadOnlyList<KubeconfigEntry> Known =>
    [
        .. file.Clusters
            .Where(cluster => file.Authorities(cluster).Overlaps(fresh.Authorities(_cluster)))
            .OrderByDescending(cluster => cluster.Name == file.CurrentContext?["cluster"]),
    ];

    /// <summary>Clusters with this one's name and other CAs: itself with an earlier CA, a predecessor, or another cluster.</summary>
    public IReadOnlyList<KubeconfigEntry> Namesakes => [.. file.Clusters.Except(Known).Where(cluster => IsNamesake(cluster.Name))];

    /// <param name="address">The cluster of the file whose address the login uses; null for its own address.</param>
    /// <returns>The name of the login's context.</returns>
    public string Add(KubeconfigEntry? address)
    {
        var becomesCurrent = MayChangeCurrent(address);
        var cluster = Cluster(address);
        var context = file.Contexts
            .Where(one => one["cluster"] == cluster.Name && IsEarlierLogin(one))
            .OrderByDescending(one => one.Name == file.CurrentName)
            .FirstOrDefault();
        if (context is null)
        {
            var user = file.Add("user", _user.Name, _user.Body);
            context = file.Add("context", _context.Name, new JsonObject { ["cluster"] = cluster.Name, ["user"] = user.Name });
        }
        else
        {
            file.UserOf(context)!.Update(_user);
        }

        if (becomesCurrent)
        {
            file.CurrentName = context.Name;
        }

        return context.Name;
    }

    /// <summary>For an API that is new at every start: replaces the login to an earlier one, and its address.</summary>
    /// <returns>The name of the login's context.</returns>
    public string AddTemporary()
    {
        var earlier = file.Contexts.FirstOrDefault(context => file.CertificateOf(context) == fresh.CertificateOf(_context));
        if (earlier is null || file.ClusterOf(earlier) is not { } cluster || !IsNamesake(cluster.Name))
        {
            return Add(null);
        }

        cluster.Update(_cluster);
        file.UserOf(earlier)!.Update(_user);
        return earlier.Name;
    }

    private KubeconfigEntry Cluster(KubeconfigEntry? address)
    {
        if (address is null)
        {
            return file.Add("cluster", _cluster.Name, _cluster.Body);
        }

        var cluster = Known.Contains(address) ? address : file.Add("cluster", _cluster.Name, address.Body);
        if (!file.Authorities(cluster).SetEquals(fresh.Authorities(_cluster)))
        {
            cluster.Body.Remove(KubeconfigDocument.AuthorityFile);
            cluster.Body.Remove("insecure-skip-tls-verify");
            cluster.Body[KubeconfigDocument.AuthorityData] = _cluster[KubeconfigDocument.AuthorityData];
        }

        return cluster;
    }

    /// <summary>The same user, whose certificate no other cluster of the file uses.</summary>
    private bool IsEarlierLogin(KubeconfigEntry context) =>
        file.CertificateOf(context)?.Subject == fresh.CertificateOf(_context)?.Subject
        && file.Contexts.Where(other => other["user"] == context["user"]).All(other => other["cluster"] == context["cluster"]);

    /// <summary>kubectl must not turn to this cluster while its user works with another one.</summary>
    private bool MayChangeCurrent(KubeconfigEntry? address)
    {
        if (file.CurrentContext is not { } current || file.ClusterOf(current) is not { } cluster)
        {
            return file.CurrentName.Length == 0;
        }

        if (cluster == address || Known.Contains(cluster))
        {
            return true;
        }

        // A predecessor had this cluster's address, or this file to itself.
        var isOwnFile = file.Clusters.All(one => IsNamesake(one.Name));
        return IsNamesake(cluster.Name) && (isOwnFile || cluster["server"] == _cluster["server"]);
    }

    /// <summary>Its name, or one that <see cref="KubeconfigDocument.Add"/> makes of it.</summary>
    private bool IsNamesake(string name) => name == _cluster.Name
        || (name.StartsWith(_cluster.Name + "-", StringComparison.Ordinal) && uint.TryParse(name.AsSpan(_cluster.Name.Length + 1), out _));
}
