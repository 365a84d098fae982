using System.Globalization;
using System.Text.Json.Nodes;
using Daytwo.ApiModel.Offline;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Display;
using Daytwo.Kubernetes.Objects;
using Daytwo.Objects.Comparison;
using Daytwo.Objects.Reading;

namespace Daytwo.Cli.Objects;

/// <summary>Prints objects as <c>kubectl get</c> does, one after the other, so that there may be any number.</summary>
internal sealed class ObjectPrinter(Surroundings around, ObjectFormat format, OfflineApi api, bool showManagedFields)
{
    private static readonly string[] Namespace = ["NAMESPACE"];

    private readonly TextWriter _output = around.Output;
    private bool _needsKey;
    private bool _hasHidden;

    /// <inheritdoc cref="StorageKeyOptions.Advice"/>
    public required string KeyAdvice { get; init; }

    /// <summary>Whether the values of Secrets are printed.</summary>
    public bool ShowsSecrets { get; init; }

    /// <summary>How many of the objects so far could not be read.</summary>
    public int Unreadable { get; private set; }

    /// <param name="one">Whether a single object was asked for by its name; otherwise it is a list.</param>
    /// <param name="withNamespace">Whether tables have a column for it.</param>
    public void Print(IEnumerable<SavedObject> objects, bool one, bool withNamespace)
    {
        switch (format)
        {
            case ObjectFormat.Name:
                foreach (var saved in objects)
                {
                    Unreadable += saved.Json is null ? 1 : 0;
                    _output.WriteLine(Name(saved));
                }

                break;
            case ObjectFormat.Table or ObjectFormat.Wide:
                Tables(objects, withNamespace);
                break;
            case var _ when one:
                Documents(objects.Take(1), "", "");
                break;
            default:
                List(objects);
                break;
        }

        if (_needsKey)
        {
            around.Error.WriteLine($"daytwo: some objects are encrypted; {KeyAdvice}");
        }

        if (_hasHidden)
        {
            around.Error.WriteLine("daytwo: the values of Secrets are hidden; ask for 'secrets' or 'secret/NAME', or add --show-secrets");
        }
    }

    /// <summary>Such as <c>deployment.apps/web</c>.</summary>
    private string Name(SavedObject saved)
    {
        var singular = api.Catalog.FindByName(saved.Key.Resource)?.Singular is { Length: > 0 } known ? known : saved.Key.Plural;
        return $"{singular}{(saved.Key.Group.Length == 0 ? "" : "." + saved.Key.Group)}/{VisibleText.Of(saved.Key.Name)}";
    }

    private void List(IEnumerable<SavedObject> objects)
    {
        if (format == ObjectFormat.Json)
        {
            _output.Write("{\n    \"apiVersion\": \"v1\",\n    \"items\": [");
            Documents(objects, "        ", ",");
            _output.WriteLine("\n    ],\n    \"kind\": \"List\",\n    \"metadata\": {\n        \"resourceVersion\": \"\"\n    }\n}");
        }
        else
        {
            _output.WriteLine("apiVersion: v1");
            var empty = !objects.Any();
            _output.WriteLine(empty ? "items: []" : "items:");
            Documents(objects, "  ", "");
            _output.WriteLine("kind: List\nmetadata:\n  resourceVersion: \"\"");
        }
    }

    private void Documents(IEnumerable<SavedObject> objects, string indent, string separator)
    {
        var first = true;
        foreach (var saved in objects)
        {
            if (saved.Json is null)
            {
                Unreadable++;
                _needsKey |= saved.NeedsKey;
                around.Error.WriteLine($"daytwo: {saved.Key.Resource}/{VisibleText.Of(saved.Key.Name)} is {saved.Obstacle}");
                continue;
            }

            var text = Document(saved.Json, saved.Key is { Group: "", Plural: "secrets" });
            if (format == ObjectFormat.Json && indent.Length > 0)
            {
                _output.Write((first ? "\n" : separator + "\n") + indent + text.Replace("\n", "\n" + indent, StringComparison.Ordinal));
            }
            else if (indent.Length > 0)
            {
                _output.WriteLine("- " + text.Replace("\n", "\n" + indent, StringComparison.Ordinal));
            }
            else
            {
                _output.WriteLine(text);
            }

            first = false;
        }
    }

    private string Document(JsonObject json, bool isSecret)
    {
        var shown = (JsonObject)Sorted(json)!;
        if (isSecret && !ShowsSecrets)
        {
            FieldChanges.HideValues(shown);
            _hasHidden = true;
        }

        if (!showManagedFields)
        {
            (shown["metadata"] as JsonObject)?.Remove("managedFields");
        }

        using var text = new StringWriter(CultureInfo.InvariantCulture) { NewLine = "\n" };
        if (format == ObjectFormat.Json)
        {
            text.Write(Printer.Text(shown));
        }
        else
        {
            YamlText.Write(text, shown);
        }

        return text.ToString().TrimEnd('\n');
    }

    /// <summary>kubectl prints fields by their names.</summary>
    private static JsonNode? Sorted(JsonNode? node) => node switch
    {
        JsonObject map => new JsonObject(map
            .OrderBy(field => field.Key, StringComparer.Ordinal)
            .Select(field => KeyValuePair.Create(field.Key, Sorted(field.Value)))),
        JsonArray list => new JsonArray([.. list.Select(Sorted)]),
        _ => node?.DeepClone(),
    };

    private void Tables(IEnumerable<SavedObject> objects, bool withNamespace)
    {
        var groups = objects.GroupBy(saved => saved.Key.Resource).ToArray();
        foreach (var group in groups)
        {
            if (group.Key != groups[0].Key)
            {
                _output.WriteLine();
            }

            Table([.. group], withNamespace, withType: groups.Length > 1);
        }
    }

    private void Table(SavedObject[] objects, bool withNamespace, bool withType)
    {
        var readable = objects.Where(saved => saved.Json is not null).ToArray();
        Unreadable += objects.Length - readable.Length;
        _needsKey |= objects.Any(saved => saved.NeedsKey);
        var table = api.Table(Type(objects), readable.Select(saved => saved.Json!), format == ObjectFormat.Wide, around.Time);
        var names = objects.Any(saved => saved.Json is null) && table.Columns.Count < 2 ? [.. table.Columns, "State"] : table.Columns;
        var text = new TextTable([.. withNamespace ? Namespace : [], .. names.Select(column => column.ToUpperInvariant())]);
        var rows = readable.Zip(table.Rows).ToDictionary(pair => pair.First.Key, pair => pair.Second);
        foreach (var saved in objects)
        {
            IReadOnlyList<string> cells = rows.GetValueOrDefault(saved.Key) ?? [saved.Key.Name, saved.Obstacle!];
            text.Add(
            [
                .. withNamespace ? (string[])[VisibleText.Of(saved.Key.Namespace ?? "")] : [],
                withType ? Name(saved) : VisibleText.Of(cells[0]),
                .. Enumerable.Range(1, names.Count - 1).Select(column => column < cells.Count ? VisibleText.Of(cells[column]) : ""),
            ]);
        }

        text.Write(_output);
    }

    private ResourceType Type(SavedObject[] objects)
    {
        var (key, json) = (objects[0].Key, objects.FirstOrDefault(saved => saved.Json is not null)?.Json);
        var (version, kind) = ((string?)json?["apiVersion"] ?? "v1", (string?)json?["kind"] ?? "");
        return api.Resource(version, kind)
            ?? api.Catalog.FindByName(key.Resource)?.Type
            ?? new ResourceType(key.Group, version.Split('/')[^1], key.Plural, kind, key.Namespace is not null);
    }
}
