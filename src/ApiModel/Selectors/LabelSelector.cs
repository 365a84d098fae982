using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.ApiModel.Faults;
using Daytwo.ApiModel.Objects;

namespace Daytwo.ApiModel.Selectors;

/// <summary>Requirements on labels that must all hold.</summary>
public sealed record LabelSelector(IReadOnlyList<LabelRequirement> Requirements)
{
    public static readonly LabelSelector Everything = new([]);

    public static Answer<LabelSelector> Parse(string text) => text.Length == 0 ? Everything : new LabelSelectorParser(text).Parse();

    public bool Matches(JsonObject value)
    {
        if (Requirements.Count == 0)
        {
            return true;
        }

        var labels = value.Child("metadata").Child("labels");
        var map = labels is null
            ? []
            : labels.Where(l => l.Value?.GetValueKind() == JsonValueKind.String)
                .ToDictionary(l => l.Key, l => l.Value!.GetValue<string>(), StringComparer.Ordinal);
        return Requirements.All(r => r.Matches(map));
    }
}

/// <summary>One condition on labels.</summary>
public sealed record LabelRequirement(string Key, LabelOperator Operator, IReadOnlyList<string> Values)
{
    public bool Matches(IReadOnlyDictionary<string, string> labels)
    {
        var has = labels.TryGetValue(Key, out var value);
        return Operator switch
        {
            LabelOperator.In => has && Values.Contains(value!),
            LabelOperator.NotIn => !has || !Values.Contains(value!),
            LabelOperator.Exists => has,
            LabelOperator.DoesNotExist => !has,
            LabelOperator.GreaterThan => has && Compare(value!) > 0,
            _ => has && Compare(value!) < 0,
        };
    }

    /// <summary>Compares a label with the one value; 0, which satisfies neither order, when either is not an integer.</summary>
    private int Compare(string value) =>
        long.TryParse(value, out var left) && long.TryParse(Values[0], out var right) ? left.CompareTo(right) : 0;
}

/// <summary>How a label requirement compares; equality is <see cref="In"/> with one value.</summary>
public enum LabelOperator
{
    In,
    NotIn,
    Exists,
    DoesNotExist,
    GreaterThan,
    LessThan,
}
