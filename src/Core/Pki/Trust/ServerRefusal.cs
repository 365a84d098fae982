using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace Daytwo.Pki.Trust;

/// <summary>Says why a server's certificate is not trusted, so that the reader knows which file to change.</summary>
internal static class ServerRefusal
{
    private const X509ChainStatusFlags NotSigned =
        X509ChainStatusFlags.PartialChain | X509ChainStatusFlags.UntrustedRoot | X509ChainStatusFlags.NotSignatureValid;

    /// <param name="chain">Null when only the name is wrong.</param>
    public static UntrustedServerException Of(X509Certificate2 leaf, X509Chain? chain, SslPolicyErrors errors, AuthorityBundle? authorities)
    {
        var faults = new List<string>();
        if (errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch))
        {
            faults.Add($"it is valid only for {NamesOf(leaf)}");
        }

        var path = chain?.ChainElements.Select(e => e.Certificate).ToList() ?? [];
        var hasExpired = path is [var own, ..] && own.NotAfter.ToUniversalTime() < TimeProvider.System.GetUtcNow();
        foreach (var (depth, certificate) in path.Index().Where(c => CertificationPath.IsOutdated(c.Item)))
        {
            var which = depth == 0 ? "it" : "its CA " + certificate.Subject;
            var (from, to) = (certificate.NotBefore.ToUniversalTime(), certificate.NotAfter.ToUniversalTime());
            faults.Add($"{which} is valid from {from:u} to {to:u}{(depth == 0 && hasExpired ? ", so it has expired" : "")}");
        }

        var status = chain?.ChainStatus.Aggregate(X509ChainStatusFlags.NoError, (all, s) => all | s.Status) ?? X509ChainStatusFlags.NoError;
        var endsAtTrusted = authorities is not null && path.Exists(c => authorities.Certificates.Any(a => CertificationPath.Same(a, c)));
        if ((status & NotSigned) != 0 && !(endsAtTrusted && faults.Count > 0))
        {
            faults.Add($"its issuer {leaf.Issuer} is not {Trusted(authorities)}");
        }

        if ((status & ~NotSigned & ~X509ChainStatusFlags.NotTimeValid) is not X509ChainStatusFlags.NoError and var others)
        {
            faults.Add(
                others == X509ChainStatusFlags.NotValidForUsage
                    ? "it is not made for servers (extended key usage serverAuth is missing)"
                    : others.ToString());
        }

        return new($"the server's certificate {leaf.Subject} is not trusted: {string.Join("; ", faults)}") { HasExpired = hasExpired };
    }

    private static string Trusted(AuthorityBundle? authorities) => authorities switch
    {
        null => "one of the system's certificate authorities; name the CA file of this server",
        { Faults: [] } => $"the given certificate authority ({Listed(authorities)})",
        _ =>
            $"the given certificate authority ({Listed(authorities)}), parts of which cannot be read: {string.Join("; ", authorities.Faults)}",
    };

    private static string Listed(AuthorityBundle authorities)
    {
        const int Most = 3;
        var subjects = authorities.Certificates.Select(c => c.Subject).Distinct().ToList();
        var more = subjects.Count > Most ? $" and {subjects.Count - Most} more" : "";
        return $"{authorities.Name} holds {string.Join(" / ", subjects.Take(Most))}{more}";
    }

    private static string NamesOf(X509Certificate2 leaf)
    {
        var names = leaf.Extensions.OfType<X509SubjectAlternativeNameExtension>()
            .SelectMany(e => e.EnumerateDnsNames().Concat(e.EnumerateIPAddresses().Select(a => a.ToString())));
        return string.Join(", ", names) is { Length: > 0 } listed ? listed : "no name at all (it lacks subject alternative names)";
    }
}
