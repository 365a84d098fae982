using Daytwo.AgentApi.Joining;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Operator.Hosts;

/// <summary>The certificates of the cluster's authority, as Kubernetes gives them to every namespace.</summary>
internal static class ClusterAuthority
{
    public const string Source = JoinOrder.Namespace + "/kube-root-ca.crt";

    /// <returns>PEM; null when kube-controller-manager has not written them.</returns>
    public static async Task<string?> Read(KubernetesClient client, CancellationToken ct) =>
        (await client.Get(ConfigMap.Resource, JoinOrder.Namespace, "kube-root-ca.crt", ct)).Required().Data?.GetValueOrDefault("ca.crt");
}
