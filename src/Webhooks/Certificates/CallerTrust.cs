using System.Diagnostics.CodeAnalysis;
using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Pki;
using Daytwo.Pki.Issuing;
using Daytwo.Pki.Pem;
using Daytwo.Pki.Trust;
using Daytwo.Streams;

namespace Daytwo.Webhooks.Certificates;

/// <summary>
/// Who may call: clients with a certificate from the given CAs for one of the given names. The file of the authorities is read
/// again while the server runs, so that they can be renewed.
/// </summary>
public sealed class CallerTrust
{
    private static readonly TimeSpan ReadAgain = TimeSpan.FromSeconds(10);

    private readonly string _file;
    private readonly IReadOnlyList<string> _names;
    private readonly TimeProvider _time;
    private volatile AuthorityBundle _authorities;
    private long _readAt;

    /// <param name="file">The certificates of the authorities, PEM.</param>
    /// <param name="names">The common names that count.</param>
    /// <exception cref="PkiException">The file holds no certificate.</exception>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public CallerTrust(string file, IReadOnlyList<string> names, TimeProvider time)
    {
        (_file, _names, _time) = (file, names, time);
        _authorities = Read();
        _readAt = time.GetTimestamp();
    }

    /// <summary>
    /// Asks a caller for its certificate in a handshake, which succeeds with any: over HTTP a caller can be told what is wrong.
    /// </summary>
    /// <returns>What the handshake finds out.</returns>
    [SuppressMessage("Security", "CA5359", Justification = "Requests are refused instead, unless the certificate was found to be good.")]
    internal CheckedCaller ApplyTo(SslServerAuthenticationOptions options)
    {
        var (caller, authorities) = (new CheckedCaller(), Current());
        options.ClientCertificateRequired = true;
        options.CertificateChainPolicy = Policy(authorities);
        options.RemoteCertificateValidationCallback = (_, certificate, chain, errors) =>
        {
            caller.Refusal = Refusal(certificate as X509Certificate2, chain, errors, authorities);
            return true;
        };
        return caller;
    }

    private string? Refusal(
        X509Certificate2? certificate, X509Chain? chain, SslPolicyErrors errors, IReadOnlyList<X509Certificate2> authorities)
    {
        if (certificate is null)
        {
            return "only apiservers may call, and this caller sent no client certificate";
        }

        // .NET tries one authority of a name; during a renewal there are two.
        if (errors != SslPolicyErrors.None && !authorities.Any(authority => IsSigned(certificate, authority)))
        {
            var faults = chain?.ChainStatus.Select(status => status.StatusInformation.Trim()).Distinct() ?? [];
            return $"only apiservers may call, and the caller's certificate {certificate.Subject} is not trusted: {string.Join("; ", faults)}";
        }

        return _names.Contains(RequestedCertificate.Of(certificate).CommonName, StringComparer.Ordinal)
            ? null
            : $"only apiservers may call, and the caller's certificate is for {certificate.Subject}";
    }

    private static bool IsSigned(X509Certificate2 certificate, X509Certificate2 authority)
    {
        using var chain = new X509Chain { ChainPolicy = Policy([authority]) };
        return chain.Build(certificate);
    }

    private static X509ChainPolicy Policy(IReadOnlyList<X509Certificate2> authorities)
    {
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
        };
        policy.ApplicationPolicy.Add(new Oid(KeyUses.Client));
        policy.CustomTrustStore.AddRange(authorities.ToArray());
        return policy;
    }

    private IReadOnlyList<X509Certificate2> Current()
    {
        if (_time.GetElapsedTime(Interlocked.Read(ref _readAt)) > ReadAgain)
        {
            Interlocked.Exchange(ref _readAt, _time.GetTimestamp());
            try
            {
                _authorities = Read();
            }
            catch (Exception e) when (e is PkiException or IOException or UnauthorizedAccessException)
            {
                // In the middle of a renewal: those read last serve on.
            }
        }

        return _authorities.Certificates;
    }

    private AuthorityBundle Read() => AuthorityBundle.From(PemDocument.Read(_file, SmallFile.ReadBytes(_file)));
}

/// <summary>The caller of a connection; its requests find it among their features.</summary>
internal sealed class CheckedCaller
{
    /// <summary>Why it may not call; null when it may.</summary>
    public string? Refusal { get; set; } = "only apiservers may call, and the caller's certificate was not checked";
}
