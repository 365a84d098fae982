using System.Globalization;
using System.Text.Json.Nodes;

namespace Daytwo.ApiModel.Schema;

/// <summary>A value that an object of a built-in kind cannot have there.</summary>
/// <param name="Decoded">The API's words when the object was sent whole.</param>
/// <param name="Explained">Field, value and remedy, for people without an API.</param>
/// <param name="Patched">The API's words when a strategic merge patch made it; empty where a patch never gets that far.</param>
public sealed record TypedMismatch(string Decoded, string Explained, string Patched = "")
{
    private const int LongestValue = 60;

    /// <summary>What is wrong with a value, such as <c>spec.replicas: "3" is not a whole number; remove the quotes</c>.</summary>
    public static string Explain(FieldPath at, JsonNode value, string wanted)
    {
        var json = value.ToJsonString();
        var remedy =
            wanted == "a string" && value is JsonValue ? "; put it in quotes"
            : value.Shape() == JsonShape.String
            && wanted is "a whole number" or "a number"
            && double.TryParse(value.Text(), NumberStyles.Float, CultureInfo.InvariantCulture, out _)
                ? "; remove the quotes"
            : "";
        var shown = MayBeSecret(at.ToString()) ? "the value" : json.Length <= LongestValue ? json : json[..LongestValue] + "…";
        return $"{at}: {shown} is not {wanted}{remedy}";
    }

    /// <summary>Passwords are in Secrets, and often in ConfigMaps and environment variables.</summary>
    private static bool MayBeSecret(string at) =>
        at.StartsWith("data.", StringComparison.Ordinal)
        || at.StartsWith("stringData.", StringComparison.Ordinal)
        || at.EndsWith("].value", StringComparison.Ordinal);
}
