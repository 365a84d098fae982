using Daytwo.Cel.Values;

namespace Daytwo.Cel.Partial;

/// <summary>What is known of variables before expressions run. Fill it first, then use it.</summary>
internal sealed class PartialInput
{
    private readonly Dictionary<string, CelValue> _known = [];
    private readonly List<string[]> _absent = [];
    private readonly List<string[]> _different = [];

    /// <summary>Two variables that are equal but for some fields; null when there are none.</summary>
    internal (string Left, string Right)? Pair { get; private set; }

    /// <summary>
    /// Sets what is known of a variable: a map has the fields that are known, and may have others; anything else is the whole value.
    /// </summary>
    public PartialInput Know(string variable, CelValue value)
    {
        _known[variable] = value;
        return this;
    }

    /// <summary>States that a variable does not have a field.</summary>
    /// <param name="path">With the variable: <c>object.metadata.finalizers</c>.</param>
    public PartialInput Lack(string path)
    {
        _absent.Add(path.Split('.'));
        return this;
    }

    /// <summary>States that two variables are equal except for these fields.</summary>
    /// <param name="but">Paths below the variables, such as <c>metadata.finalizers</c>.</param>
    public PartialInput Equal(string left, string right, params IEnumerable<string> but)
    {
        Pair = (left, right);
        _different.AddRange(but.Select(path => path.Split('.')));
        return this;
    }

    /// <summary>Whether the value at a path is known, or, to ask for its presence only, that there is one.</summary>
    internal bool Knows(IReadOnlyList<string> path, bool presence)
    {
        if (!_known.TryGetValue(path[0], out var value))
        {
            return false;
        }

        foreach (var step in path.Skip(1))
        {
            if (value.Kind != CelKind.Map)
            {
                return true;
            }

            if (!value.TryGet(step, out value))
            {
                return _absent.Exists(field => field.SequenceEqual(path.Take(field.Length)));
            }
        }

        return presence || value.Kind != CelKind.Map;
    }

    /// <summary>Whether a path below one of the pair is the same below the other.</summary>
    internal bool IsSame(IReadOnlyList<string> path) =>
        path.Count > 1 && !_different.Exists(field => field.Zip(path.Skip(1)).All(steps => steps.First == steps.Second));

    /// <summary>Whether two paths lead to the same place below either of the pair, and the pair differs there.</summary>
    internal bool AreDifferent(IReadOnlyList<string> left, IReadOnlyList<string> right) =>
        IsOfPair(left[0]) && IsOfPair(right[0]) && left[0] != right[0] && left.Skip(1).SequenceEqual(right.Skip(1))
        && _different.Exists(field => field.Length >= left.Count - 1 && left.Skip(1).SequenceEqual(field.Take(left.Count - 1)));

    /// <summary>Whether a path is or leads into a field in which the pair differs.</summary>
    internal bool IsDifferent(IReadOnlyList<string> path) =>
        _different.Exists(field => path.Count > field.Length && field.SequenceEqual(path.Skip(1).Take(field.Length)));

    internal bool IsOfPair(string variable) => Pair is { } pair && (variable == pair.Left || variable == pair.Right);

    internal void CopyTo(CelActivation activation)
    {
        foreach (var (name, value) in _known)
        {
            if (activation.Environment.Declares(name))
            {
                activation.Set(name, value);
            }
        }
    }
}
