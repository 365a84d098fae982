using Daytwo.Kubernetes.Objects;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Queue;

namespace Daytwo.Runtime.Controllers;

/// <param name="keys">Which keys an object concerns. A change concerns those of the object before it, too.</param>
internal sealed class Watch<T>(Informer<T> informer, Func<T, IEnumerable<ObjectKey>> keys, ChangePredicate<T>? predicate) : IWatch
    where T : class, IObject
{
    public IInformer Informer => informer;

    public void Subscribe(Action<ObjectKey, QueuePriority> wanted) => informer.Subscribe(change =>
    {
        if (predicate is not null && change.IsComparable && !predicate(change))
        {
            return;
        }

        var priority = change.Initial ? QueuePriority.Initial : QueuePriority.Normal;
        Give(change.Before, priority, wanted);
        Give(change.After, priority, wanted);
    });

    public void All(Action<ObjectKey, QueuePriority> wanted)
    {
        foreach (var known in informer.Store.List())
        {
            Give(known, QueuePriority.Initial, wanted);
        }
    }

    private void Give(T? value, QueuePriority priority, Action<ObjectKey, QueuePriority> wanted)
    {
        if (value is null)
        {
            return;
        }

        foreach (var key in keys(value))
        {
            wanted(key, priority);
        }
    }
}

/// <summary>The watch of the controller's own kind: an object's key is its own.</summary>
internal sealed class SelfWatch<T>(Informer<T> informer, ChangePredicate<T>? predicate) : IWatch where T : class, IObject
{
    public IInformer Informer => informer;

    public void Subscribe(Action<ObjectKey, QueuePriority> wanted) => informer.Subscribe(change =>
    {
        if (predicate is null || !change.IsComparable || predicate(change))
        {
            wanted(ObjectKey.Of(change.Object), change.Initial ? QueuePriority.Initial : QueuePriority.Normal);
        }
    });

    public void All(Action<ObjectKey, QueuePriority> wanted)
    {
        foreach (var known in informer.Store.List())
        {
            wanted(ObjectKey.Of(known), QueuePriority.Initial);
        }
    }
}

/// <summary>One informer's changes, turned into keys of a controller.</summary>
internal interface IWatch
{
    IInformer Informer { get; }

    /// <summary>Gives the keys of every change from now on.</summary>
    void Subscribe(Action<ObjectKey, QueuePriority> wanted);

    /// <summary>Gives the keys of everything known now.</summary>
    void All(Action<ObjectKey, QueuePriority> wanted);
}
