namespace Daytwo.Crds.Schema;

/// <summary>The API rejects objects without this field.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class RequiredAttribute : Attribute;

/// <summary>The API fills in this field if it is absent, with the value of the property in a new instance.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class DefaultAttribute : Attribute;

/// <summary>Allowed length of a string in characters, or of a list or map in items.</summary>
[AttributeUsage(AttributeTargets.Property)]
public class LengthAttribute(int minimum, int maximum) : Attribute
{
    public int Minimum { get; } = minimum;

    public int Maximum { get; } = maximum;
}

/// <summary>Allowed length in characters of each string in a list, or of each value in a map.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class ItemLengthAttribute(int minimum, int maximum) : Attribute
{
    public int Minimum { get; } = minimum;

    public int Maximum { get; } = maximum;
}

/// <summary>Allowed values of an integer, inclusive.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class RangeAttribute(long minimum, long maximum) : Attribute
{
    public long Minimum { get; } = minimum;

    public long Maximum { get; } = maximum;
}

/// <summary>A duration that users write. The error for a wrong one says how to write it.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class DurationAttribute : Attribute
{
    /// <summary>Whether zero is allowed.</summary>
    public bool AllowZero { get; init; }

    /// <summary>Whether days (<c>7d</c>) may stand anywhere and have no limit. Every duration may begin with days.</summary>
    public bool AllowDays { get; init; }

    /// <summary>The shortest allowed, such as <c>1s</c>; goes with <see cref="Maximum"/>.</summary>
    public string? Minimum { get; init; }

    /// <summary>The longest allowed.</summary>
    public string? Maximum { get; init; }
}

/// <summary>When something happens, in the format of a CronJob. The error for a wrong one names the field of it that is wrong.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class ScheduleAttribute() : LengthAttribute(1, 100);

/// <summary>How server-side apply merges a list: <c>set</c>, <c>map</c> by keys, or <c>atomic</c>.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class ListTypeAttribute(string type, params string[] keys) : Attribute
{
    public string Type { get; } = type;

    public IReadOnlyList<string> Keys { get; } = keys;
}

/// <summary>Exactly one property must be set, and updates must set the same one.</summary>
/// <param name="noun">What the union is, for messages, such as <c>store</c>.</param>
[AttributeUsage(AttributeTargets.Class)]
public sealed class UnionAttribute(string noun) : Attribute
{
    public string Noun { get; } = noun;
}

/// <summary>
/// A CEL rule that the API server enforces on this type or field (<c>x-kubernetes-validations</c>). <c>self</c> is the
/// value, <c>oldSelf</c> the one before an update; a rule that uses it runs on updates only.
/// </summary>
/// <param name="expression">True when the value is acceptable.</param>
/// <param name="message">What is wrong, what is allowed and what to do; a CEL string when <see cref="Computed"/>.</param>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Property, AllowMultiple = true)]
public sealed class RuleAttribute(string expression, string message) : Attribute
{
    public string Expression { get; } = expression;

    public string Message { get; } = message;

    /// <summary>The message is a CEL expression, so that it can quote the value.</summary>
    public bool Computed { get; init; }

    /// <summary>Where the error points, relative to the value, such as <c>.bucket</c>; empty for the value itself.</summary>
    public string FieldPath { get; init; } = "";

    /// <summary>The rule also runs when there is no earlier value, and <c>oldSelf</c> is an optional.</summary>
    public bool OptionalOldSelf { get; init; }

    /// <summary>The rule applies to each item of a list instead of the list.</summary>
    public bool EachItem { get; init; }
}
