using System.Text.Json.Nodes;
using Daytwo.Objects.History;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Recovery;

namespace Daytwo.Objects.Search;

/// <summary>An object from its creation to its deletion. One that is created again under the same name has another life.</summary>
/// <param name="Last">Its last state before its teardown began, as far as that is stored.</param>
/// <param name="Snapshot">The name of the snapshot that has this state.</param>
/// <param name="Revision">The last revision at which it had this state.</param>
/// <param name="Deletion">Null while it lasts.</param>
public sealed record SavedLife(SavedObject Last, string Snapshot, long Revision, Deletion? Deletion)
{
    public ObjectKey Key => Last.Key;

    /// <summary>Null when it cannot be read.</summary>
    public JsonObject? Metadata => Last.Json.Map("metadata");

    /// <summary>Empty when it cannot be read.</summary>
    public string Uid => Metadata.Text("uid");

    /// <summary>Null when it cannot be read.</summary>
    public DateTimeOffset? CreatedAt => RevisionClock.Time(Metadata?["creationTimestamp"]);

    /// <summary>Its last state before its own deletion, where that is taken for the work of a teardown; otherwise null.</summary>
    public SavedObject? PassedOver { get; init; }

    /// <summary>Whether its snapshot has it only as a teardown had changed it. An older one may have it as it was.</summary>
    public bool IsTornDown { get; init; }

    /// <summary>Whether a recovery had only begun to write it. Then an earlier life is the one to return to.</summary>
    public bool IsUnfinished => FieldManagers.IsUnfinished(Last.Json);

    /// <summary>By the uids of their owners.</summary>
    public static ILookup<string, SavedLife> ByOwner(IEnumerable<SavedLife> lives) =>
        lives.SelectMany(life => life.Metadata.Items("ownerReferences").Select(owner => (Uid: owner.Text("uid"), life)))
            .ToLookup(pair => pair.Uid, pair => pair.life);
}

/// <summary>When an object was deleted. The two times differ when the deletion itself is not stored.</summary>
public sealed record Deletion(DateTimeOffset After, DateTimeOffset By)
{
    /// <summary>At which it began, or the teardown that it was part of; null when that is not stored.</summary>
    public long? Revision { get; init; }

    /// <summary>Whether it was part of a <c>helm uninstall</c>.</summary>
    public bool IsUninstall { get; init; }

    public static Deletion At(DateTimeOffset time, long? revision = null) => new(time, time) { Revision = revision };
}

/// <summary>The time of which a snapshot has every change.</summary>
internal sealed record StoredSpan(DateTimeOffset Start, DateTimeOffset End);
