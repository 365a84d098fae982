namespace Daytwo.Backup.Reading;

/// <summary>Recognizes files that people mistake for a snapshot: packed by another program, or stored next to one.</summary>
internal static class ForeignFormat
{
    /// <summary>How many bytes are needed: a tar archive has its name after 257.</summary>
    public const int HeaderSize = 264;

    private static readonly (int Offset, byte[] Bytes, string Text)[] Formats =
    [
        (0, [.. "PK\x3\x4"u8], "a zip archive; unpack it first, with 'unzip'"),
        (0, [0x28, 0xb5, 0x2f, 0xfd], "compressed with Zstandard; decompress it first, with 'zstd -d'"),
        (0, [0xfd, .. "7zXZ"u8], "compressed with xz; decompress it first, with 'xz -d'"),
        (0, [.. "BZh"u8], "compressed with bzip2; decompress it first, with 'bzip2 -d'"),
        (0, [0x04, 0x22, 0x4d, 0x18], "compressed with LZ4; decompress it first, with 'lz4 -d'"),
        (0, [.. "7z"u8, 0xbc, 0xaf, 0x27, 0x1c], "a 7-Zip archive; unpack it first, with '7z x'"),
        (257, [.. "ustar"u8], "a tar archive; unpack it first, with 'tar -xf'"),
        (0, [.. "Salted__"u8], "encrypted by openssl; decrypt it first, with 'openssl enc -d'"),
        (0, [.. "age-encryption.org/"u8], "encrypted by age; decrypt it first, with 'age -d'"),
        (0, [.. "-----BEGIN AGE"u8], "encrypted by age; decrypt it first, with 'age -d'"),
        (0, [.. "-----BEGIN PGP"u8], "encrypted by GnuPG; decrypt it first, with 'gpg -d'"),
        (0,
            [.. "{"u8],
            "a JSON document, perhaps a snapshot's manifest; name the file next to it that holds the data (.db, .db.gz, .db.enc or .db.gz.enc)"),
    ];

    /// <returns>What the file is and what to do, as the end of a sentence; null for what may be a database.</returns>
    public static string? Describe(ReadOnlySpan<byte> first)
    {
        foreach (var (offset, bytes, text) in Formats)
        {
            if (first.Length > offset && first[offset..].StartsWith(bytes))
            {
                return text;
            }
        }

        return first.IsEmpty ? "empty" : null;
    }
}
