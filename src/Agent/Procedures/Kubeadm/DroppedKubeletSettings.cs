using System.Text.Json.Nodes;
using Daytwo.Agent.Machines.Kubeadm;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Kubeadm;
using Daytwo.Kubernetes.Yaml;

namespace Daytwo.Agent.Procedures.Kubeadm;

/// <summary>Finds what is in kubelet's configuration on this machine, and not in the cluster's. An upgrade writes the file anew.</summary>
internal static class DroppedKubeletSettings
{
    /// <summary>kubeadm sets them for each machine.</summary>
    private static readonly string[] OfMachine = ["apiVersion", "kind", "containerRuntimeEndpoint", "resolvConf"];

    /// <param name="own">The text of the machine's file.</param>
    /// <param name="shared">That in the ConfigMap <c>kubelet-config</c>.</param>
    /// <param name="patches">The text of the machine's patches. A field that they name counts as kept.</param>
    /// <exception cref="HostException">One of them is not valid.</exception>
    public static IEnumerable<KubeadmFinding> Of(string own, string shared, string patches)
    {
        var next = Document(shared, "the ConfigMap kubelet-config");
        return
            from field in Document(own, KubeadmInstall.KubeletConfiguration)
            where !OfMachine.Contains(field.Key) && !patches.Contains(field.Key, StringComparison.Ordinal)
            where IsLost(field.Value, next[field.Key])
            select new KubeadmFinding(
                $"Dropped/kubelet/{field.Key}",
                $"{KubeadmInstall.KubeletConfiguration} sets {field.Key}, and kubeadm would {(next[field.Key] is null ? "drop it" : "give it another value")}. "
                + "For all machines, set it with 'kubectl -n kube-system edit configmap kubelet-config'. "
                + $"For this one alone, put it into {KubeadmPatches.Folder}/kubeletconfiguration.yaml");
    }

    /// <summary>Each release of kubeadm writes other fields with empty values, and those mean nothing.</summary>
    private static bool IsLost(JsonNode? own, JsonNode? next) => own switch
    {
        JsonObject fields => fields.Any(field => IsLost(field.Value, (next as JsonObject)?[field.Key])),
        null => false,
        JsonValue when next is null => own.ToString() is not ("" or "0" or "0s"),
        JsonValue => own.ToString() != next.ToString(),
        _ => !JsonNode.DeepEquals(own, next),
    };

    private static JsonObject Document(string text, string name)
    {
        try
        {
            return YamlReader.ReadAll(text, name) is [JsonObject document, ..] ? document : throw new HostException($"{name} is empty");
        }
        catch (YamlSyntaxException e)
        {
            throw new HostException(e.Message, e);
        }
    }
}
