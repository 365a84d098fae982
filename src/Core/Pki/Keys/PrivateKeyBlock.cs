using System.Formats.Asn1;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Pki.Issuing;
using Daytwo.Pki.Pem;

namespace Daytwo.Pki.Keys;

/// <summary>What a PEM block with a private key holds.</summary>
public static class PrivateKeyBlock
{
    private const string Pkcs8 = "PRIVATE KEY";
    private const string Rsa = "1.2.840.113549.1.1.1";

    /// <summary>The block with the label of its content. Go's programs try each format, whatever the label says.</summary>
    public static PemBlock Relabelled(PemBlock key)
    {
        try
        {
            var label = (UniversalTagNumber)AfterVersion(key.Content).PeekTag().TagValue switch
            {
                UniversalTagNumber.Integer => "RSA PRIVATE KEY",
                UniversalTagNumber.OctetString => "EC PRIVATE KEY",
                _ => Pkcs8,
            };
            return new PemBlock(label, key.Content.ToArray());
        }
        catch (AsnContentException)
        {
            return key;
        }
    }

    /// <summary>Whether the first private key of a text is that of a certificate.</summary>
    public static bool Fits(PemDocument keys, X509Certificate2 certificate)
    {
        if (keys.Blocks.FirstOrDefault(block => block.IsPrivateKey) is not { } first)
        {
            return false;
        }

        var (key, wanted) = (Relabelled(first), certificate.PublicKey);
        try
        {
            if (wanted.Oid.Value == Rsa)
            {
                return HasFactors(key, wanted);
            }

            if (Ed25519Signature.IsUsedBy(wanted))
            {
                return Ed25519Signature.With(key.Content).PublicKey.EncodedKeyValue.RawData.SequenceEqual(wanted.EncodedKeyValue.RawData);
            }

            using var ecdsa = ECDsa.Create();
            ecdsa.ImportFromPem(key.ToPem());
            return ecdsa.ExportSubjectPublicKeyInfo().SequenceEqual(wanted.ExportSubjectPublicKeyInfo());
        }
        catch (Exception e) when (e is CryptographicException or AsnContentException or ArgumentException)
        {
            // A key of another algorithm, or an encrypted one.
            return false;
        }
    }

    /// <summary>Importing an RSA key tests its primes, which is too slow for a search that agents repeat with each report.</summary>
    private static bool HasFactors(PemBlock key, PublicKey wanted)
    {
        var fields = AfterVersion(key.Content);
        if (key.Label == Pkcs8)
        {
            _ = fields.ReadSequence(); // the algorithm
            fields = AfterVersion(fields.ReadOctetString());
        }

        // The modulus and both exponents come before the primes.
        var (_, _, _, prime) = (fields.ReadInteger(), fields.ReadInteger(), fields.ReadInteger(), fields.ReadInteger());
        var modulus = new AsnReader(wanted.EncodedKeyValue.RawData, AsnEncodingRules.BER).ReadSequence().ReadInteger();
        return prime > 1 && prime < modulus && modulus % prime == 0;
    }

    private static AsnReader AfterVersion(ReadOnlyMemory<byte> key)
    {
        var fields = new AsnReader(key, AsnEncodingRules.BER).ReadSequence();
        _ = fields.ReadInteger();
        return fields;
    }
}
