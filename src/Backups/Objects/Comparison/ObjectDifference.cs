using System.Text.Json.Nodes;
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
        var (old, now) = (Compared(before, all), Compared(after, all));
        return
        [
            .. old.Keys.Union(now.Keys).Order(ObjectKey.Order)
                .Select(key => Difference(key, old.GetValueOrDefault(key), now.GetValueOrDefault(key), all))
                .OfType<ObjectDifference>(),
        ];
    }

    private static Dictionary<ObjectKey, SavedObject> Compared(IReadOnlyCollection<SavedObject> objects, bool all)
    {
        var leftOut = new LeftOut([.. objects.Select(saved => saved.Json).OfType<JsonObject>()]);
        return objects
            .Where(saved => all || saved.Json is null || leftOut.Reason(saved.Json) is null)
            .ToDictionary(saved => saved.Key);
    }

    private static ObjectDifference? Difference(ObjectKey key, SavedObject? before, SavedObject? after, bool all)
    {
        if (before is null || after is null)
        {
            return new ObjectDifference(key, before is null ? DifferenceKind.Created : DifferenceKind.Deleted, []);
        }

        if (before.Revision == after.Revision)
        {
            return null;
        }

        if (before.Json is null || after.Json is null)
        {
            return new ObjectDifference(key, DifferenceKind.Unreadable, []);
        }

        var fields = FieldChanges.Between(before.Json, after.Json, withStatus: all);
        return fields.Count == 0 ? null : new ObjectDifference(key, DifferenceKind.Changed, fields);
    }
}
