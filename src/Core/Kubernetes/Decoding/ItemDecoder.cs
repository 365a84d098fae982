using System.Buffers;
using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Kubernetes.Decoding;

/// <summary>Decodes one object of a list or a watch. Whoever may write one object must not be able to hide all others.</summary>
internal static class ItemDecoder
{
    private const int MaxFieldLength = 200;

    /// <summary>What is left out of an object that cannot be read: the first of these that helps.</summary>
    private static readonly Func<string, bool>[] Omissions =
    [
        part => part == "status",
        part => part == "spec",
        part => part is not ("metadata" or "apiVersion" or "kind"),
    ];

    public static bool IsFault(Exception e) => e is JsonException or FormatException or InvalidOperationException or OverflowException;

    /// <summary>The fault's own message names types of .NET, and may quote the value, which others wrote.</summary>
    /// <returns>The field whose value could not be read; null when that is unknown, or the text is no JSON.</returns>
    public static string? FieldOf(Exception fault) =>
        fault is JsonException { Path: ['$', '.', .. var path], InnerException: not JsonException }
            ? path[..Math.Min(path.Length, MaxFieldLength)]
            : null;

    /// <returns>The object, or what can be read of it, with <see cref="ObjectMeta.Unreadable"/>.</returns>
    /// <exception cref="JsonException">Not even its name can be read.</exception>
    public static T Decode<T>(ReadOnlySequence<byte> text, Resource<T> resource) where T : class, IObject
    {
        try
        {
            var reader = new Utf8JsonReader(text);
            var item = text.IsSingleSegment
                ? JsonSerializer.Deserialize(text.FirstSpan, resource.Json)
                : JsonSerializer.Deserialize(ref reader, resource.Json);
            return item ?? throw new JsonException("an object is null");
        }
        catch (Exception e) when (IsFault(e))
        {
            return Salvage(text, resource, e);
        }
    }

    /// <param name="fault">Why it could not be read as a whole.</param>
    /// <inheritdoc cref="Decode"/>
    public static T Salvage<T>(ReadOnlySequence<byte> text, Resource<T> resource, Exception fault) where T : class, IObject
    {
        var bytes = text.ToArray();
        var rest = Omissions.Select(isLeftOut => Without(bytes, isLeftOut, resource)).FirstOrDefault(item => item is not null);
        if (rest is not { Metadata: { Name.Length: > 0 } meta })
        {
            throw new JsonException(fault.Message, fault);
        }

        var name = meta.Namespace is { Length: > 0 } ? $"{meta.Namespace}/{meta.Name}" : meta.Name;
        meta.Unreadable = $"the {resource.Type.Kind} {name} cannot be read, because of the value of {FieldOf(fault) ?? "a field"}";
        return rest;
    }

    private static T? Without<T>(byte[] text, Func<string, bool> isLeftOut, Resource<T> resource) where T : class, IObject
    {
        try
        {
            var parts = JsonNode.Parse(text)?.AsObject() ?? [];
            foreach (var part in parts.Select(part => part.Key).Where(isLeftOut).ToArray())
            {
                parts.Remove(part);
            }

            return parts.Deserialize(resource.Json);
        }
        catch (Exception e) when (IsFault(e))
        {
            return null;
        }
    }
}
