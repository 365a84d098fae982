using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Recovery;

namespace Daytwo.Objects.Comparison;

/// <summary>How an object changed between two moments.</summary>
/// <param name="Fields">What was changed; empty when it was created or deleted.</param>
public sealed record ObjectDifference(ObjectKey Key, DifferenceKind Kind, IReadOnlyList<FieldChange> Fields);

/// <summary>How an object differs.</summary>
public enum DifferenceKind
{
    Created,
    Changed,
    Deleted,

    /// <summary>It is there at both moments, and cannot be read.</summary>
    Unreadable,
}

/// <summary>Compares the objects of two moments.</summary>
public static class ObjectDifferences
{
    /// <param name="all">Whether what controllers create counts, such as pods, and what they write into the status of objects.</param>
    /// <returns>By resource, namespace and name.</returns>
    public static IReadOnlyList<ObjectDifference> Between(
        IReadOnlyCollection<SavedObject> before, IReadOnlyCollection<SavedObject> after, bool all)
    {
        var (old, now) = (before.ToDictionary(saved => saved.Key), after.ToDictionary(saved => saved.Key));
        var hidden = all ? [] : OfControllers([.. before, .. after]);
        return
        [
            .. old.Keys.Union(now.Keys).Where(key => !hidden.Contains(key)).Order(ObjectKey.Order)
                .Select(key => Difference(key, old.GetValueOrDefault(key), now.GetValueOrDefault(key), all))
                .OfType<ObjectDifference>(),
        ];
    }

    /// <summary>Objects are left out on both sides or on none. Otherwise a Job that has finished would seem deleted.</summary>
    private static HashSet<ObjectKey> OfControllers(SavedObject[] both)
    {
        var leftOut = LeftOut.Among(both);
        var readable = both.Where(saved => saved.Json is not null).GroupBy(saved => saved.Key);
        return [.. readable.Where(sides => sides.All(saved => leftOut.Why(saved.Json!) is not null)).Select(sides => sides.Key)];
    }

    private static ObjectDifference? Difference(ObjectKey key, SavedObject? before, SavedObject? after, bool all)
    {
        if (before is null || after is null)
        {
            return new ObjectDifference(key, before is null ? DifferenceKind.Created : DifferenceKind.Deleted, []);
        }

        // Only here does the revision decide: after a restore the same one can have other content.
        if (before.Json is null || after.Json is null)
        {
            return before.Revision == after.Revision ? null : new ObjectDifference(key, DifferenceKind.Unreadable, []);
        }

        var fields = FieldChanges.Between(before.Json, after.Json, withStatus: all);
        return fields.Count == 0 ? null : new ObjectDifference(key, DifferenceKind.Changed, fields);
    }
}
