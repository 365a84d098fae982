using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Operator.Hosts;

/// <summary>No kubelet may be of a newer minor release than the apiservers. A restore can take those back.</summary>
/// <param name="ApiServer">The release of the newest apiserver: the report of an older one may be from a machine that is gone.</param>
public sealed record KubeletSkew(string Node, Version Kubelet, Version ApiServer)
{
    public string Problem =>
        $"has kubelet v{Kubelet}, and Kubernetes supports none that is newer than kube-apiserver: a NodeUpgrade to v{ApiServer} takes it back";

    public static IEnumerable<KubeletSkew> Of(IEnumerable<Node> nodes, IEnumerable<Host> hosts)
    {
        var apiServer = hosts.Max(host => Parse(host.Program("kube-apiserver")?.Version));
        return from node in nodes
               let kubelet = Parse(node.Status?.NodeInfo?.KubeletVersion)
               where kubelet?.Minor > apiServer?.Minor
               select new KubeletSkew(node.Metadata.Name, kubelet!, apiServer!);
    }

    private static Version? Parse(string? release) => Version.TryParse(release?.TrimStart('v'), out var version) ? version : null;
}
