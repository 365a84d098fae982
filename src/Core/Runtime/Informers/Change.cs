using Daytwo.Kubernetes.Objects;

namespace Daytwo.Runtime.Informers;

/// <summary>One change of a store.</summary>
/// <param name="Before">The object as it was; null when it is new.</param>
/// <param name="After">The object as it is; null when it is gone.</param>
/// <param name="Initial">Whether it came with the first list, so that nothing need have happened to the object.</param>
public readonly record struct Change<T>(T? Before, T? After, bool Initial) where T : class, IObject
{
    /// <summary>
    /// Whether it came with a later list, after changes went unseen. The API's data may have been restored from a backup meanwhile: then an
    /// equal generation does not mean an equal spec.
    /// </summary>
    public bool AfterGap { get; init; }

    /// <summary>The newest known state.</summary>
    public T Object => After ?? Before!;

    public bool IsAdded => Before is null;

    public bool IsDeleted => After is null;

    /// <summary>Whether the two states show what has changed.</summary>
    internal bool IsComparable => !AfterGap && Before?.Metadata.Unreadable is null && After?.Metadata.Unreadable is null;
}
