using System.Text.Json;
using System.Text.Json.Nodes;
using SharpYaml;
using SharpYaml.Events;

namespace Daytwo.Kubernetes.Yaml;

/// <summary>Composes the documents of one text out of parser events. Its limits count for all of them together.</summary>
/// <param name="isStrict">Whether a key that is given twice is refused.</param>
/// <param name="mostValues">Of all values, written out or expanded.</param>
internal sealed class YamlComposer(string source, bool isStrict, long mostValues)
{
    public const int DeepestNesting = 200;

    /// <summary>Bounds what aliases can blow a small text up to.</summary>
    private const int MostExpanded = 1_000_000;

    private readonly Dictionary<string, JsonNode?> _anchors = [];
    private YamlPart _part = null!;
    private EventReader _events = null!;
    private int _expanded;
    private long _values;
    private int _depth;

    /// <summary>The documents that were not empty.</summary>
    public List<JsonNode> Documents { get; } = [];

    /// <param name="parser">Reads <paramref name="part"/>.</param>
    public void Add(YamlPart part, IParser parser)
    {
        (_part, _events) = (part, new EventReader(parser));
        _events.Expect<StreamStart>();
        while (_events.Allow<DocumentStart>() is not null)
        {
            _anchors.Clear();
            if (Compose() is { } root)
            {
                Documents.Add(root);
            }

            _events.Expect<DocumentEnd>();
        }
    }

    private JsonNode? Compose()
    {
        var at = _events.Parser.Current!;
        Count(at, 1);
        if (++_depth > DeepestNesting)
        {
            throw Wrong(at, $"nested more than {DeepestNesting} deep");
        }

        var node = at switch
        {
            Scalar => ComposeScalar(_events.Expect<Scalar>()),
            SequenceStart => ComposeSequence(_events.Expect<SequenceStart>()),
            MappingStart => ComposeMapping(_events.Expect<MappingStart>()),
            AnchorAlias => Expand(_events.Expect<AnchorAlias>()),
            _ => throw Wrong(at, "a value is expected here"),
        };
        _depth--;
        return node;
    }

    private JsonNode? ComposeScalar(Scalar scalar)
    {
        try
        {
            return Remember(scalar, YamlScalar.Resolve(scalar));
        }
        catch (FormatException e)
        {
            throw Wrong(scalar, e.Message);
        }
    }

    private JsonArray ComposeSequence(SequenceStart start)
    {
        var array = new JsonArray();
        while (_events.Allow<SequenceEnd>() is null)
        {
            array.Add(Compose());
        }

        Remember(start, array);
        return array;
    }

    private JsonObject ComposeMapping(MappingStart start)
    {
        var map = new JsonObject();
        var own = isStrict ? new HashSet<string>(StringComparer.Ordinal) : null;
        while (_events.Allow<MappingEnd>() is null)
        {
            var at = _events.Parser.Current!;
            if (at is Scalar { Value: "<<", Style: ScalarStyle.Plain })
            {
                _events.Expect<Scalar>();
                ComposeMerged(at).Reverse().ToList().ForEach(source => Merge(source, map));
                continue;
            }

            var name = KeyText(at);
            if (_depth == 1 && name is "apiVersion" or "kind" && map.ContainsKey(name))
            {
                throw Wrong(at, $"a second '{name}': put a line with --- between two objects");
            }

            if (own?.Add(name) == false)
            {
                throw Wrong(at, $"a second '{name}': only the last one would count, so put everything into one");
            }

            map[name] = Compose();
        }

        Remember(start, map);
        return map;
    }

    private string KeyText(ParsingEvent at) => Compose() switch
    {
        JsonValue value when value.GetValueKind() is JsonValueKind.True or JsonValueKind.False => value.GetValue<bool>() ? "true" : "false",
        JsonValue value => value.ToString(),
        null => throw Wrong(at, "a key is null"),
        _ => throw Wrong(at, "a key must be a scalar"),
    };

    /// <summary>The maps after <c>&lt;&lt;</c>; of a field that several have, the first one's counts.</summary>
    private IEnumerable<JsonObject> ComposeMerged(ParsingEvent at) => Compose() switch
    {
        JsonObject map => [map],
        JsonArray array when array.All(n => n is JsonObject) => array.Select(n => n!.AsObject()),
        _ => throw Wrong(at, "<< needs a map, or a list of maps"),
    };

    private static void Merge(JsonObject source, JsonObject into)
    {
        foreach (var (key, value) in source)
        {
            into[key] = value?.DeepClone();
        }
    }

    private JsonNode? Expand(AnchorAlias alias)
    {
        if (!_anchors.TryGetValue(alias.Value, out var node))
        {
            throw Wrong(alias, $"there is no finished anchor &{alias.Value} before *{alias.Value}");
        }

        var size = SizeOf(node);
        Count(alias, size);
        _expanded += size;
        return _expanded <= MostExpanded
            ? node?.DeepClone()
            : throw Wrong(alias, $"aliases such as *{alias.Value} expand to more than {MostExpanded} values");
    }

    private void Count(ParsingEvent at, int values)
    {
        _values += values;
        if (_values > mostValues)
        {
            throw Wrong(at, $"the text has more than {mostValues} values");
        }
    }

    private JsonNode? Remember(NodeEvent at, JsonNode? node)
    {
        if (at.Anchor is not null)
        {
            _anchors[at.Anchor] = node;
        }

        return node;
    }

    private static int SizeOf(JsonNode? node) => node switch
    {
        JsonArray array => 1 + array.Sum(SizeOf),
        JsonObject map => 1 + map.Sum(m => SizeOf(m.Value)),
        _ => 1,
    };

    private YamlSyntaxException Wrong(ParsingEvent at, string what) => new($"{source}, {_part.Place(at.Start)}: {what}");
}
