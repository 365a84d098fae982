namespace Daytwo.Kubernetes.Results;

/// <summary>One event of a watch.</summary>
/// <param name="Object">
/// The object of Added, Modified and Deleted; null otherwise. It may have <see cref="Objects.ObjectMeta.Unreadable"/>.
/// </param>
/// <param name="Error">The refusal of Error; null otherwise. No event follows it.</param>
/// <param name="InitialEventsEnd">True on the bookmark that ends the initial events of a watch list.</param>
/// <param name="ResourceVersion">Where a later watch continues; empty on Error.</param>
public readonly record struct WatchEvent<T>(
    WatchEventType Type, T? Object, ApiError? Error, bool InitialEventsEnd, string ResourceVersion = "")
    where T : class;

public enum WatchEventType
{
    Added,
    Modified,
    Deleted,

    /// <summary>No object changed; everything up to the event's resourceVersion has been sent.</summary>
    Bookmark,

    /// <summary>The watch is over and why; with kind Expired, list again.</summary>
    Error,
}
