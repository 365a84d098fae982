using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Daytwo.ApiModel.Kinds;

namespace Daytwo.ApiModel.OpenApi;

/// <summary>
/// The OpenAPI documents of a set of served kinds: the index at <c>/openapi/v3</c>, one document per group version
/// below it, and <c>/openapi/v2</c>. A document is made when first asked for. Make a new catalog when kinds change.
/// </summary>
public sealed class OpenApiCatalog
{
    private readonly SortedDictionary<string, Lazy<byte[]>> _documents = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, string> _hashes = new(StringComparer.Ordinal);
    private readonly Lazy<byte[]> _index;
    private readonly Lazy<byte[]> _version2;

    public OpenApiCatalog(IEnumerable<KindDefinition> kinds)
    {
        var all = kinds.ToList();
        foreach (var group in all.GroupBy(k => (k.Group, k.Version)))
        {
            var path = group.Key.Group.Length == 0 ? $"api/{group.Key.Version}" : $"apis/{group.Key.Group}/{group.Key.Version}";
            var members = group.ToList();
            _hashes[path] = HashOf(members);
            _documents[path] = new(() => Bytes(GroupVersionDocument.Build(members)));
        }

        _index = new(() => Bytes(IndexJson()));
        _version2 = new(() => Bytes(Version2Document.Build(all)));
    }

    /// <summary>What <c>/openapi/v3</c> answers.</summary>
    public byte[] Index => _index.Value;

    /// <summary>What <c>/openapi/v2</c> answers.</summary>
    public byte[] Version2 => _version2.Value;

    /// <param name="path">What follows <c>/openapi/v3/</c>, such as <c>apis/apps/v1</c>.</param>
    public byte[]? Find(string path) => _documents.TryGetValue(path, out var document) ? document.Value : null;

    private JsonObject IndexJson()
    {
        var paths = new JsonObject();
        foreach (var (path, hash) in _hashes)
        {
            paths[path] = new JsonObject { ["serverRelativeURL"] = $"/openapi/v3/{path}?hash={hash}" };
        }

        return new() { ["paths"] = paths };
    }

    /// <summary>Of what a document is made of, so that an index needs no document.</summary>
    private static string HashOf(List<KindDefinition> kinds)
    {
        var text = new StringBuilder(BuiltInDefinitions.Instance.KubernetesVersion);
        foreach (var kind in kinds)
        {
            text.Append('\n')
                .Append(kind)
                .Append(' ')
                .Append(kind.Plural)
                .Append(kind.Namespaced)
                .AppendJoin(',', kind.Subresources.Select(s => s.Name));
            text.Append(kind.Custom?.Schema.Schema.Source.ToJsonString());
        }

        return Convert.ToHexString(SHA512.HashData(Encoding.UTF8.GetBytes(text.ToString())));
    }

    private static byte[] Bytes(JsonObject json) => Encoding.UTF8.GetBytes(json.ToJsonString());
}
