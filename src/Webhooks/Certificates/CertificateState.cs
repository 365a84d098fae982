namespace Daytwo.Webhooks.Certificates;

/// <summary>What a replica has of certificates, without keys: what the rules decide on.</summary>
/// <param name="Serving">The one that handshakes get; null before the first is trusted.</param>
/// <param name="Next">Made and published, not yet trusted everywhere.</param>
/// <param name="Replaced">Served before, still published.</param>
internal sealed record CertificateState(CertificateState.Held? Serving, CertificateState.Held? Next, CertificateState.Held? Replaced)
{
    public static CertificateState None { get; } = new(null, null, null);

    /// <summary>The authorities that apiservers must trust now.</summary>
    public IEnumerable<string> Published => new[] { Serving, Next, Replaced }.OfType<Held>().Select(held => held.Authority);

    /// <summary>One identity.</summary>
    /// <param name="Authority">The fingerprint of its authority.</param>
    /// <param name="MadeAt">When it was made.</param>
    /// <param name="NotAfter">When it ends.</param>
    /// <param name="Since">When it was first seen in every bundle, or, of a replaced one, when it was replaced.</param>
    public sealed record Held(string Authority, DateTimeOffset MadeAt, DateTimeOffset NotAfter, DateTimeOffset? Since = null);
}

/// <summary>What to do with certificates now.</summary>
/// <param name="State">From now on.</param>
/// <param name="Make">Whether a new identity is to be made, which then becomes <see cref="CertificateState.Next"/>.</param>
/// <param name="WakeAt">When to decide again even if nothing is seen to change.</param>
internal sealed record CertificateDecision(CertificateState State, bool Make, DateTimeOffset WakeAt);

/// <summary>The times of a serving certificate's life.</summary>
public sealed record CertificateTimes
{
    public static CertificateTimes Default { get; } = new();

    /// <summary>How long a certificate and its authority are valid.</summary>
    public TimeSpan Lifetime { get; init; } = TimeSpan.FromDays(3);

    /// <summary>
    /// When its successor is made, after its beginning. The rest of the lifetime is for an API that cannot be written for long.
    /// </summary>
    public TimeSpan RenewAfter { get; init; } = TimeSpan.FromDays(1);

    /// <summary>
    /// How long an authority must have been seen in every bundle before its certificate is served: every apiserver then knows it, too.
    /// </summary>
    public TimeSpan Settle { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>How long a replaced authority stays published, for handshakes under way and apiservers that lag.</summary>
    public TimeSpan Overlap { get; init; } = TimeSpan.FromMinutes(2);
}
