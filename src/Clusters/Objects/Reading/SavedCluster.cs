using System.Globalization;
using System.Text.Json.Nodes;
using Daytwo.ApiModel.Offline;
using Daytwo.Etcd.Bolt;
using Daytwo.Etcd.Records;
using Daytwo.Etcd.Snapshots;
using Daytwo.Kubernetes.Discovery;
using Daytwo.Kubernetes.Encryption;
using Daytwo.Kubernetes.Objects;
using Daytwo.Objects.History;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Recovery;

namespace Daytwo.Objects.Reading;

/// <summary>The objects of a cluster that a snapshot of its etcd holds, at its end and at earlier revisions.</summary>
public sealed class SavedCluster
{
    private static readonly ResourceCatalog BuiltIn = new OfflineApi([]).Catalog;
    private static readonly StorageLayout Layout = new(BuiltIn);

    /// <summary>What is always read: kinds of their own, where objects are, and what tells the time.</summary>
    private static readonly KeySelection Basics = new(
        new ObjectSelection { Wanted = [new("customresourcedefinitions"), new("namespaces"), new("leases")] }, BuiltIn);

    private readonly RecordIndex _index;
    private readonly StorageKeys _keys;
    private readonly Dictionary<ObjectKey, string> _paths = [];

    private SavedCluster(RecordIndex index, StorageKeys keys)
    {
        (_index, _keys) = (index, keys);
        var root = StorageLayout.Root(index.Keys);
        foreach (var path in index.Keys)
        {
            if (Layout.Parse(root, path) is { } key)
            {
                _paths[key] = path;
            }
        }

        // Also deleted ones, whose objects the snapshot still has at earlier revisions.
        Definitions = [.. Of("customresourcedefinitions").Select(LastStored).OfType<JsonObject>()];
        Api = new OfflineApi(Definitions);
        // Anybody may write any time into a lease of their own namespace.
        var leases = Of("leases").Where(key => key.Namespace is "kube-system" or "kube-node-lease");
        Clock = new RevisionClock([.. leases.SelectMany(Renewals).OrderBy(renewal => renewal.Revision)]);
    }

    /// <summary>The kinds that the cluster knew, its own ones too.</summary>
    public OfflineApi Api { get; }

    /// <summary>When revisions were.</summary>
    public RevisionClock Clock { get; }

    /// <summary>The last revision of the snapshot.</summary>
    public long Revision => _index.Revision;

    /// <summary>The first revision at which every object can still be read.</summary>
    public long FirstRevision => Math.Max(1, _index.CompactRevision);

    /// <summary>The CustomResourceDefinitions, each in its last state.</summary>
    public IReadOnlyList<JsonObject> Definitions { get; }

    /// <summary>The objects that were read, at any revision and in no order.</summary>
    internal IEnumerable<ObjectKey> AllKeys => _paths.Keys;

    private ILookup<(string Group, string Kind), ResourceType> Types => field ??= Api.Resources.ToLookup(type => (type.Group, type.Kind));

    /// <summary>Reads a database once, or twice when custom resources are selected by their names.</summary>
    /// <param name="pages">Must stay open while the objects are used.</param>
    /// <exception cref="UnknownResourceException">The cluster did not know a resource that is selected.</exception>
    /// <exception cref="SnapshotDamagedException">The bytes are not an intact etcd database.</exception>
    public static SavedCluster Read(IPageSource pages, ObjectSelection selection, StorageKeys keys, CancellationToken ct)
    {
        var cluster = Read(pages, [selection], keys, ct);
        return selection.Wanted.FirstOrDefault(wanted => !cluster.Knows(wanted)) is { } unknown
            ? throw new UnknownResourceException(unknown.Resource)
            : cluster;
    }

    /// <summary>Reads what any of several selections has. A resource that the cluster did not know has no objects.</summary>
    public static SavedCluster Read(IPageSource pages, IReadOnlyList<ObjectSelection> area, StorageKeys keys, CancellationToken ct)
    {
        var cluster = new SavedCluster(Index(pages, area, BuiltIn, ct), keys);
        var hasCustom = area.SelectMany(selection => selection.Wanted).Any(wanted => !MeansBuiltIn(wanted) && cluster.Knows(wanted));
        return hasCustom ? new SavedCluster(Index(pages, area, cluster.Api.Catalog, ct), keys) : cluster;
    }

    internal static bool IsBuiltIn(ObjectKey key) => Layout.IsBuiltIn(key);

    internal static bool MeansBuiltIn(WantedObjects wanted) => BuiltIn.FindByName(wanted.Resource) is not null;

    public static bool MeansNamespaces(WantedObjects wanted) =>
        BuiltIn.FindByName(wanted.Resource)?.Type is { Group: "", Plural: "namespaces" };

    public bool Knows(WantedObjects wanted) => Api.Catalog.FindByName(wanted.Resource) is not null;

    /// <summary>Where the owner is that an object of a namespace names; null when the cluster did not know its kind.</summary>
    internal ObjectKey? KeyOf(JsonObject owner, string? ns) => Types[owner.Kind()].FirstOrDefault() is { } type
        ? ObjectKey.Of(type, type.Namespaced ? ns : null, owner.Text("name"))
        : null;

    /// <summary>The changes of an object, newest first, each with what reads its result. A deletion has nothing to read.</summary>
    internal IEnumerable<(long Revision, Func<SavedObject>? Read)> ChangesOf(ObjectKey key) => _paths.TryGetValue(key, out var path)
        ? _index.Changes(path).Select(
            place => (place.Revision, place.IsDeletion ? null : new Func<SavedObject>(() => Read(key, path, place))))
        : [];

    /// <summary>The lives of an object up to a revision, and the states of each, newest first. States are decoded only on demand.</summary>
    internal IEnumerable<(long? DeletedAt, IEnumerable<SavedObject> States)> LivesOf(ObjectKey key, long until)
    {
        long? deletedAt = null;
        var reads = new List<Func<SavedObject>>();
        foreach (var (revision, read) in ChangesOf(key).Where(change => change.Revision <= until))
        {
            if (read is not null)
            {
                reads.Add(read);
                continue;
            }

            yield return (deletedAt, reads.Select(state => state()));
            (deletedAt, reads) = (revision, []);
        }

        yield return (deletedAt, reads.Select(state => state()));
    }

    /// <summary>The selected objects that the snapshot has at any revision, by resource, namespace and name.</summary>
    public IEnumerable<ObjectKey> Keys(ObjectSelection selection) =>
        _paths.Keys.Where(new KeySelection(selection, Api.Catalog).Has).Order(ObjectKey.Order);

    /// <summary>Whether an object existed at a revision.</summary>
    public bool Exists(ObjectKey key, long revision) => _paths.TryGetValue(key, out var path) && _index.At(path, revision) is not null;

    /// <summary>The selected objects as they were at a revision, also those that cannot be read, whatever the filter says.</summary>
    public IEnumerable<SavedObject> Objects(ObjectSelection selection, long revision) =>
        Keys(selection)
            .Select(key => At(key, revision))
            .OfType<SavedObject>()
            .Where(saved => saved.Json is null || selection.Filter?.Invoke(saved.Json) != false);

    /// <summary>An object at a revision; null when it did not exist then.</summary>
    public SavedObject? At(ObjectKey key, long revision) =>
        _paths.TryGetValue(key, out var path) && _index.At(path, revision) is { } place ? Read(key, path, place) : null;

    /// <summary>Every state of an object that the snapshot has, oldest first.</summary>
    public IEnumerable<ObjectState> States(ObjectKey key) =>
        ChangesOf(key).Reverse().Select(change => new ObjectState(change.Revision, change.Read?.Invoke(), Clock.At(change.Revision)));

    private JsonObject? LastStored(ObjectKey key) => ChangesOf(key).FirstOrDefault(change => change.Read is not null).Read?.Invoke().Json;

    private static RecordIndex Index(IPageSource pages, IReadOnlyList<ObjectSelection> area, ResourceCatalog catalog, CancellationToken ct)
    {
        byte[][] parts =
            [.. Basics.KeyParts(Layout), .. area.SelectMany(selection => new KeySelection(selection, catalog).KeyParts(Layout))];
        return RecordIndex.Read(pages, key => HasOne(key, parts), ct);
    }

    private static bool HasOne(ReadOnlySpan<byte> key, byte[][] parts)
    {
        foreach (var part in parts)
        {
            if (key.IndexOf(part) >= 0)
            {
                return true;
            }
        }

        return false;
    }

    private IEnumerable<ObjectKey> Of(string plural) => _paths.Keys.Where(key => key.Plural == plural && Layout.IsBuiltIn(key));

    private IEnumerable<LeaseRenewal> Renewals(ObjectKey lease) =>
        _index.Changes(_paths[lease])
            .Where(place => !place.IsDeletion)
            .Select(place => new LeaseRenewal(place.Revision, () => Read(lease, _paths[lease], place).Json?["spec"]?["renewTime"]));

    private SavedObject Read(ObjectKey key, string path, RecordPlace place)
    {
        var record = _index.Read(place);
        var saved = new SavedObject(key, place.Revision, null, null) { IsNew = record.Version == 1 };
        try
        {
            var json = StoredFormat.Decode(_keys.Open(path, record.Value.Memory).Span);
            if (json["metadata"] is JsonObject metadata)
            {
                metadata["resourceVersion"] = record.ModRevision.ToString(CultureInfo.InvariantCulture);
            }

            return saved with { Json = json };
        }
        catch (SealedValueException e)
        {
            return saved with { Obstacle = e.Message, NeedsKey = e.NeedsKey };
        }
        catch (FormatException e)
        {
            return saved with { Obstacle = $"not readable: {e.Message}" };
        }
    }
}

/// <summary>A resource that a cluster did not know.</summary>
internal sealed class UnknownResourceException(string name) : Exception($"the cluster had no resource '{name}'")
{
    public string Resource { get; } = name;
}
