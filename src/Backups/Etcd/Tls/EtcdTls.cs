using System.Text;
using Daytwo.Pki;
using Daytwo.Pki.Keys;
using Daytwo.Pki.Pem;
using Daytwo.Pki.Trust;
using Daytwo.Streams;

namespace Daytwo.Etcd.Tls;

/// <summary>The certificate authorities that servers are checked against, and the certificate shown to them.</summary>
/// <remarks>Loaded once: to follow rotated files, make a new one. It may be shared; dispose it after the clients that use it.</remarks>
public sealed class EtcdTls : IDisposable
{
    private EtcdTls(AuthorityBundle? authorities, KeyedCertificate? client) => (Authorities, Client) = (authorities, client);

    /// <summary>Null: the system's trust store decides.</summary>
    internal AuthorityBundle? Authorities { get; }

    internal KeyedCertificate? Client { get; }

    /// <summary>Reads PEM texts; null leaves a part out. A certificate text may carry its intermediates after it.</summary>
    /// <exception cref="EtcdTlsException">A text is not PEM, a part is missing, or the key is not the certificate's.</exception>
    public static EtcdTls FromPem(string? authorities, string? certificate, string? key) => Load(
        authorities is null ? null : PemDocument.Read("the CA certificate", authorities),
        certificate is null ? null : PemDocument.Read("the client certificate", certificate),
        key is null ? null : PemDocument.Read("the client key", key));

    /// <inheritdoc cref="FromPem(string?, string?, string?)"/>
    public static EtcdTls FromPem(ReadOnlySpan<byte> authorities, ReadOnlySpan<byte> certificate, ReadOnlySpan<byte> key) =>
        FromPem(Text(authorities), Text(certificate), Text(key));

    /// <summary>Reads PEM files; null leaves a part out.</summary>
    /// <exception cref="EtcdTlsException">A file cannot be read, or as <see cref="FromPem(string?, string?, string?)"/>.</exception>
    public static EtcdTls FromFiles(string? authorities, string? certificate, string? key) =>
        Load(Read(authorities), Read(certificate), Read(key));

    public void Dispose()
    {
        Client?.Dispose();
        Authorities?.Dispose();
    }

    private static EtcdTls Load(PemDocument? authorities, PemDocument? certificate, PemDocument? key)
    {
        if (certificate is null != key is null)
        {
            throw new EtcdTlsException($"a client certificate needs both the certificate and its key; only {certificate ?? key} is given");
        }

        try
        {
            var trusted = authorities is null ? null : AuthorityBundle.From(authorities);
            return new EtcdTls(trusted, certificate is null || key is null ? null : KeyedCertificate.From(certificate, key));
        }
        catch (PkiException e)
        {
            throw new EtcdTlsException(e.Message, e);
        }
    }

    private static string? Text(ReadOnlySpan<byte> pem) => pem.IsEmpty ? null : Encoding.Latin1.GetString(pem);

    private static PemDocument? Read(string? path)
    {
        try
        {
            return path is null ? null : PemDocument.Read(path, SmallFile.ReadBytes(path));
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            throw new EtcdTlsException($"the file {path} does not exist", e);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new EtcdTlsException($"cannot read {path}: {e.Message}", e);
        }
    }
}
