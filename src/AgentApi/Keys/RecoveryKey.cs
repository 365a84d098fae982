using System.Security.Cryptography;

namespace Daytwo.AgentApi.Keys;

/// <summary>
/// Opens the keys of a cluster that were stored outside of it. Its owner keeps it offline: to store keys, its public part is enough.
/// </summary>
/// <remarks>A P-256 key, PEM, so that other programs can make and keep it, too.</remarks>
public static class RecoveryKey
{
    private const string Curve = "1.2.840.10045.3.1.7";

    /// <returns>PKCS #8, PEM.</returns>
    public static string Create()
    {
        using var key = ECDiffieHellman.Create(ECCurve.NamedCurves.nistP256);
        return key.ExportPkcs8PrivateKeyPem() + "\n";
    }

    /// <summary>The part that is no secret, PEM.</summary>
    /// <param name="pem">The key, or its public part.</param>
    /// <exception cref="FormatException">It is neither.</exception>
    public static string PublicPart(string pem) => PemEncoding.WriteString("PUBLIC KEY", Address(pem)) + "\n";

    /// <summary>Recognizes a recovery key by its public part.</summary>
    /// <inheritdoc cref="PublicPart"/>
    public static string Fingerprint(string pem) => Convert.ToHexStringLower(SHA256.HashData(Address(pem)));

    /// <summary>What keys are sealed for.</summary>
    /// <inheritdoc cref="PublicPart"/>
    public static byte[] Address(string pem)
    {
        using var box = Open(pem);
        return box.Address;
    }

    /// <summary>Seals for a machine what was sealed for a recovery key.</summary>
    /// <param name="pem">The recovery key.</param>
    /// <param name="machine">The address of the machine's box.</param>
    /// <exception cref="FormatException">It is not the recovery key, or the keys were changed.</exception>
    public static SealedKeys Reseal(string pem, SealedKeys keys, byte[] machine)
    {
        using var box = Open(pem);
        byte[] secret;
        try
        {
            secret = box.Open(keys);
        }
        catch (CryptographicException e)
        {
            throw new FormatException("the recovery key does not open these keys: it is only the public part of a key, or the file was changed", e);
        }

        try
        {
            return KeyBox.Seal(machine, secret);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(secret);
        }
    }

    private static KeyBox Open(string pem)
    {
        try
        {
            using var key = ECDiffieHellman.Create();
            key.ImportFromPem(pem);
            if (key.ExportParameters(includePrivateParameters: false).Curve.Oid.Value == Curve)
            {
                return KeyBox.Of(pem);
            }
        }
        catch (Exception e) when (e is ArgumentException or CryptographicException)
        {
            throw new FormatException("not a recovery key: it must be a P-256 key in PEM, without a passphrase", e);
        }

        throw new FormatException("not a recovery key: it must use the curve P-256");
    }
}
