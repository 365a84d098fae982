using System.Text.Json.Serialization;
using System.Text.Json;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Results;

namespace Daytwo.AgentApi.Joining;

/// <summary>
/// The cluster as its administrator described it: what <c>daytwo install --spec</c> wrote into the ConfigMap
/// <c>daytwo-joining/cluster</c>, and commands that change machines keep current. What machines, kubelets and agents say about themselves
/// counts only as far as it agrees with this.
/// </summary>
public sealed record RecordedCluster
{
    /// <summary>The key of the ConfigMap that is there if Daytwo has not built the cluster.</summary>
    public const string AdoptedKey = "adopted";

    private const int ApiPort = 6443;

    /// <summary>Where workers reach the API, when that is not port 6443 of the balancer.</summary>
    public string? Api { get; init; }

    public required RecordedMachine Balancer { get; init; }

    /// <summary>Further load balancers; null when there are none.</summary>
    public IReadOnlyList<RecordedMachine>? OtherBalancers { get; init; }

    /// <summary>Whether each node reaches the apiservers through a proxy of its own.</summary>
    public bool NodeProxy { get; init; }

    public required IReadOnlyList<RecordedMachine> Controllers { get; init; }

    public IReadOnlyList<RecordedMachine> Workers { get => field ?? []; init; }

    /// <summary>Machines with etcd and without kube-apiserver; null when there are none.</summary>
    public IReadOnlyList<RecordedMachine>? Etcd { get; init; }

    public required RecordedNetwork Network { get; init; }

    /// <summary>Whether Daytwo has not built the cluster. False, too, where an earlier release has described it.</summary>
    [JsonIgnore]
    public bool IsAdopted { get; init; }

    /// <summary>Further flags, by program; null when there are none.</summary>
    public IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>>? Flags { get; init; }

    /// <summary>The address or folder from which machines fetch binaries; null for their publishers.</summary>
    public string? Mirror { get; init; }

    /// <summary>The SHA-256 of binaries, by their name and release; null when the spec names none.</summary>
    public IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>>? Digests { get; init; }

    /// <summary>Where workers reach the API, such as <c>https://10.240.0.5:6443</c>.</summary>
    public string Server => Api ?? $"https://{Balancer.Address}:{ApiPort}";

    /// <summary>Every machine once. In an adopted cluster one machine may be several of these.</summary>
    public IEnumerable<RecordedMachine> Machines =>
        ((RecordedMachine[])[Balancer, .. Controllers, .. Workers, .. Etcd ?? [], .. OtherBalancers ?? []])
            .DistinctBy(machine => machine.Name, StringComparer.Ordinal);

    /// <summary>Those whose files are sealed if the cluster is adopted: all but the mere workers.</summary>
    [JsonIgnore]
    public IEnumerable<RecordedMachine> Sealing =>
        Controllers.Concat(Etcd ?? []).Append(Balancer).Concat(OtherBalancers ?? []).DistinctBy(machine => machine.Name);

    /// <summary>The machine with a name; null when the administrator named none like it.</summary>
    public RecordedMachine? Machine(string name) => Machines.FirstOrDefault(machine => machine.Name == name);

    /// <returns>Null when nobody has described the cluster yet.</returns>
    /// <exception cref="HostException">The ConfigMap was changed by hand and cannot be read.</exception>
    public static RecordedCluster? Read(ConfigMap? source)
    {
        if (source?.Data?.GetValueOrDefault(JoinOrder.Spec) is not { } text)
        {
            return null;
        }

        try
        {
            var cluster = JsonSerializer.Deserialize(text, JoiningJson.Default.RecordedCluster);
            return cluster is null ? null : cluster with { IsAdopted = source.Data.ContainsKey(AdoptedKey) };
        }
        catch (JsonException e)
        {
            throw new HostException(
                $"the ConfigMap {JoinOrder.Namespace}/{JoinOrder.Cluster} is damaged: {JoinOrder.Spec} does not describe a cluster "
                + $"(at {e.Path}, line {e.LineNumber + 1}). Write it again with 'daytwo install --spec cluster.yaml'",
                e);
        }
    }

    /// <inheritdoc cref="Read(ConfigMap?)"/>
    public static async Task<RecordedCluster?> Read(KubernetesClient client, CancellationToken ct)
    {
        var found = await client.Get(ConfigMap.Resource, JoinOrder.Namespace, JoinOrder.Cluster, ct).ConfigureAwait(false);
        return found.Error is { Kind: ApiErrorKind.NotFound } ? null : Read(found.Required());
    }
}

/// <summary>A machine of the cluster, by the name and address in the spec.</summary>
public sealed record RecordedMachine(string Name, string Address)
{
    /// <summary>Further DNS names and addresses that its certificates may have.</summary>
    public IReadOnlyList<string> Names { get => field ?? []; init; }
}

/// <summary>The address ranges of the cluster.</summary>
/// <param name="Pods">Each worker's range is a part of it.</param>
/// <param name="Services">The API's Service has its first address.</param>
/// <param name="Plugin"><c>bridge</c> where Daytwo connects the pods.</param>
public sealed record RecordedNetwork(string Pods, string Services, string? Plugin);
