using Daytwo.Crds.Hosts;

namespace Daytwo.Crds.Rotations;

/// <summary>What still depends on the key that is replaced.</summary>
public sealed record KeyProgress
{
    /// <summary>When all apiservers used the new key.</summary>
    public DateTimeOffset? SwitchedAt { get; init; }

    /// <summary>Up to 50 holders of tokens that stop working when the old key is dropped.</summary>
    public IReadOnlyList<string>? Users { get; init; }

    /// <summary>When the old key is dropped; absent while something blocks that.</summary>
    public DateTimeOffset? DropAt { get; init; }

    /// <summary>The public keys that you have to publish before the new one signs.</summary>
    public string? Jwks { get; init; }

    /// <summary>Progress of encrypting stored objects with the new key.</summary>
    public RewriteProgress? Rewrite { get; init; }

    /// <summary>The machines whose etcd member was defragmented after the old encryption key was dropped.</summary>
    public IReadOnlyList<string>? Defragmented { get; init; }

    /// <summary>The legacy tokens that were renewed, and the machines whose kubelet was restarted to renew its tokens.</summary>
    public IReadOnlyList<string>? Renewed { get; init; }

    /// <summary>How often apiservers have seen a token that its pod should have reloaded.</summary>
    public long? StaleTokens { get; init; }

    /// <summary>When a stale token was last seen.</summary>
    public DateTimeOffset? StaleTokenSeenAt { get; init; }

    /// <summary>Whether the rotation goes back to the previous key. From Distrusting on, spec.undo no longer changes this.</summary>
    public bool? Undone { get; init; }
}
