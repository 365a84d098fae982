using Daytwo.Objects.Reading;

namespace Daytwo.Objects.History;

/// <summary>What a change made of an object.</summary>
/// <param name="Object">Null when it deleted the object.</param>
/// <param name="Clock">The time that the cluster's leases had last shown; null when that is not known.</param>
public sealed record ObjectState(long Revision, SavedObject? Object, DateTimeOffset? Clock)
{
    /// <summary>Whether the change was made at some revision up to this one: an object that a later snapshot no longer has.</summary>
    public bool IsLatest { get; init; }
}
