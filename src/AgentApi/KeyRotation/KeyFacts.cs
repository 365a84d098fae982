namespace Daytwo.AgentApi.KeyRotation;

/// <summary>A key that all apiservers share, and that has no certificate.</summary>
public enum SharedKey
{
    ServiceAccounts,
    Encryption,
}

/// <summary>What a machine knows about a shared key. Keys appear by their ids only.</summary>
public sealed record KeyFacts(SharedKey Key)
{
    /// <summary>The id of "no encryption".</summary>
    public const string PlainText = "identity";

    /// <summary>The key that signs or encrypts; null on machines without an apiserver.</summary>
    public string? Active { get; init; }

    public DateTimeOffset? ActiveSince { get; init; }

    public IReadOnlyList<string>? Trusted { get; init; }

    /// <summary>The old key of the rotation that is under way; null when none is.</summary>
    public string? Previous { get; init; }

    /// <summary>The new key of that rotation.</summary>
    public string? Next { get; init; }

    /// <summary>Whether the files are ahead of the running programs.</summary>
    public bool RestartPending { get; init; }

    /// <summary>Why the key cannot be rotated now, and what to do.</summary>
    public string? Obstacle { get; init; }

    /// <summary>Resources that a KMS plugin encrypts.</summary>
    public IReadOnlyList<string>? LeftAlone { get; init; }

    public IReadOnlyList<TokenHolder>? Holders { get; init; }

    /// <summary>How often the apiserver has seen a token that its pod should have reloaded.</summary>
    public long? StaleTokens { get; init; }

    /// <summary>The apiserver's public keys, where somebody else has to publish them.</summary>
    public string? Jwks { get; init; }
}

/// <param name="KeyId">The key that signed its token; empty when the token does not say.</param>
/// <param name="Name">Such as <c>pod shop/web-0</c>.</param>
public sealed record TokenHolder(string KeyId, string Name);

/// <summary>How far objects are encrypted with the active key.</summary>
/// <param name="Left">How many still have to be written.</param>
/// <param name="Revision">Of etcd, after the last write.</param>
public sealed record RewriteResult(int Written, int Left, long Revision);

/// <summary>Asks a machine to trust, use or drop a key.</summary>
/// <param name="Revision">To drop an encryption key: the revision of etcd since which nothing uses it.</param>
public sealed record KeyChoice(SharedKey Key, string Id, long Revision = 0);

/// <summary>Asks a control plane machine for the keys of a rotation.</summary>
/// <param name="Receivers">The certificates of the other agents, PEM, by machine.</param>
public sealed record KeyPreparation(SharedKey Key, IReadOnlyDictionary<string, string> Receivers);
