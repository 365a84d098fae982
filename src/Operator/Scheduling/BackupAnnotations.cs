using System.Text.Json.Nodes;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;

namespace Daytwo.Operator.Scheduling;

/// <summary>Annotations ask an EtcdBackup for something without changing its spec, which may be in Git.</summary>
public static class BackupAnnotations
{
    /// <param name="manager">Who asks, as the field manager. Its earlier annotations go.</param>
    public static ValueTask<ApiResult<EtcdBackup>> Apply(
        KubernetesClient client, EtcdBackup backup, JsonObject annotations, string manager, CancellationToken ct)
    {
        var body = new JsonObject
        {
            ["apiVersion"] = Kinds.ApiVersion,
            ["kind"] = Kinds.EtcdBackups.Type.Kind,
            ["metadata"] = new JsonObject { ["name"] = backup.Metadata.Name, ["uid"] = backup.Metadata.Uid, ["annotations"] = annotations },
        };
        var request = new ApplyRequest(manager, Force: true);
        return client.Apply(Kinds.EtcdBackups, null, backup.Metadata.Name, body, KubernetesJson.Default.JsonObject, request, ct);
    }
}
