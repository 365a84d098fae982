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
        choice.AddOwned();
        choice.AddNamespaces();
        var volumes = choice.AddRetainedVolumes();
        return new SearchResult(
            [.. choice._chosen.Values.OrderBy(life => life.Key, ObjectKey.Order)],
            [.. choice._passedOver.Where(choice.IsStillGone).DistinctBy(life => life.Key).OrderByDescending(life => life.Deletion!.By)],
            [.. outcomes.Where(one => !one.Outcome.IsMatched).Select(one => one.Scope)])
        {
            IsSettled = outcomes.All(one => one.Outcome.IsSettled),
            Since = choice._starts.Min(),
            Namespaces = choice._namespaces,
            VolumesOfClaims = volumes,
            OtherStates = choice.OtherStates(),
        };
    }

    private (bool IsMatched, bool IsSettled) Choose(SearchScope scope)
    {
        SavedLife[] lives = [.. _lives.Where(scope.Has).Select(WithUnstoredDeletion)];
        SavedLife[] members = [.. lives.Where(Counts)];
        // Someone who names a pod is told why it is left out, and needs no older snapshot for that.
        var window = new DeletionWindow(_request, scope, members.Length > 0 ? members : lives, _live, _stored);
        var since = window.Since();
        var (chosen, created) = (new List<SavedLife>(), CreationOfNamespaces(lives, since));
        foreach (var ofObject in lives.GroupBy(life => life.Key))
        {
            var start = created.GetValueOrDefault(ofObject.Key.Namespace ?? "");
            if (Pick([.. ofObject.Where(life => !(life.CreatedAt < start))], since) is { } life)
            {
                chosen.Add(life);
                _chosen.TryAdd(life.Key, life);
            }
            else if (ofObject.First().Deletion is not null && Counts(ofObject.First()))
            {
                _passedOver.Add(ofObject.First());
            }
        }

        Remember(scope, since, chosen);
        return (chosen.Count > 0, window.IsSettled());
    }

    /// <summary>What is older than the namespace that is recovered belonged to an earlier one of that name.</summary>
    private Dictionary<string, DateTimeOffset?> CreationOfNamespaces(SavedLife[] lives, DateTimeOffset? since)
    {
        var picked = lives.Where(life => life.Key.IsNamespace && _request.Since is null).GroupBy(life => life.Key)
            .Select(ofNamespace => Pick([.. ofNamespace], since))
            .OfType<SavedLife>();
        // One that a recovery had only half filled stands for the one before it.
        return picked.Where(life => life.Metadata.Map("annotations")?[RecoveryMark.Annotation] is null)
            .ToDictionary(life => life.Key.Name, life => life.CreatedAt);
    }

    /// <summary>A later search may know more exactly when they were deleted, so it must begin where the first deletion can be.</summary>
    private void Remember(SearchScope scope, DateTimeOffset? since, List<SavedLife> chosen)
    {
        var start = chosen.Where(Counts).Select(life => life.Deletion?.After).Append(since).Min();
        if (start is null || scope.IsOneObject)
        {
            return;
        }

        _starts.Add(start);
        // With labels only a part of a named namespace is selected.
        if (!_request.IsMomentChosen && !(scope.IsNamed && scope.Selection.Filter is not null))
        {
            foreach (var name in scope.Namespaces.Where(name => _chosen.ContainsKey(ObjectKey.OfNamespace(name))))
            {
                _namespaces[name] = start.Value;
            }
        }
    }

    /// <param name="lives">Of one object, the newest first.</param>
    private static SavedLife? Pick(SavedLife[] lives, DateTimeOffset? since)
    {
        SavedLife[] deleted = [.. lives.Where(life => life.Deletion?.By >= since).OrderBy(life => life.IsUnfinished)];
        if (deleted is not [var last, ..])
        {
            return lives.FirstOrDefault(life => life.Deletion is null);
        }

        // A controller replaces what is deleted before its owner, with another password. That replacement was never wanted.
        var first = last.Deletion!.After - DeletionWindow.Together;
        return IsReplacedByController(last) ? deleted.LastOrDefault(life => !life.IsUnfinished && life.Deletion!.By >= first, last) : last;
    }

    private static bool IsReplacedByController(SavedLife life) =>
        life.Metadata.Items("ownerReferences").Any() || life.Key is { Group: "", Plural: "serviceaccounts", Name: "default" };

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

    private bool IsStillGone(SavedLife life) => !_chosen.ContainsKey(life.Key) && !_live.ContainsKey(life.Key);

    /// <summary>The garbage collector deletes with an object what it owns, and its controller would make that anew.</summary>
    private void AddOwned()
    {
        var byOwner = _lives.SelectMany(life => life.Metadata.Items("ownerReferences").Select(owner => (Uid: owner.Text("uid"), life)))
            .ToLookup(pair => pair.Uid, pair => pair.life);
        SavedLife[] unreadable = [.. _lives.Where(life => life.Last.Json is null)];
        var owners = new Queue<(SavedLife Life, Deletion Deletion)>(
            _chosen.Values.Where(life => life.Deletion is not null && life.Uid.Length > 0).Select(life => (life, life.Deletion!)));
        while (owners.TryDequeue(out var owner))
        {
            var since = owner.Deletion.After - DeletionWindow.Together;
            var owned = byOwner[owner.Life.Uid].Concat(unreadable.Where(life => MayOwn(owner.Life.Key, life.Key)))
                .Where(life => life.Deletion is null || life.Deletion.By >= since);
            foreach (var ofObject in owned.GroupBy(life => life.Key).Where(ofObject => !_chosen.ContainsKey(ofObject.Key)))
            {
                var life = _chosen[ofObject.Key] = Pick([.. ofObject], since)!;
                if (life.Uid.Length > 0)
                {
                    owners.Enqueue((life, owner.Deletion));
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
    /// <returns>The claim of each volume that was added.</returns>
    private Dictionary<ObjectKey, ObjectKey> AddRetainedVolumes()
    {
        var claims = _chosen.Values.Where(life => life.Key is { Group: "", Plural: "persistentvolumeclaims" } && _request.Into is null)
            .ToLookup(life => life.Last.Json.Map("spec").Text("volumeName"), life => life.Key);
        var added = new Dictionary<ObjectKey, ObjectKey>();
        foreach (var volume in _lives.Where(life => life.Key.IsVolume).DistinctBy(life => life.Key))
        {
            var spec = volume.Last.Json.Map("spec");
            if (spec.Text("persistentVolumeReclaimPolicy") == "Retain"
                && claims[volume.Key.Name].FirstOrDefault(claim => IsFreeFor(spec.Map("claimRef"), claim)) is { } owner
                && _chosen.TryAdd(volume.Key, volume))
            {
                added[volume.Key] = owner;
            }
        }

        return added;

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
