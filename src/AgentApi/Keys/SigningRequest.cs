using Daytwo.AgentApi.State;

namespace Daytwo.AgentApi.Keys;

/// <summary>A certificate that was issued for a machine.</summary>
/// <param name="Path">Where the machine wants it.</param>
/// <param name="Certificate">PEM.</param>
public sealed record IssuedCertificate(string Path, string Certificate)
{
    /// <summary>
    /// Of a renewal: nothing works any more, so nothing can show that programs take the new certificate. They restart instead.
    /// </summary>
    public bool Rescue { get; init; }
}

/// <summary>Asks an authority to sign a certificate.</summary>
/// <param name="Path">Where the machine wants it.</param>
/// <param name="Request">PKCS #10, PEM.</param>
public sealed record SigningRequest(string Path, Authority Signer, string Request)
{
    public TimeSpan Validity { get; init; } = TimeSpan.FromDays(365);

    /// <summary>
    /// Whether the request came from elsewhere and was judged by subject, names and uses: then the certificate has nothing else.
    /// </summary>
    public bool OnlyJudged { get; init; }
}
