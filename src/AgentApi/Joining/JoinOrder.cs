using System.Text.Json;

namespace Daytwo.AgentApi.Joining;

/// <summary>What a new machine learns from its user data: which cluster it joins, and under what name.</summary>
/// <param name="Name">Its name in the cluster.</param>
/// <param name="Server">Where it reaches the API, such as <c>https://10.240.0.5:6443</c>.</param>
/// <param name="Authority">The certificate of the cluster's authority, PEM.</param>
/// <param name="Token">Logs in as the machine's own ServiceAccount, which may ask for its certificates and nothing else.</param>
public sealed record JoinOrder(string Name, string Server, string Authority, string Token)
{
    /// <summary>The namespace with a ServiceAccount for each machine that joins, and with what they need to know.</summary>
    public const string Namespace = "daytwo-joining";

    /// <summary>The ConfigMap in <see cref="Namespace"/> that describes the cluster.</summary>
    public const string Cluster = "cluster";

    /// <summary>The key in <see cref="Cluster"/> of the cluster's spec.</summary>
    public const string Spec = "cluster.yaml";

    /// <summary>The key in <see cref="Cluster"/> of the range that the addresses of pods are from; absent when another pod network chooses them.</summary>
    public const string Pods = "pods";

    /// <summary>On machines that EC2 may take back: the address of the metadata service that announces it.</summary>
    public const string SpotFile = OwnNames.Folder + "spot";

    /// <summary>The addresses of its pods; null when the pod network chooses them.</summary>
    public string? PodRange { get; init; }

    /// <summary>The release of kubelet and kube-proxy, such as <c>v1.36.3</c>.</summary>
    public required string Kubernetes { get; init; }

    /// <summary>The release of containerd; null for that of the cluster's spec.</summary>
    public string? Containerd { get; init; }

    /// <summary>Taints that its Node has from the start, as kubelet takes them: <c>key=value:NoSchedule</c>.</summary>
    public IReadOnlyList<string> Taints { get => field ?? []; init; }

    /// <summary>Further flags of kubelet, which win over those of the cluster's spec.</summary>
    public IReadOnlyDictionary<string, string> Kubelet { get => field ?? new Dictionary<string, string>(); init; }

    /// <summary>Whether EC2 may take the machine back.</summary>
    public bool Spot { get; init; }

    public string ToJson() => JsonSerializer.Serialize(this, JoiningJson.Default.JoinOrder);

    /// <exception cref="HostException">It is no such order.</exception>
    public static JoinOrder Read(string text)
    {
        try
        {
            return JsonSerializer.Deserialize(text, JoiningJson.Default.JoinOrder)!;
        }
        catch (JsonException e)
        {
            throw new HostException($"this does not say which cluster to join: {e.Message}", e);
        }
    }

    public override string ToString() => $"{Name} joins {Server}";
}
