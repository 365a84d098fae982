using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;

namespace Daytwo.Cli.CommandLine;

/// <summary>A cluster may have only some of Daytwo's kinds.</summary>
internal static class OptionalKinds
{
    /// <summary>All objects of a kind; none where it is not installed. Any other refusal is an exception.</summary>
    public static async Task<IReadOnlyList<T>> ListIfInstalled<T>(this KubernetesClient client, Resource<T> kind, CancellationToken ct)
        where T : class, IObject =>
        (await client.List(kind, new ListRequest(), ct)).OrNull()?.All ?? [];
}
