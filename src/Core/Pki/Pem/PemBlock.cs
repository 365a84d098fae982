using System.Security.Cryptography;

namespace Daytwo.Pki.Pem;

/// <summary>One block of a PEM text. Its text form shows the label only, since the content may be a key.</summary>
public sealed class PemBlock(string label, byte[] content)
{
    /// <summary>What it says it is, such as <c>CERTIFICATE</c>.</summary>
    public string Label { get; } = label;

    /// <summary>The decoded content.</summary>
    public ReadOnlyMemory<byte> Content { get; } = content;

    public bool IsCertificate => Label == "CERTIFICATE";

    public bool IsPrivateKey => Label.EndsWith("PRIVATE KEY", StringComparison.Ordinal);

    /// <summary>Go's programs show a certificate with header lines as their own, but do not trust it as a CA.</summary>
    internal bool HasHeaders { get; init; }

    /// <summary>Its lines in the text that was read.</summary>
    public Range Location { get; init; }

    /// <summary>The block as PEM, without a line break at its end. It may be a key.</summary>
    public string ToPem() => PemEncoding.WriteString(Label, Content.Span);

    public override string ToString() => Label;
}
