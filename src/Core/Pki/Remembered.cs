using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Daytwo.Pki;

/// <summary>
/// Keeps the results of pure work on certificates and keys. OpenSSL 3 takes a millisecond to read one, and an agent reads the same files
/// every ten seconds.
/// </summary>
/// <remarks>A result is found by the content that it came from, so a changed file never gets an old answer.</remarks>
public static class Remembered
{
    private const int Capacity = 1024;

    /// <summary>Null for an input that has come once. Logins that are made for one request must not stay in memory.</summary>
    private static readonly ConcurrentDictionary<(string Question, string Digest), object?> Results = new();

    /// <summary>A copy of the certificate, which the caller disposes.</summary>
    /// <exception cref="CryptographicException">The bytes are no certificate.</exception>
    public static X509Certificate2 Certificate(ReadOnlyMemory<byte> der) =>
        new(Result(nameof(Certificate), der.Span, () => X509CertificateLoader.LoadCertificate(der.Span)));

    /// <summary>A copy of the first certificate of a PEM text, which the caller disposes.</summary>
    /// <exception cref="CryptographicException">The text holds no certificate.</exception>
    public static X509Certificate2 Certificate(string pem) =>
        new(Result("PEM", MemoryMarshal.AsBytes(pem.AsSpan()), () => X509Certificate2.CreateFromPem(pem)));

    /// <param name="question">Tells apart the functions that take the same input.</param>
    /// <param name="input">All that the result depends on.</param>
    /// <returns>It may be shared, so nobody changes or disposes it.</returns>
    public static T Result<T>(string question, ReadOnlySpan<byte> input, Func<T> compute)
        where T : notnull
    {
        var key = (question, Convert.ToHexString(SHA256.HashData(input)));
        var hasComeBefore = Results.TryGetValue(key, out var known);
        if (known is not null)
        {
            return (T)known;
        }

        var result = compute();
        if (Results.Count >= Capacity)
        {
            Forget();
        }

        Results[key] = hasComeBefore ? result : null;
        return result;
    }

    public static void Forget() => Results.Clear();
}
