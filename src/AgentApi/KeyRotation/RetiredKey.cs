namespace Daytwo.AgentApi.KeyRotation;

/// <summary>An encryption key in the ring of a control plane machine.</summary>
/// <param name="RetiredAt">Since when etcd has nothing that needs it; null while the apiserver has it back after a restore.</param>
public sealed record RetiredKey(string Id, DateTimeOffset? RetiredAt)
{
    /// <summary>A snapshot's time comes from another clock, and that of an archived one is the end of its upload.</summary>
    private static readonly TimeSpan Margin = TimeSpan.FromDays(1);

    public bool MayBeNeededBy(DateTimeOffset snapshotTime) => RetiredAt is not { } retired || snapshotTime < retired + Margin;
}
