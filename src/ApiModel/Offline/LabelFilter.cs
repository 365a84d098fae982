using System.Text.Json.Nodes;
using Daytwo.ApiModel.Selectors;

namespace Daytwo.ApiModel.Offline;

/// <summary>Label selectors as <c>kubectl get -l</c> takes them.</summary>
public static class LabelFilter
{
    /// <summary>What an object must be to be selected.</summary>
    /// <exception cref="FormatException">The text is no selector; the message is the API's.</exception>
    public static Predicate<JsonObject> Parse(string text) => LabelSelector.Parse(text).Refused(out var selector, out var fault)
        ? throw new FormatException(fault.Message)
        : selector.Matches;
}
