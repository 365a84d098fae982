using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using Daytwo.ApiModel.Offline;
using Daytwo.Kubernetes.Objects;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Recovery;
using Daytwo.Objects.Search;

namespace Daytwo.Unit.Tests.Objects.Search;

/// <summary>
/// A story has snapshots, newest first, each with the lives that it holds, and says what is <c>live</c>. After each <c>recover</c>, lines
/// that begin with <c>&gt;</c> say what is found. It is 12:00, and <c>10:00-2</c> is two days ago.
/// </summary>
/// <remarks>
/// An object is <c>RESOURCE/NAMESPACE/NAME UID</c>, and then any of <c>deleted=</c>, <c>created=</c>, <c>owner=</c>, <c>team=</c>,
/// <c>volume=</c>, <c>policy=</c>.
/// </remarks>
internal sealed class SearchStory
{
    private static readonly DateTimeOffset Noon = new(2026, 5, 9, 12, 0, 0, TimeSpan.Zero);
    private static readonly OfflineApi Api = new([]);

    private readonly List<(string Name, StoredSpan Span, List<SavedLife> Lives)> _snapshots = [];
    private readonly Dictionary<ObjectKey, ObjectMeta> _live = [];
    private readonly StringBuilder _played = new();

    public static string Play(string text)
    {
        var story = new SearchStory();
        foreach (var line in text.TrimEnd('\n').Split('\n').Where(line => !line.StartsWith('>')))
        {
            story._played.Append(line).Append('\n');
            story.Happen(line.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        }

        return story._played.ToString();
    }

    private static DateTimeOffset Time(string text) =>
        Noon.AddHours(-12).AddDays(text.Length > 5 ? int.Parse(text[5..], CultureInfo.InvariantCulture) : 0)
        + TimeSpan.Parse(text[..5], CultureInfo.InvariantCulture);

    private static string? Value(string[] words, string name) =>
        words.FirstOrDefault(word => word.StartsWith(name + "=", StringComparison.Ordinal))?[(name.Length + 1)..];

    private static (ObjectKey Key, ResourceType Type) Key(string text)
    {
        var parts = text.Split('/');
        var type = Api.Catalog.FindByName(parts[0])!.Type;
        return (ObjectKey.Of(type, parts.Length == 3 ? parts[1] : null, parts[^1]), type);
    }

    private static SavedLife Life(string snapshot, string[] words)
    {
        var (key, type) = Key(words[0]);
        var metadata = new JsonObject
        {
            ["name"] = key.Name,
            ["uid"] = words[1],
            ["creationTimestamp"] = Time(Value(words, "created") ?? "00:00-99").ToString("O"),
            ["labels"] = new JsonObject { ["team"] = Value(words, "team") },
            ["ownerReferences"] = Value(words, "owner") is { } owner ? new JsonArray(new JsonObject { ["uid"] = owner }) : null,
            ["managedFields"] = words.Contains("unfinished") ? new JsonArray(new JsonObject { ["manager"] = FieldManagers.Recovery }) : null,
        };
        var json = new JsonObject { ["apiVersion"] = type.ApiVersion, ["kind"] = type.Kind, ["metadata"] = metadata };
        json["spec"] = new JsonObject
        {
            ["volumeName"] = Value(words, "volume"),
            ["persistentVolumeReclaimPolicy"] = Value(words, "policy"),
        };
        var deletion = Value(words, "deleted") is { } at ? Deletion.At(Time(at)) : null;
        return new SavedLife(new SavedObject(key, 7, json, null) { IsNew = false }, snapshot, 9, deletion);
    }

    private void Happen(string[] words)
    {
        switch (words)
        {
            case [] or ["#", ..]:
                break;
            case ["anew"]:
                _snapshots.Clear();
                _live.Clear();
                break;
            case ["snapshot", var name, var start, var end]:
                _snapshots.Add((name, new StoredSpan(Time(start), Time(end)), []));
                break;
            case ["live", var key, var uid, ..]:
                var mark = Value(words, "since") is { } since ? RecoveryMark.Of(Time(since), Time(Value(words, "begun")!)) : "";
                _live[Key(key).Key] = new ObjectMeta
                {
                    Uid = uid,
                    ResourceVersion = words.Contains("changed") ? "8" : "7",
                    Annotations = new Dictionary<string, string> { [RecoveryMark.Annotation] = mark },
                };
                break;
            case ["recover", .. var rest]:
                Recover(rest);
                break;
            default:
                _snapshots[^1].Lives.Add(Life(_snapshots[^1].Name, words));
                break;
        }
    }

    private void Recover(string[] words)
    {
        var named = words.Where(word => !word.StartsWith('-')).Select(word => word.Split('/'));
        var selection = new ObjectSelection
        {
            Wanted = [.. named.Select(parts => new WantedObjects(parts[0], parts.ElementAtOrDefault(1)))],
            Filter = Value(words, "-l") is { } team ? json => json.Map("metadata").Map("labels").Text("team") == team : null,
        };
        var request = new SearchRequest(selection, Noon)
        {
            Overwrite = words.Contains("--overwrite"),
            IsMomentChosen = words.Contains("--at"),
            Since = Value(words, "--since") is { } since ? Time(since) : null,
        };
        var (scopes, history) = (SearchScope.Of(request), new LifeHistory());
        foreach (var (name, span, lives) in _snapshots)
        {
            var byKey = lives.ToLookup(life => life.Key);
            scopes.ToList().ForEach(scope => scope.Match(byKey.Select(one => one.Key), Api.Catalog, key => byKey[key]));
            history.Add(span, lives);
            var result = LifeChoice.Of(request, scopes, history, request.IsMomentChosen ? [] : _live);
            if (result.IsSettled || name == _snapshots[^1].Name)
            {
                Tell(result, name);
                return;
            }
        }
    }

    private void Tell(SearchResult result, string oldest)
    {
        _played.Append($"> reads back to {oldest}\n");
        foreach (var life in result.Lives)
        {
            _played.Append($"> {life.Key} {life.Uid} of {life.Snapshot}\n");
        }

        _played.AppendJoin("", result.Earlier.Select(life => $"> {life.Key} was deleted earlier\n"));
        _played.AppendJoin("", result.OtherStates.Values.Select(life => $"> {life.Key} {life.Uid} had other content\n"));
        _played.AppendJoin("", result.Unmatched.Select(scope => $"> nothing fits {scope.Selection.Wanted[0].Name}\n"));
        _played.AppendJoin("", result.Namespaces.Select(ns => $"> {ns.Key} is marked since {ns.Value.ToString("dd HH:mm", null)}\n"));
    }
}
