using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace Daytwo.Pki.Pem;

/// <summary>A PEM file or field: its blocks, and what looks like a block but cannot be read.</summary>
/// <remarks>
/// It is read as Go's programs read it, except that a byte order mark does no harm. Text between blocks is ignored, and so are unreadable
/// blocks; <see cref="Faults"/> says where they are.
/// </remarks>
public sealed class PemDocument
{
    private const string Begin = PemLines.Begin;
    private const string Dashes = PemLines.Dashes;

    private PemDocument(string name, IReadOnlyList<PemBlock> blocks, IReadOnlyList<string> faults, bool isBinary) =>
        (Name, Blocks, Faults, IsBinary) = (name, blocks, faults, isBinary);

    /// <summary>Where the text came from: a file or field, for messages.</summary>
    public string Name { get; }

    public IReadOnlyList<PemBlock> Blocks { get; }

    /// <summary>What is wrong with blocks that were left out, each with its line.</summary>
    public IReadOnlyList<string> Faults { get; }

    /// <summary>Whether this is a certificate or key in binary form (DER).</summary>
    public bool IsBinary { get; }

    public static PemDocument Read(string name, ReadOnlySpan<byte> text)
    {
        using var reader = new StreamReader(new MemoryStream(text.ToArray()), Encoding.Latin1, detectEncodingFromByteOrderMarks: true);
        return Read(name, reader.ReadToEnd());
    }

    public static PemDocument Read(string name, string text)
    {
        var blocks = PemLines.Blocks(text).ToArray();
        var faults = new List<string>();
        var at = 0;
        foreach (var block in blocks)
        {
            FindFaults(text, at, block.Location.Start.Value, faults);
            at = block.Location.End.Value;
        }

        FindFaults(text, at, text.Length, faults);
        return new PemDocument(name, blocks, faults, blocks.Length == 0 && text is ['0', > '\u007F', ..]);
    }

    /// <summary>The certificate that a program shows when it is given this text as its own: the first one.</summary>
    /// <exception cref="CryptographicException">There is none, or it cannot be read.</exception>
    public static X509Certificate2 FirstCertificate(string text)
    {
        var document = Read("it", text);
        return document.Blocks.FirstOrDefault(block => block.IsCertificate) is { } first
            ? Remembered.Certificate(first.Content)
            : throw new CryptographicException(document.Lacks("certificate").Message);
    }

    /// <summary>The certificates that a program trusts when it is given this text as its CAs. Each is PEM, and can be read.</summary>
    public IReadOnlyList<string> Authorities() => [.. Blocks.Where(IsTrusted).Select(block => block.ToPem())];

    public static bool IsTrusted(PemBlock block)
    {
        if (!block.IsCertificate || block.HasHeaders)
        {
            return false;
        }

        try
        {
            Remembered.Certificate(block.Content).Dispose();
            return true;
        }
        catch (CryptographicException)
        {
            return false;
        }
    }

    /// <summary>Why <paramref name="wanted"/>, such as "certificate", is not in this text, and what to do.</summary>
    public PkiException Lacks(string wanted)
    {
        if (IsBinary)
        {
            return new PkiException(
                $"{Name} is binary (DER); PEM is needed: convert it with \"openssl x509 -inform der\", or \"openssl pkey -inform der\" for a key");
        }

        if (Faults.Count > 0)
        {
            return new PkiException($"{Name} holds no readable {wanted}: {string.Join("; ", Faults)}");
        }

        var others = string.Join(", ", Blocks.Select(b => b.Label).Distinct());
        return new PkiException(
            $"{Name} holds no {wanted}{(others.Length == 0 ? "; a PEM block \"-----BEGIN …-----\" is needed" : ", only " + others)}");
    }

    public override string ToString() => Name;

    /// <summary>Looks for blocks where no well-formed one was found.</summary>
    private static void FindFaults(ReadOnlySpan<char> text, int from, int to, List<string> faults)
    {
        for (var at = from; text[at..to].IndexOf(Begin, StringComparison.Ordinal) is >= 0 and var offset; at += Begin.Length)
        {
            at += offset;
            var isGlued = at > 0 && text[at - 1] == '-';
            if (!isGlued || faults.Count == 0) // a glued block was reported with the one before it
            {
                var startsLine = at == 0 || text[at - 1] == '\n' || text[..at] is "\uFEFF";
                faults.Add($"line {text[..at].Count('\n') + 1}: {FaultOf(text[at..], startsLine)}");
            }
        }
    }

    private static string FaultOf(ReadOnlySpan<char> block, bool startsLine)
    {
        var label = block[Begin.Length..];
        var labelEnd = label.IndexOf(Dashes, StringComparison.Ordinal);
        if (labelEnd < 0)
        {
            return "the line \"-----BEGIN …\" is incomplete";
        }

        var name = label[..labelEnd].ToString();
        var end = $"-----END {name}-----";
        var body = label[(labelEnd + Dashes.Length)..];
        var endAt = body.IndexOf(end, StringComparison.Ordinal);
        if (endAt < 0)
        {
            return $"{name} is cut off: its line \"{end}\" is missing";
        }

        if (body[..endAt].Contains("ENCRYPTED", StringComparison.Ordinal))
        {
            return $"{name} is encrypted with a passphrase; write an unencrypted copy with \"openssl pkey\"";
        }

        if (body[..endAt].Contains("\\n", StringComparison.Ordinal))
        {
            return $"{name} has \"\\n\" written out where line breaks are needed";
        }

        if (!startsLine || !body[..endAt].EndsWith('\n') || !EndsLine(body))
        {
            return $"BEGIN and END of {name} each need a line of their own, without spaces or other text before them";
        }

        var rest = body[(endAt + end.Length)..];
        return EndsLine(rest)
            ? $"{name} is not valid base64"
            : $"a line break is missing after \"{end}\"{(rest.StartsWith(Begin, StringComparison.Ordinal) ? ", before the next \"-----BEGIN\"" : "")}";
    }

    private static bool EndsLine(ReadOnlySpan<char> rest) => rest.TrimStart(" \t") is [] or ['\n', ..] or ['\r', '\n', ..];
}
