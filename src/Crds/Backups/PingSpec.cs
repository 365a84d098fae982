using Daytwo.Crds.Schema;

namespace Daytwo.Crds.Backups;

/// <summary>Whom to call after each verified backup.</summary>
public sealed record PingSpec
{
    /// <summary>
    /// Secret with the key url: an https:// or http:// URL, which gets a POST without a body. If a private CA signed the receiver's
    /// certificate, the key ca.crt holds that CA.
    /// </summary>
    [Required]
    public SecretReference UrlSecret { get => field ?? new(); init; }
}
