using System.Text.Json.Nodes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Objects.Checking;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Recovery;

namespace Daytwo.Objects.Search;

/// <summary>Decides which state of each object is recovered. It has no I/O and no clock.</summary>
internal sealed class LifeChoice
{
    private readonly SearchRequest _request;
    private readonly IReadOnlyDictionary<ObjectKey, ObjectMeta> _live;
    private readonly StoredSpan _stored;
    private readonly SavedLife[] _lives;
    private readonly LeftOut _leftOut;
    private readonly Dictionary<ObjectKey, SavedLife> _chosen = [];
    private readonly Dictionary<ObjectKey, ObjectKey> _attendants = [];
    private readonly List<SavedLife> _passedOver = [];
    private readonly Dictionary<string, DateTimeOffset> _namespaces = new(StringComparer.Ordinal);
    private readonly List<DateTimeOffset?> _starts = [];

    private LifeChoice(SearchRequest request, LifeHistory history, IReadOnlyDictionary<ObjectKey, ObjectMeta> live)
    {
        (_request, _live, _stored, _lives) = (request, live, history.Span!, [.. history.Lives]);
        _leftOut = LeftOut.Among(_lives.Select(life => life.Last));
    }

    /// <param name="history">Has at least one snapshot.</param>
    /// <param name="live">Of the objects that the scopes have, those that exist now. Empty for a chosen moment.</param>
    public static SearchResult Of(
        SearchRequest request, IReadOnlyList<SearchScope> scopes, LifeHistory history, IReadOnlyDictionary<ObjectKey, ObjectMeta> live)
    {
        var choice = new LifeChoice(request, history, live);
        var outcomes = scopes.Select(scope => (Scope: scope, Outcome: choice.Choose(scope))).ToArray();
        choice.AddOwned(scopes);
        choice.AddNamespaces();
        choice.AddRetainedVolumes();
        return new SearchResult(
            [.. choice._chosen.Values.OrderBy(life => life.Key, ObjectKey.Order)],
            [.. choice._passedOver.Where(choice.IsStillGone).DistinctBy(life => life.Key).OrderByDescending(life => life.Deletion!.By)],
            [.. outcomes.Where(one => !one.Outcome.IsMatched).Select(one => one.Scope)])
        {
            IsSettled = outcomes.All(one => one.Outcome.IsSettled) && !choice._chosen.Values.Any(choice.MayHaveBetterState),
            Since = choice._starts.Min(),
            Namespaces = choice._namespaces,
            Attendants = choice._attendants,
            OtherStates = choice.OtherStates(),
        };
    }

    private (bool IsMatched, bool IsSettled) Choose(SearchScope scope)
    {
        SavedLife[] lives = [.. _lives.Where(scope.Has).Select(WithUnstoredDeletion)];
        SavedLife[] members = [.. lives.Where(Counts)];
        // Someone who names a pod is told why it is left out, and needs no older snapshot for that.
        var window = new DeletionWindow(_request, scope, members.Length > 0 ? members : lives, _live, _stored);
        var isMatched = false;
        foreach (var part in lives.GroupBy(life => PartOf(scope, life.Key)))
        {
            var undone = window.In(part.Key);
            var chosen = Choose([.. part], undone);
            isMatched |= chosen.Count > 0;
            // A later search may know more exactly when they were deleted, so it must begin where the first deletion can be.
            if (!scope.IsOneObject && chosen.Where(Counts).Select(life => life.Deletion?.After).Append(undone.Since).Min() is { } start)
            {
                _starts.Add(start);
                // With labels only a part of a named namespace is selected.
                var isWhole = !(scope.IsNamed && scope.Selection.Filter is not null) && chosen.Any(life => life.Key.IsNamespace);
                if (part.Key is { } name && isWhole && !_request.IsMomentChosen)
                {
                    _namespaces[name] = start;
                }
            }
        }

        return (isMatched, window.IsSettled());
    }

    /// <returns>The namespace, where it is selected with its content; otherwise null.</returns>
    private static string? PartOf(SearchScope scope, ObjectKey key) =>
        (key.IsNamespace ? key.Name : key.Namespace) is { } name && scope.Namespaces.Contains(name) ? name : null;

    private List<SavedLife> Choose(SavedLife[] lives, UndoneDeletions undone)
    {
        var chosen = new List<SavedLife>();
        var start = _request.Since is null ? CreationOfNamespace(lives, undone) : null;
        foreach (var ofObject in lives.GroupBy(life => life.Key))
        {
            if (Pick([.. ofObject.Where(life => !(life.CreatedAt < start))], undone) is { } life)
            {
                chosen.Add(life);
                _chosen.TryAdd(life.Key, life);
            }
            else if (ofObject.First().Deletion is not null && Counts(ofObject.First()))
            {
                _passedOver.Add(ofObject.First());
            }
        }

        return chosen;
    }

    /// <summary>What is older than the namespace that is recovered belonged to an earlier one of that name.</summary>
    private static DateTimeOffset? CreationOfNamespace(SavedLife[] lives, UndoneDeletions undone)
    {
        SavedLife[] ofNamespace = [.. lives.Where(life => life.Key.IsNamespace)];
        var picked = ofNamespace.Length > 1 && ofNamespace.All(life => life.Key == ofNamespace[0].Key) ? Pick(ofNamespace, undone) : null;
        // One that a recovery had only half filled stands for the one before it.
        return picked?.Metadata.Map("annotations")?[RecoveryMark.Annotation] is null ? picked?.CreatedAt : null;
    }

    /// <param name="lives">Of one object, the newest first.</param>
    private static SavedLife? Pick(SavedLife[] lives, UndoneDeletions undone)
    {
        SavedLife[] deleted = [.. lives.Where(life => undone.Has(life.Deletion)).OrderBy(life => life.IsUnfinished)];
        if (deleted is not [var last, ..])
        {
            return lives.FirstOrDefault(life => life.Deletion is null);
        }

        // A controller replaces what is deleted before its owner, with another password. That replacement was never wanted.
        var first = last.Deletion!.After - DeletionWindow.Together;
        return IsReplacedByController(last) ? deleted.LastOrDefault(life => !life.IsUnfinished && life.Deletion!.By >= first, last) : last;
    }

    /// <summary>A pod's replacement is wanted: the one before it may have an older release than the data in its volume.</summary>
    private static bool IsReplacedByController(SavedLife life) =>
        life.Key is not { Group: "", Plural: "pods" } && (life.Metadata.Items("ownerReferences").Any() || DefaultAccount.Is(life.Key));

    private bool Counts(SavedLife life) => _leftOut.Keeps(life.Last);

    private SavedLife WithUnstoredDeletion(SavedLife life)
    {
        if (life.Deletion is not null || _request.IsMomentChosen || !Counts(life))
        {
            return life;
        }

        var lasts = _live.GetValueOrDefault(life.Key) is { DeletionTimestamp: null } now && (life.Uid.Length == 0 || life.Uid == now.Uid);
        return lasts ? life : life with { Deletion = new Deletion(_stored.End, _request.Now > _stored.End ? _request.Now : _stored.End) };
    }

    private bool MayHaveBetterState(SavedLife life) => life.IsTornDown && life.CreatedAt < _stored.Start && Counts(life);

    private bool IsStillGone(SavedLife life) => !_chosen.ContainsKey(life.Key) && !_live.ContainsKey(life.Key);

    /// <summary>With an object goes what it owns, with a definition its objects, and with a namespace its content.</summary>
    private void AddOwned(IReadOnlyList<SearchScope> scopes)
    {
        // The scope has decided about the content of these.
        HashSet<string> decided = [.. scopes.SelectMany(scope => scope.Namespaces)];
        var byNamespace = _lives.Where(life => life.Key.Namespace is { } ns && !decided.Contains(ns))
            .ToLookup(life => ObjectKey.OfNamespace(life.Key.Namespace!));
        // A copy is of one namespace.
        var byDefinition = _lives.Where(_ => _request.Into is null).ToLookup(life => life.Key.Definition);
        var byOwner = SavedLife.ByOwner(_lives);
        SavedLife[] unreadable = [.. _lives.Where(life => life.Last.Json is null)];
        // At a chosen moment nothing tells whether an owner is gone. The plan decides that.
        var roots = _chosen.Values.Where(life => life.Uid.Length > 0 && (life.Deletion is not null || _request.IsMomentChosen));
        var owners = new Queue<(SavedLife Life, SavedLife Root)>(roots.Select(life => (life, life)));
        while (owners.TryDequeue(out var owner))
        {
            var since = owner.Root.Deletion?.After - DeletionWindow.Together;
            var key = owner.Life.Key;
            SavedLife[] owned =
                [.. byOwner[owner.Life.Uid], .. byDefinition[key], .. byNamespace[key], .. unreadable.Where(life => MayOwn(key, life.Key))];
            foreach (var ofObject in owned.GroupBy(life => life.Key).Where(ofObject => !_chosen.ContainsKey(ofObject.Key)))
            {
                if (Pick([.. ofObject], new UndoneDeletions(since, since)) is not { } life)
                {
                    continue;
                }

                _chosen[life.Key] = life;
                if (since is null)
                {
                    _attendants[life.Key] = owner.Root.Key;
                }

                if (life.Uid.Length > 0)
                {
                    owners.Enqueue((life, owner.Root));
                }
            }
        }
    }

    /// <summary>Nobody can tell whose an encrypted Secret is. Operators give them to custom resources.</summary>
    private static bool MayOwn(ObjectKey owner, ObjectKey unreadable) =>
        !SavedCluster.IsBuiltIn(owner) && (owner.Namespace is null || owner.Namespace == unreadable.Namespace);

    /// <summary>
    /// With the policy Retain, deleting a PersistentVolume deletes only the object. Its data is still where that had said.
    /// </summary>
    private void AddRetainedVolumes()
    {
        var claims = _chosen.Values.Where(life => life.Key is { Group: "", Plural: "persistentvolumeclaims" } && _request.Into is null)
            .ToLookup(life => life.Last.Json.Map("spec").Text("volumeName"), life => life.Key);
        foreach (var volume in _lives.Where(life => life.Key.IsVolume).DistinctBy(life => life.Key))
        {
            var spec = volume.Last.Json.Map("spec");
            if (spec.Text("persistentVolumeReclaimPolicy") == "Retain"
                && claims[volume.Key.Name].FirstOrDefault(claim => IsFreeFor(spec.Map("claimRef"), claim)) is { } owner
                && _chosen.TryAdd(volume.Key, volume))
            {
                _attendants[volume.Key] = owner;
            }
        }

        static bool IsFreeFor(JsonObject? reference, ObjectKey claim) =>
            reference is null || (reference.Text("namespace"), reference.Text("name")) == (claim.Namespace, claim.Name);
    }

    /// <summary>Someone who has deleted a wrong replacement to make room wants what was there before it.</summary>
    private Dictionary<ObjectKey, SavedLife> OtherStates()
    {
        var others = new Dictionary<ObjectKey, SavedLife>();
        foreach (var life in _lives.Where(life => life is { Deletion: not null, Last.Json: not null, IsUnfinished: false } && Counts(life)))
        {
            if (_chosen.GetValueOrDefault(life.Key) is { Deletion: { } deletion, Last.Json: { } json } chosen
                && chosen.Uid != life.Uid
                && life.Deletion!.By >= deletion.After - DeletionWindow.LookBack
                && SavedComparison.Differences(life.Last, json).Count > 0)
            {
                others.TryAdd(life.Key, life);
            }
        }

        return others;
    }

    /// <summary>They may be gone, too.</summary>
    private void AddNamespaces()
    {
        HashSet<string?> needed = [.. _chosen.Keys.Select(key => key.Namespace)];
        foreach (var life in _lives.Where(life => life.Key.IsNamespace && needed.Contains(life.Key.Name)))
        {
            _chosen.TryAdd(life.Key, life);
        }
    }
}
