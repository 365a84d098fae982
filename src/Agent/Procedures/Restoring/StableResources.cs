using System.Text;
using Daytwo.Agent.Procedures.KeyRotation;
using Daytwo.AgentApi.Restoring;

namespace Daytwo.Agent.Procedures.Restoring;

/// <summary>The resources that are stable in Kubernetes v1.35, except events.</summary>
/// <remarks>What is left of another API may never be read again, so its plain text must not prevent a restore.</remarks>
internal static class StableResources
{
    public static readonly StoredResource[] All =
    [
        .. Group("", "configmaps", "endpoints", "limitranges", "namespaces", "nodes", "persistentvolumeclaims", "persistentvolumes"),
        .. Group("", "pods", "podtemplates", "replicationcontrollers", "resourcequotas", "secrets", "serviceaccounts", "services"),
        .. Group("admissionregistration.k8s.io", "mutatingwebhookconfigurations", "validatingwebhookconfigurations"),
        .. Group("admissionregistration.k8s.io", "validatingadmissionpolicies", "validatingadmissionpolicybindings"),
        .. Group("apiextensions.k8s.io", "customresourcedefinitions"),
        .. Group("apiregistration.k8s.io", "apiservices"),
        .. Group("apps", "controllerrevisions", "daemonsets", "deployments", "replicasets", "statefulsets"),
        .. Group("autoscaling", "horizontalpodautoscalers"),
        .. Group("batch", "cronjobs", "jobs"),
        .. Group("certificates.k8s.io", "certificatesigningrequests"),
        .. Group("coordination.k8s.io", "leases"),
        .. Group("discovery.k8s.io", "endpointslices"),
        .. Group("flowcontrol.apiserver.k8s.io", "flowschemas", "prioritylevelconfigurations"),
        .. Group("networking.k8s.io", "ingressclasses", "ingresses", "ipaddresses", "networkpolicies", "servicecidrs"),
        .. Group("node.k8s.io", "runtimeclasses"),
        .. Group("policy", "poddisruptionbudgets"),
        .. Group("rbac.authorization.k8s.io", "clusterrolebindings", "clusterroles", "rolebindings", "roles"),
        .. Group("resource.k8s.io", "deviceclasses", "resourceclaims", "resourceclaimtemplates", "resourceslices"),
        .. Group("scheduling.k8s.io", "priorityclasses"),
        .. Group("storage.k8s.io", "csidrivers", "csinodes", "csistoragecapacities", "storageclasses"),
        .. Group("storage.k8s.io", "volumeattachments", "volumeattributesclasses"),
    ];

    private static readonly byte[][] Folders =
        [.. All.Select(resource => Encoding.UTF8.GetBytes(StoredObjects.FolderOf(resource.Group, resource.Plural) + "/"))];

    /// <param name="path">A key of etcd, without the prefix of all keys.</param>
    public static StoredResource? Of(ReadOnlySpan<byte> path)
    {
        for (var index = 0; index < Folders.Length; index++)
        {
            if (path.StartsWith(Folders[index]))
            {
                return All[index];
            }
        }

        return null;
    }

    private static IEnumerable<StoredResource> Group(string group, params string[] plurals) =>
        plurals.Select(plural => new StoredResource(group, plural));
}
