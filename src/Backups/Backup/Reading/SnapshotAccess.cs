using System.Text.Json;
using System.Text.Json.Serialization;
using Daytwo.Storage.S3;

namespace Daytwo.Backup.Reading;

/// <summary>What another machine needs to read a snapshot. It holds credentials and the backup key, so let nobody else read it.</summary>
/// <param name="Key">The text of the backup key; null for snapshots that are not encrypted.</param>
public sealed record SnapshotAccess(SnapshotId Id, S3Settings Store, string? Key)
{
    /// <summary>Whether any moment of a continuous backup will do instead, as long as there is one.</summary>
    public bool AnyMoment { get; init; }

    /// <summary>Of the snapshot as etcd sent it, in lowercase hexadecimal; null when it was not recorded.</summary>
    public string? Sha256 { get; init; }

    public byte[] ToSecret() => JsonSerializer.SerializeToUtf8Bytes(
        new AccessDocument(Id.Value, S3SettingsDocument.Write(Store), Key, AnyMoment, Sha256), AccessJson.Default.AccessDocument);

    /// <exception cref="JsonException">Something else wrote it.</exception>
    public static SnapshotAccess FromSecret(ReadOnlySpan<byte> secret)
    {
        var document = JsonSerializer.Deserialize(secret, AccessJson.Default.AccessDocument)!;
        return new SnapshotAccess(SnapshotId.Parse(document.Id), S3SettingsDocument.Read(document.Store), document.Key)
        {
            AnyMoment = document.AnyMoment,
            Sha256 = document.Sha256,
        };
    }

    public override string ToString() => $"SnapshotAccess {Id}";
}

internal sealed record AccessDocument(string Id, byte[] Store, string? Key, bool AnyMoment = false, string? Sha256 = null);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(AccessDocument))]
internal sealed partial class AccessJson : JsonSerializerContext;
