namespace Daytwo.Runtime.Election;

/// <summary>What can happen to an election.</summary>
internal readonly record struct ElectionInput(ElectionInputKind Kind, LeaseRecord? Lease = null, string? Error = null)
{
    public static ElectionInput Start => new(ElectionInputKind.Start);

    public static ElectionInput Elapsed => new(ElectionInputKind.Elapsed);

    public static ElectionInput Absent => new(ElectionInputKind.Absent);

    public static ElectionInput Conflict => new(ElectionInputKind.Conflict);

    public static ElectionInput Failed(string error) => new(ElectionInputKind.Failed, Error: error);

    public static ElectionInput Release => new(ElectionInputKind.Release);

    public static ElectionInput Read(LeaseRecord lease) => new(ElectionInputKind.Read, lease);

    public static ElectionInput Written(LeaseRecord lease) => new(ElectionInputKind.Written, lease);
}

internal enum ElectionInputKind : byte
{
    /// <summary>Begin.</summary>
    Start,

    /// <summary>Time passed.</summary>
    Elapsed,

    /// <summary>The lease was read.</summary>
    Read,

    /// <summary>There is no lease yet.</summary>
    Absent,

    /// <summary>A write of the lease succeeded.</summary>
    Written,

    /// <summary>A write met a lease changed by someone else.</summary>
    Conflict,

    /// <summary>A read or write came to nothing: refused, or no answer.</summary>
    Failed,

    /// <summary>All work has finished: give the lease up and stop.</summary>
    Release,
}

/// <summary>What the election needs to know of a lease.</summary>
/// <param name="Holder">Who holds it; empty when nobody does.</param>
/// <param name="Duration">For how long after its last change it stays held.</param>
/// <param name="ResourceVersion">Its version; any change of it is a sign of life of the holder.</param>
internal sealed record LeaseRecord(string Holder, TimeSpan Duration, string ResourceVersion);
