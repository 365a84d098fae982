using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;

namespace Daytwo.Objects.Search;

/// <summary>What a user wants back.</summary>
public sealed record SearchRequest(ObjectSelection Selection, DateTimeOffset Now)
{
    /// <summary>What was deleted since then comes back; null to go by the last deletion.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>Whether the user chose a moment. Then it does not matter what the cluster has now.</summary>
    public bool IsMomentChosen { get; init; }

    public bool Overwrite { get; init; }

    /// <summary>The namespace of a copy; null when objects return to their own.</summary>
    public string? Into { get; init; }
}

/// <summary>What a search has found.</summary>
/// <param name="Lives">One for each object to recover, with its namespace and what it owned.</param>
/// <param name="Earlier">Selected objects that are gone, and were deleted too long before the others.</param>
/// <param name="Unmatched">Parts of the selection that no object fits.</param>
public sealed record SearchResult(IReadOnlyList<SavedLife> Lives, IReadOnlyList<SavedLife> Earlier, IReadOnlyList<SearchScope> Unmatched)
{
    /// <summary>Whether older snapshots cannot change it.</summary>
    public bool IsSettled { get; init; }

    /// <summary>The value of <see cref="SearchRequest.Since"/> that finds all of them again; null when nothing was deleted.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>The same for each namespace that is recovered as a whole.</summary>
    public IReadOnlyDictionary<string, DateTimeOffset> Namespaces { get; init; } = new Dictionary<string, DateTimeOffset>();

    /// <summary>
    /// Objects that are among the lives only for the sake of another, each with that one: its owner, or a volume's claim.
    /// </summary>
    public IReadOnlyDictionary<ObjectKey, ObjectKey> Attendants { get; init; } = new Dictionary<ObjectKey, ObjectKey>();

    /// <summary>Objects that are gone too, and probably belong to the lives, but were not selected.</summary>
    public IReadOnlyList<SavedLife> Related { get; init; } = [];

    /// <summary>The objects of a copied release that are not in its namespace.</summary>
    public IReadOnlyList<ObjectKey> NotCopied { get; init; } = [];

    /// <summary>Whether the word <c>release</c> names a resource of the cluster.</summary>
    public bool HasReleaseResource { get; init; }

    /// <summary>
    /// For objects that were deleted more than once within a day, a life with other content than the one that was chosen.
    /// </summary>
    public IReadOnlyDictionary<ObjectKey, SavedLife> OtherStates { get; init; } = new Dictionary<ObjectKey, SavedLife>();
}
