using System.Text.Json.Serialization;
using k8s;
using k8s.Models;

namespace Daytwo.Entities;

/// <summary>An object of one of Daytwo's kinds, as KubernetesClient sends and reads it.</summary>
public abstract class Entity<TSpec, TStatus> : KubernetesObject, IKubernetesObject<V1ObjectMeta>, ISpec<TSpec>, IStatus<TStatus>
    where TSpec : class, new()
    where TStatus : class, new()
{
    // GenericClient does not fill in apiVersion and kind, and the API refuses an object without them.
    private protected Entity() => this.Initialize();

    public V1ObjectMeta Metadata { get; set; } = new();

    [JsonConverter(typeof(CrdsJsonConverter))]
    public TSpec Spec { get; set; } = new();

    /// <summary>Empty until Daytwo has reported. The API ignores it when the object is created or replaced.</summary>
    [JsonConverter(typeof(CrdsJsonConverter))]
    public TStatus Status { get; set; } = new();
}
