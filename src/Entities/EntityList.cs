using k8s;
using k8s.Models;

namespace Daytwo.Entities;

/// <summary>A list for <c>GenericClient.ListAsync</c>, which does not take the library's own <see cref="KubernetesList{T}"/>.</summary>
public sealed class EntityList<T> : KubernetesObject, IKubernetesObject<V1ListMeta>, IItems<T>
    where T : IKubernetesObject<V1ObjectMeta>
{
    public V1ListMeta Metadata { get; set; } = new();

    public IList<T> Items { get; set; } = [];
}
