namespace Daytwo.Cloud;

/// <summary>
/// What the Node of an instance says about it, as the cloud provider of Kubernetes writes it. Storage drivers and load balancers look for
/// it.
/// </summary>
public static class NodeIdentity
{
    public static string ProviderId(string? zone, string? instance) => $"aws:///{zone}/{instance}";

    public static IReadOnlyDictionary<string, string> Labels(string type, string zone, string region) => new Dictionary<string, string>
    {
        ["node.kubernetes.io/instance-type"] = type,
        ["topology.kubernetes.io/zone"] = zone,
        ["topology.kubernetes.io/region"] = region,
        // Pods of older manifests select these.
        ["beta.kubernetes.io/instance-type"] = type,
        ["failure-domain.beta.kubernetes.io/zone"] = zone,
        ["failure-domain.beta.kubernetes.io/region"] = region,
    };
}
