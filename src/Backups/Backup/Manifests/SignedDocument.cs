using System.Buffers;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Daytwo.Backup.Manifests;

/// <summary>
/// A JSON document with a signature: <c>{"NAME": {…}, "signature": {"algorithm", "keyId", "value"}}</c>. Signed are the bytes of the value
/// of NAME exactly as they stand in the file, so no canonical form has to be agreed on and fields of later versions stay covered.
/// </summary>
internal static class SignedDocument
{
    private const string Algorithm = "HMAC-SHA256";

    private static readonly JsonWriterOptions Indented = new() { Indented = true };

    public static byte[] Write<T>(string name, T value, JsonTypeInfo<T> json, EncryptionKey? key)
    {
        var body = JsonSerializer.SerializeToUtf8Bytes(value, json);
        var buffer = new ArrayBufferWriter<byte>(body.Length + 256);
        using (var writer = new Utf8JsonWriter(buffer, Indented))
        {
            writer.WriteStartObject();
            writer.WritePropertyName(name);
            writer.WriteRawValue(body);
            if (key is not null)
            {
                writer.WriteStartObject("signature");
                writer.WriteString("algorithm", Algorithm);
                writer.WriteString("keyId", key.Id);
                writer.WriteBase64String("value", HMACSHA256.HashData(key.SigningKey, body));
                writer.WriteEndObject();
            }

            writer.WriteEndObject();
        }

        return buffer.WrittenSpan.ToArray();
    }

    /// <exception cref="JsonException">The document is damaged; the message says where.</exception>
    public static SignedReading<T> Read<T>(string name, ReadOnlySpan<byte> document, JsonTypeInfo<T> json, EncryptionKey? key)
    {
        var (body, signature) = Split(name, document);
        var value = JsonSerializer.Deserialize(document[body], json) ?? throw new JsonException($"'{name}' is null.");
        return new SignedReading<T>(value, Check(document[body], signature, key), signature?.KeyId);
    }

    private static (Range Body, DocumentSignature? Signature) Split(string name, ReadOnlySpan<byte> document)
    {
        var reader = new Utf8JsonReader(document);
        Range? body = null;
        DocumentSignature? signature = null;
        Expect(ref reader, JsonTokenType.StartObject);
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            if (reader.ValueTextEquals(name) && body is null)
            {
                reader.Read();
                var start = (int)reader.TokenStartIndex;
                reader.Skip();
                body = start..(int)reader.BytesConsumed;
            }
            else if (reader.ValueTextEquals("signature") && signature is null)
            {
                reader.Read();
                signature = JsonSerializer.Deserialize(ref reader, DocumentJson.Default.DocumentSignature);
            }
            else
            {
                throw new JsonException($"Unknown or repeated property '{reader.GetString()}' at byte {reader.TokenStartIndex}.");
            }
        }

        // Reading on past the object's end raises an error for anything but white space.
        reader.Read();
        return (body ?? throw new JsonException($"'{name}' is missing."), signature);
    }

    private static void Expect(ref Utf8JsonReader reader, JsonTokenType type)
    {
        if (!reader.Read() || reader.TokenType != type)
        {
            throw new JsonException("The document is not a JSON object.");
        }
    }

    private static SignatureState Check(ReadOnlySpan<byte> body, DocumentSignature? signature, EncryptionKey? key)
    {
        if (key is null || signature is null)
        {
            return (key, signature) switch
            {
                (null, null) => SignatureState.Absent,
                (null, _) => SignatureState.Unchecked,
                _ => SignatureState.Missing,
            };
        }

        if (signature.KeyId != key.Id)
        {
            return SignatureState.OtherKey;
        }

        return signature.Algorithm == Algorithm
            && CryptographicOperations.FixedTimeEquals(HMACSHA256.HashData(key.SigningKey, body), signature.Value)
            ? SignatureState.Valid
            : SignatureState.Invalid;
    }
}

/// <summary>A document and the state of its signature.</summary>
internal sealed record SignedReading<T>(T Value, SignatureState Signature, string? SignatureKeyId);

/// <summary>What is known about the signature of a document stored with a snapshot.</summary>
public enum SignatureState
{
    /// <summary>There is no signature, and no key was given to expect one.</summary>
    Absent,

    /// <summary>There is a signature, but no key was given to check it.</summary>
    Unchecked,

    /// <summary>Checked and correct.</summary>
    Valid,

    /// <summary>There is no signature although a key was given: written without a key, or the signature was removed.</summary>
    Missing,

    /// <summary>Made with another key than the one given.</summary>
    OtherKey,

    /// <summary>Does not match the content: the document was changed.</summary>
    Invalid,
}

internal sealed record DocumentSignature(string Algorithm, string KeyId, byte[] Value);

/// <summary>
/// The document stored with a manifest that records the latest verification, bound to the stored bytes that were verified.
/// </summary>
internal sealed record VerificationNote(string Id, string StoredSha256, VerificationRecord Verification);

/// <summary>JSON of documents that only this project needs.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UseStringEnumConverter = true,
    WriteIndented = true,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(DocumentSignature))]
[JsonSerializable(typeof(VerificationNote))]
[JsonSerializable(typeof(Ownership.GenerationRecord))]
internal sealed partial class DocumentJson : JsonSerializerContext;
