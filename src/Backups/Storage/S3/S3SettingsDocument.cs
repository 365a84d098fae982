using System.Text.Json;
using System.Text.Json.Serialization;

namespace Daytwo.Storage.S3;

/// <summary>
/// What a program on another machine needs to read from the same bucket, as JSON. It holds the credentials, so let nobody else read it.
/// </summary>
internal static class S3SettingsDocument
{
    public static byte[] Write(S3Settings settings)
    {
        var key = settings.Credentials as S3Credentials.StaticCredentials;
        var document = new S3Document(settings.Address.Bucket, settings.Address.Prefix)
        {
            Region = settings.Region,
            Endpoint = settings.Endpoint,
            PathStyle = settings.PathStyle,
            CertificateAuthorities = settings.CertificateAuthorityPem,
            AccessKeyId = key?.AccessKeyId,
            SecretAccessKey = key?.SecretAccessKey,
            SessionToken = key?.SessionToken,
        };
        return JsonSerializer.SerializeToUtf8Bytes(document, S3DocumentJson.Default.S3Document);
    }

    /// <summary>Without a key in the document, the credentials are those of the reader's machine.</summary>
    /// <exception cref="JsonException">Something else wrote it.</exception>
    public static S3Settings Read(ReadOnlySpan<byte> json)
    {
        var document = JsonSerializer.Deserialize(json, S3DocumentJson.Default.S3Document)!;
        return new S3Settings
        {
            Address = BucketAddress.Of(document.Bucket, document.Prefix),
            Region = document.Region,
            Endpoint = document.Endpoint,
            PathStyle = document.PathStyle,
            CertificateAuthorityPem = document.CertificateAuthorities,
            Credentials = document is { AccessKeyId: { } id, SecretAccessKey: { } secret }
                ? S3Credentials.Static(id, secret, document.SessionToken)
                : S3Credentials.Ambient,
        };
    }
}

internal sealed record S3Document(string Bucket, string Prefix)
{
    public string? Region { get; init; }

    public Uri? Endpoint { get; init; }

    public bool PathStyle { get; init; }

    public string? CertificateAuthorities { get; init; }

    public string? AccessKeyId { get; init; }

    public string? SecretAccessKey { get; init; }

    public string? SessionToken { get; init; }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(S3Document))]
internal sealed partial class S3DocumentJson : JsonSerializerContext;
