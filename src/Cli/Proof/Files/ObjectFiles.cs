using System.IO.Enumeration;
using System.Text.Json.Nodes;
using Daytwo.Kubernetes.Yaml;

namespace Daytwo.Cli.Proof.Files;

/// <summary>Reads objects from YAML and JSON files, as <c>kubectl -f</c> does.</summary>
internal static class ObjectFiles
{
    private const string Packed = ".gz";
    private static readonly string[] Endings = [".yaml", ".yml", ".json"];

    /// <summary>
    /// Every object in files and folders, subfolders included, in the order of their names. Lists
    /// are split into their items. <c>-</c> is standard input. None are no error: templates may make nothing.
    /// </summary>
    /// <exception cref="ProofException">A file or folder does not exist, or has something that is not a Kubernetes object.</exception>
    public static IEnumerable<FileObject> Read(IEnumerable<string> paths) => paths.SelectMany(path => Read(path, null));

    /// <inheritdoc cref="Read(IEnumerable{string})"/>
    /// <param name="standardInput">Read for <c>-</c>.</param>
    public static IEnumerable<FileObject> Read(IEnumerable<string> paths, Stream standardInput) =>
        paths.SelectMany(path => Read(path, standardInput));

    /// <summary>The documents of one file.</summary>
    /// <param name="standardInput">Read for <c>-</c>; null for that of this process.</param>
    internal static IReadOnlyList<JsonNode> Documents(string file, Stream? standardInput)
    {
        var name = InputText.NameOf(file);
        try
        {
            using var stream = InputText.IsStandardInput(file) ? standardInput ?? Console.OpenStandardInput() : File.OpenRead(file);
            return YamlReader.ReadAll(InputText.Read(stream, name), name);
        }
        catch (Exception e) when (e is YamlSyntaxException or InvalidDataException)
        {
            throw new ProofException(e.Message, e);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new ProofException($"cannot read {name}: {e.Message}", e);
        }
    }

    /// <summary>The files of a folder that may hold objects, or the file itself.</summary>
    internal static IEnumerable<string> Files(string path)
    {
        if (Directory.Exists(path))
        {
            return Below(path).Where(HoldsObjects).Order(StringComparer.Ordinal);
        }

        return File.Exists(path) || InputText.IsStandardInput(path)
            ? [path]
            : throw new ProofException($"there is no file or folder {path}");
    }

    /// <summary>
    /// Every file below a folder, but not in hidden folders (<c>.git</c>), nor behind links to folders: in a mounted ConfigMap, those have
    /// each file a second time.
    /// </summary>
    private static FileSystemEnumerable<string> Below(string folder) =>
        new(
            folder,
            (ref entry) => entry.ToSpecifiedFullPath(),
            new EnumerationOptions
            {
                RecurseSubdirectories = true,
                IgnoreInaccessible = false,
                AttributesToSkip = 0,
            })
        {
            ShouldIncludePredicate = (ref entry) => !entry.IsDirectory,
            ShouldRecursePredicate = (ref entry) =>
                !entry.FileName.StartsWith('.') && !entry.Attributes.HasFlag(FileAttributes.ReparsePoint),
        };

    private static IEnumerable<FileObject> Read(string path, Stream? standardInput) =>
        Files(path).SelectMany(file => ReadFile(file, standardInput));

    private static bool HoldsObjects(string file)
    {
        var name = file.EndsWith(Packed, StringComparison.OrdinalIgnoreCase) ? file[..^Packed.Length] : file;
        return Endings.Contains(Path.GetExtension(name), StringComparer.OrdinalIgnoreCase)
            && !Path.GetFileNameWithoutExtension(name).Equals("kustomization", StringComparison.OrdinalIgnoreCase);
    }

    private static IEnumerable<FileObject> ReadFile(string file, Stream? standardInput)
    {
        var documents = Documents(file, standardInput);
        return from document in documents.Index()
               where !IsSuite(document.Item)
               from json in TakeApart(document.Item, InputText.NameOf(file) + (documents.Count > 1 ? $", document {document.Index + 1}" : ""))
               select new FileObject(file, json);
    }

    /// <summary>Suites of tests may be in the same folder as the rules that they test.</summary>
    private static bool IsSuite(JsonNode document) =>
        document is JsonObject && document["kind"] is null && document["cases"] is JsonArray && document["rules"] is JsonArray;

    private static IEnumerable<JsonObject> TakeApart(JsonNode? node, string place)
    {
        if (node is not JsonObject json
            || json.Text("kind") is not { Length: > 0 } kind
            || json.Text("apiVersion") is not { Length: > 0 } apiVersion)
        {
            throw new ProofException($"{place} is not a Kubernetes object: {WhyNot(node)}");
        }

        if (!IsList(json, kind, apiVersion))
        {
            return [json];
        }

        // The API leaves apiVersion and kind out of the items of a PodList.
        var items = json["items"] as JsonArray ?? [];
        foreach (var item in kind == "List" ? [] : items.OfType<JsonObject>())
        {
            item["apiVersion"] ??= apiVersion;
            item["kind"] ??= kind[..^"List".Length];
        }

        return items.Index().SelectMany(item => TakeApart(item.Item, $"{place}, items[{item.Index}]"));
    }

    private static bool IsList(JsonObject json, string kind, string apiVersion) =>
        (kind == "List" && apiVersion == "v1")
        || (kind.EndsWith("List", StringComparison.Ordinal)
            && json.TryGetPropertyValue("items", out var items)
            && items is null or JsonArray);

    private static string WhyNot(JsonNode? node) => node switch
    {
        null => "it is empty",
        JsonArray => "it is a list; write its objects one after another",
        JsonObject when node.Text("kind") is { Length: > 0 } => "apiVersion is missing",
        JsonObject when node.Text("apiVersion") is { Length: > 0 } => "kind is missing",
        JsonObject => "apiVersion and kind are missing",
        _ => "it is plain text",
    };
}

/// <summary>An object and the file it came from.</summary>
internal sealed record FileObject(string File, JsonObject Json);
