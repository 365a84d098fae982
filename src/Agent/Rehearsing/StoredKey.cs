using System.Text;
using Daytwo.Agent.Procedures.KeyRotation;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.Etcd.Bolt;
using Daytwo.Etcd.Records;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Agent.Rehearsing;

/// <summary>An object as etcd has it, without its content.</summary>
/// <param name="Folder">Such as <c>minions</c> or <c>daytwo.dev/hosts</c>.</param>
/// <param name="Name">With its namespace in front, if it has one.</param>
internal sealed record StoredKey(string Key, string Folder, string Name, int Bytes)
{
    /// <summary>The apiserver's own bookkeeping, which no resource serves.</summary>
    private static readonly string[] Internal = ["ranges", "masterleases", "peerserverleases"];

    /// <summary>Null for plain text.</summary>
    public (string Provider, string Key)? Encryption { get; init; }

    /// <summary>Null when it is encrypted, or is no object.</summary>
    public string? ApiVersion { get; init; }

    public bool NeedsKms => Encryption?.Provider == "kms";

    /// <summary>Such as <c>hosts.daytwo.dev</c>. The folders of built-in resources do not say their group.</summary>
    public string Resource => Folder.Split('/') is [var group, var plural] && group.Contains('.') ? $"{plural}.{group}" : Folder;

    public static StoredKey[] Read(string database, string prefix, CancellationToken ct)
    {
        var root = Encoding.UTF8.GetBytes(prefix + "/");
        using var source = new FilePageSource(database);
        var index = RecordIndex.Read(source, key => key.StartsWith(root), ct);
        var found = new List<StoredKey>();
        foreach (var key in index.Keys.Order(StringComparer.Ordinal))
        {
            if (index.At(key, index.Revision) is { } place && Of(key, prefix, index.Read(place).Value.Span) is { } stored)
            {
                found.Add(stored);
            }
        }

        return [.. found];
    }

    public string PathAs(ResourceType type) => Name.Split('/', 2) is [var ns, var name] ? type.Path(ns, name) : type.Path(null, Name);

    private static StoredKey? Of(string key, string prefix, ReadOnlySpan<byte> value)
    {
        var parts = key[(prefix.Length + 1)..].Split('/');
        var depth = parts[0] == "services" || parts[0].Contains('.') ? 2 : 1;
        if (parts.Length <= depth || Internal.Contains(parts[0]))
        {
            return null;
        }

        return new StoredKey(key, string.Join('/', parts[..depth]), string.Join('/', parts[depth..]), value.Length)
        {
            Encryption = StoredSecrets.EncryptionOf(value),
            ApiVersion = StoredVersion.Of(value),
        };
    }
}
