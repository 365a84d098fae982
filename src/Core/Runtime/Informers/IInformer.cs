using Daytwo.Kubernetes.Objects;

namespace Daytwo.Runtime.Informers;

/// <summary>What is known of an informer without knowing its objects' type.</summary>
public interface IInformer
{
    ResourceType Type { get; }

    /// <summary>True once the store has held everything for the first time.</summary>
    bool Synced { get; }

    /// <summary>Why the collection cannot be followed at the moment; null while it can.</summary>
    string? Failure { get; }

    /// <summary>The <see cref="ObjectMeta.Unreadable"/> of an object; null when it can be read, or there is none.</summary>
    string? FaultOf(ObjectKey key);

    /// <summary>Ends when <see cref="Synced"/>; throws when cancelled before.</summary>
    Task WaitForSync(CancellationToken ct);

    /// <summary>Follows the collection until cancelled. Never ends by itself; failures are retried forever.</summary>
    Task Run(CancellationToken ct);

    /// <summary>Whether objects of that kind and namespace are followed, as far as known without selectors.</summary>
    bool Covers(ResourceType type, string? ns);

    /// <summary>Says when a version we wrote has come back.</summary>
    Visibility Visibility { get; }

    /// <summary>Calls back once the object we deleted is gone from the store, or marked there as being deleted.</summary>
    void WhenDeletionSeen(ObjectKey key, string uid, Action seen);
}
