using System.Text;
using System.Text.Json.Nodes;

namespace Daytwo.Admission.Mutating;

/// <summary>
/// Says how a document differs from another as a JSON patch. Lists are compared place by place: one
/// that lost or gained items elsewhere than at its end is longer to describe, not wrong.
/// </summary>
/// <remarks>Guarantee: memory grows with the size of the documents, and not with their depth times the length of their keys.</remarks>
internal sealed class JsonDifference
{
    /// <summary>Every operation repeats the keys above it. With more characters of paths, whole top-level fields are replaced.</summary>
    private const int MaxPathCharacters = 1 << 20;

    private readonly JsonArray _operations = [];
    private readonly List<(string? Key, int Index)> _path = [];
    private readonly bool _isCoarse;
    private long _pathCharacters;

    private JsonDifference(bool isCoarse) => _isCoarse = isCoarse;

    private bool IsTooLong => !_isCoarse && _pathCharacters > MaxPathCharacters;

    public static JsonArray Of(JsonNode? before, JsonNode? after)
    {
        var difference = new JsonDifference(isCoarse: false);
        difference.Compare(before, after);
        if (difference.IsTooLong)
        {
            difference = new JsonDifference(isCoarse: true);
            difference.Compare(before, after);
        }

        return difference._operations;
    }

    private void Compare(JsonNode? before, JsonNode? after)
    {
        var descends = !_isCoarse || _path.Count == 0;
        if (descends && before is JsonObject left && after is JsonObject right)
        {
            CompareMaps(left, right);
        }
        else if (descends && before is JsonArray first && after is JsonArray second)
        {
            CompareLists(first, second);
        }
        else if (!JsonNode.DeepEquals(before, after))
        {
            Add("replace", after);
        }
    }

    private void CompareMaps(JsonObject before, JsonObject after)
    {
        foreach (var (key, value) in before)
        {
            _path.Add((key, 0));
            if (after.TryGetPropertyValue(key, out var changed))
            {
                Compare(value, changed);
            }
            else
            {
                Add("remove", null);
            }

            Leave();
        }

        foreach (var (key, value) in after)
        {
            if (!before.ContainsKey(key))
            {
                _path.Add((key, 0));
                Add("add", value);
                Leave();
            }
        }
    }

    private void CompareLists(JsonArray before, JsonArray after)
    {
        var common = Math.Min(before.Count, after.Count);
        for (var i = 0; i < common; i++)
        {
            _path.Add((null, i));
            Compare(before[i], after[i]);
            Leave();
        }

        for (var i = before.Count - 1; i >= common; i--)
        {
            _path.Add((null, i));
            Add("remove", null);
            Leave();
        }

        _path.Add(("-", 0));
        for (var i = common; i < after.Count; i++)
        {
            Add("add", after[i]);
        }

        Leave();
    }

    private void Leave() => _path.RemoveAt(_path.Count - 1);

    private void Add(string op, JsonNode? value)
    {
        if (IsTooLong)
        {
            return;
        }

        var path = PathText();
        _pathCharacters += path.Length;
        var operation = new JsonObject { ["op"] = op, ["path"] = path };
        if (op != "remove")
        {
            operation["value"] = value?.DeepClone();
        }

        _operations.Add((JsonNode)operation);
    }

    private string PathText()
    {
        var text = new StringBuilder();
        foreach (var (key, index) in _path)
        {
            text.Append('/');
            if (key is null)
            {
                text.Append(index);
            }
            else
            {
                text.Append(key.Replace("~", "~0", StringComparison.Ordinal).Replace("/", "~1", StringComparison.Ordinal));
            }
        }

        return text.ToString();
    }
}
