using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;

namespace Daytwo.Objects.Recovery;

/// <summary>What to recover.</summary>
/// <param name="Objects">As they were, with the Namespaces they were in.</param>
public sealed record RecoveryRequest(IReadOnlyList<SavedObject> Objects)
{
    /// <summary>The namespace to recover into; null for the one where they were.</summary>
    public string? Into { get; init; }

    /// <summary>Whether objects that exist become what they were.</summary>
    public bool Overwrite { get; init; }

    /// <summary>Whether the workloads of a copy run.</summary>
    public bool Start { get; init; }

    /// <summary>The original that the namespace of a copy is marked with; null for no mark.</summary>
    public string? CopyOf { get; init; }

    /// <summary>The last revision at which each object was as it is given.</summary>
    public IReadOnlyDictionary<ObjectKey, long> Moments { get; init; } = new Dictionary<ObjectKey, long>();

    /// <summary>Later states that were taken for the work of a teardown.</summary>
    public IReadOnlyDictionary<ObjectKey, SavedObject> PassedOver { get; init; } = new Dictionary<ObjectKey, SavedObject>();

    /// <summary>Objects that are recovered for the sake of another, and only when both are gone, each with that other.</summary>
    public IReadOnlyDictionary<ObjectKey, ObjectKey> Attendants { get; init; } = new Dictionary<ObjectKey, ObjectKey>();

    /// <summary>The <see cref="RecoveryMark"/> that a namespace is created with, by its name.</summary>
    public IReadOnlyDictionary<string, string> Marks { get; init; } = new Dictionary<string, string>();
}
