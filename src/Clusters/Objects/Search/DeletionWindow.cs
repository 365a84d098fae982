using System.Globalization;
using Daytwo.Kubernetes.Objects;
using Daytwo.Objects.Helm;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Recovery;

namespace Daytwo.Objects.Search;

/// <summary>Decides since when the deletions of a scope are undone. Earlier ones are taken to be on purpose.</summary>
/// <param name="members">The lives of the scope, without what is left out anyway.</param>
/// <param name="live">What the cluster has now.</param>
/// <param name="stored">What the snapshots so far cover.</param>
internal sealed class DeletionWindow(
    SearchRequest request,
    SearchScope scope,
    IReadOnlyList<SavedLife> members,
    IReadOnlyDictionary<ObjectKey, ObjectMeta> live,
    StoredSpan stored)
{
    /// <summary>Deletions that are this close belong together, as those of an uninstall do.</summary>
    public static readonly TimeSpan Together = TimeSpan.FromMinutes(10);

    /// <summary>Where selected objects still exist, a deletion is looked for in this much of the backup.</summary>
    public static readonly TimeSpan LookBack = TimeSpan.FromDays(1);

    private readonly HashSet<ObjectKey> _lasting =
        [.. members.Where(life => life is { Deletion: null, IsUnfinished: false }).Select(life => life.Key)];

    private DateTimeOffset Recent => request.IsMomentChosen ? DateTimeOffset.MaxValue : stored.End - LookBack;

    /// <summary>Without a namespace, a name may stand for several.</summary>
    private bool IsOneRelease =>
        scope.IsRelease && members.Select(life => HelmRelease.Of(life.Last)).OfType<HelmRelease>().Distinct().Count() == 1;

    private IEnumerable<SavedLife> Namespaces => members.Where(life => life.Key.IsNamespace && scope.Namespaces.Contains(life.Key.Name));

    /// <summary>Which deletions are undone in a namespace. Of several that are selected, each that is gone has its own moment.</summary>
    /// <param name="ns">Null for the scope as a whole.</param>
    public UndoneDeletions In(string? ns)
    {
        if (request.Since is { } given)
        {
            return new UndoneDeletions(given, given);
        }

        var accident = Accident();
        if (LastDeletion(Namespaces.Where(life => life.Key.Name == ns), life => !_lasting.Contains(life.Key)) is { } own
            && own.By >= accident?.By - LookBack
            && !WantsLastBackup())
        {
            accident = own;
        }

        DateTimeOffset?[] marks = [.. Marks(ns)];
        // What an upgrade removed from a release just before its uninstall is not wanted back.
        return new UndoneDeletions(marks.Append(accident?.By - Together).Min(), marks.Append(accident?.After - Together).Min())
        {
            FirstRevision = IsOneRelease && accident is { IsUninstall: true } ? accident.Revision : null,
        };
    }

    /// <summary>Whether older snapshots have nothing to add.</summary>
    public bool IsSettled()
    {
        if (request is { IsMomentChosen: true, Since: null })
        {
            return true;
        }

        if (In(null).Since is { } since)
        {
            since -= !scope.IsNamed && request.Since is null && scope.Namespaces.Count > 0 ? LookBack : TimeSpan.Zero;
            var mayFindNamespace = request.Since is null && !WantsLastBackup() && NamespaceDeletion() is null && Namespaces.Any(IsYoung);
            return stored.Start < since && (!mayFindNamespace || stored.Start < Recent);
        }

        return _lasting.Count > 0 && (stored.Start < Recent || (scope.IsOneObject && !members.Any(IsYoung)));
    }

    private Deletion? Accident()
    {
        if (WantsLastBackup())
        {
            return Deletion.At(request.Now);
        }

        // In a namespace that was created again, things are deleted as they are every day. That must not hide its own deletion.
        return NamespaceDeletion() ?? Uninstall() ?? LastDeletion(members, _ => _lasting.Count == 0);
    }

    /// <summary>What is deleted by hand afterwards, such as a claim that the chart keeps, must not hide it.</summary>
    private Deletion? Uninstall() => IsOneRelease
        ? LastDeletion(members.Where(life => life.Deletion is { IsUninstall: true }), life => !_lasting.Contains(life.Key))
        : null;

    private Deletion? NamespaceDeletion() => LastDeletion(Namespaces, life => !_lasting.Contains(life.Key));

    private Deletion? LastDeletion(IEnumerable<SavedLife> lives, Func<SavedLife, bool> countsAtAnyAge) =>
        lives.Where(life => life.Deletion?.By >= Recent || countsAtAnyAge(life)).Select(life => life.Deletion)
            .MaxBy(one => (one?.By, one?.Revision));

    /// <summary>Someone who overwrites objects that have changed since the backup wants that change undone.</summary>
    private bool WantsLastBackup() => request.Overwrite && members.Any(life => life.Deletion is null && HasChanged(life));

    private bool HasChanged(SavedLife life)
    {
        if (!live.TryGetValue(life.Key, out var now))
        {
            return false;
        }

        // The generation stays when only the status changes.
        return now.Generation > 0 && life.Metadata.Number("generation") is { } generation
            ? now.Generation != generation
            : now.ResourceVersion != life.Last.Revision.ToString(CultureInfo.InvariantCulture);
    }

    /// <summary>It may have had an earlier life that ended recently.</summary>
    private bool IsYoung(SavedLife life) => life.CreatedAt is not { } created || created >= Recent;

    /// <summary>Of unfinished recoveries: on namespaces as they are now, and on those that were deleted again.</summary>
    private IEnumerable<DateTimeOffset?> Marks(string? only)
    {
        if (request.IsMomentChosen)
        {
            return [];
        }

        var names = scope.Namespaces.Where(name => only is null || name == only).ToHashSet();
        var present = names.Select(name => live.GetValueOrDefault(ObjectKey.OfNamespace(request.Into ?? name)))
            .Select(ns => ns?.Annotations?.GetValueOrDefault(RecoveryMark.Annotation));
        var deleted = Namespaces.DistinctBy(life => life.Key).Where(life => life.Deletion is not null && names.Contains(life.Key.Name))
            .Select(life => life.Metadata.Map("annotations").Text(RecoveryMark.Annotation));
        return present.Concat(deleted).Select(mark => RecoveryMark.Since(mark, request.Now));
    }
}

/// <summary>The deletions that a recovery undoes. Both times are null when there are none.</summary>
/// <param name="Since">For deletions of which only the latest possible time is known.</param>
/// <param name="ExactSince">For those that are stored. It is earlier when the accident itself may have been.</param>
internal sealed record UndoneDeletions(DateTimeOffset? Since, DateTimeOffset? ExactSince)
{
    /// <summary>Deletions that are known to have begun before it are not undone; null for no such limit.</summary>
    public long? FirstRevision { get; init; }

    public bool Has(Deletion? deletion)
    {
        if (deletion is null || deletion.Revision < FirstRevision)
        {
            return false;
        }

        return deletion.By >= (deletion.After == deletion.By ? ExactSince : Since);
    }
}
