using System.Text.Json.Nodes;
using Daytwo.Objects.Layout;

namespace Daytwo.Objects.Reading;

/// <summary>An object as a snapshot has it.</summary>
/// <param name="Revision">Of its last change, which the API shows as resourceVersion.</param>
/// <param name="Json">The object in the version it is stored in; null when it cannot be read.</param>
/// <param name="Obstacle">Why it cannot be read, to follow "is"; null when it can.</param>
public sealed record SavedObject(ObjectKey Key, long Revision, JsonObject? Json, string? Obstacle)
{
    /// <summary>Whether a key of kube-apiserver would make it readable.</summary>
    public bool NeedsKey { get; init; }

    /// <summary>Whether its last change created it.</summary>
    public required bool IsNew { get; init; }

    /// <summary>Whether somebody has asked for its deletion, which finalizers or its content still delay.</summary>
    public bool IsTerminating => Json?["metadata"]?["deletionTimestamp"] is not null;
}
