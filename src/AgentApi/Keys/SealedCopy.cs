namespace Daytwo.AgentApi.Keys;

/// <summary>The key for which a machine seals the keys of its cluster.</summary>
/// <param name="PublicKey">The public part of a <see cref="RecoveryKey"/>, PEM.</param>
public sealed record RecoveryKeyChoice(string Cluster, string PublicKey, DateTimeOffset SetAt);

/// <param name="Text">A <see cref="KeyBackup"/>, as it is stored.</param>
/// <param name="Contents">A digest that is the same for copies of the same keys for the same recovery key.</param>
/// <param name="Identity">The <see cref="KeyIdentity"/> of the CA that signs.</param>
public sealed record SealedCopy(string Text, string Contents, string Identity, DateTimeOffset RecoveryKeySetAt)
{
    /// <summary>Whether <c>cluster keys backup</c> has stored these keys.</summary>
    public bool IsStored { get; init; }

    /// <summary>Whether the identity that the command printed last no longer proves them.</summary>
    public bool HasNewIdentity { get; init; }
}

/// <param name="Copy">Null when no recovery key is set.</param>
public sealed record SealedCopyAnswer(SealedCopy? Copy);

/// <summary>Which keys <c>cluster keys backup</c> has stored, and the identity that it printed.</summary>
public sealed record CopyReceipt(string Contents, string Identity);

/// <param name="Source">The digest of the files that were sealed.</param>
public sealed record KeptCopy(string Source, string Text);
