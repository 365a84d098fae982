using System.Security.Authentication;

namespace Daytwo.Pki.Trust;

/// <summary>A server's certificate is not trusted; the message says which and why.</summary>
public sealed class UntrustedServerException(string message) : AuthenticationException(message)
{
    /// <summary>Whether the server's own certificate has expired, which a renewal would repair.</summary>
    public bool HasExpired { get; init; }
}
