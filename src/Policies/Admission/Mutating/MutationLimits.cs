using System.Globalization;
using Daytwo.Cel.Values;

namespace Daytwo.Admission.Mutating;

/// <summary>Which objects are mutated. A mutation makes several copies of its object, each many times larger than its text.</summary>
internal static class MutationLimits
{
    /// <summary>As in the embedded API.</summary>
    private const int MaxDepth = 200;

    /// <summary>One for every 6 bytes of the largest object that etcd takes by default.</summary>
    private const int MaxValues = 250_000;

    /// <returns>Why an object cannot be mutated; null when it can.</returns>
    public static string? Refusal(CelValue value)
    {
        var count = 0;
        if (Fits(value, depth: 1, ref count))
        {
            return null;
        }

        var excess = count > MaxValues
            ? string.Create(CultureInfo.InvariantCulture, $"more than {MaxValues:N0} values")
            : $"more than {MaxDepth} levels";
        return $"the object has {excess}, which is the limit for mutations: make it smaller, or exclude it from the rule";
    }

    private static bool Fits(CelValue value, int depth, ref int count)
    {
        count++;
        if (value.Kind is not (CelKind.Map or CelKind.List))
        {
            return count <= MaxValues;
        }

        if (depth > MaxDepth || count > MaxValues)
        {
            return false;
        }

        for (var i = 0; i < value.Count; i++)
        {
            if (!Fits(value.Kind == CelKind.Map ? value.ValueAt(i) : value[i], depth + 1, ref count))
            {
                return false;
            }
        }

        return true;
    }
}
