using System.Buffers.Binary;

namespace Daytwo.Downloads;

/// <summary>Finds binaries that a full disk, a power cut or an interrupted copy has cut off, without running them.</summary>
internal static class ProgramDamage
{
    private const int HeaderBytes = 64;
    private const int SegmentBytes = 56;

    /// <summary>How an ELF file of 64 bits with the lowest byte first begins, as on amd64 and arm64.</summary>
    private static ReadOnlySpan<byte> Magic => [0x7f, (byte)'E', (byte)'L', (byte)'F', 2, 1];

    /// <returns>A sentence; null when the file looks whole.</returns>
    public static string? Of(FoundProgram copy)
    {
        try
        {
            using var file = File.OpenRead(copy.Path);
            var isCutOff = file.Length == 0 ? copy.Origin == ProgramOrigin.Cache : DeclaredLength(file) > file.Length;
            return isCutOff ? $"{copy.Path} is cut off after {file.Length} bytes" : null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return $"{copy.Path} cannot be read ({e.Message.TrimEnd('.')})";
        }
    }

    /// <summary>Where the last segment or the table of sections ends; 0 for scripts.</summary>
    private static long DeclaredLength(FileStream file)
    {
        Span<byte> header = stackalloc byte[HeaderBytes];
        if (file.ReadAtLeast(header, HeaderBytes, throwOnEndOfStream: false) < HeaderBytes || !header.StartsWith(Magic))
        {
            return 0;
        }

        var (segmentsAt, segments) = (Int64At(header, 32), UInt16At(header, 56));
        var (sectionsAt, sectionBytes, sections) = (Int64At(header, 40), UInt16At(header, 58), UInt16At(header, 60));
        var end = Math.Max(segmentsAt + (segments * SegmentBytes), sectionsAt + (sections * sectionBytes));
        Span<byte> segment = stackalloc byte[SegmentBytes];
        for (var i = 0; i < segments && segmentsAt > 0 && end <= file.Length; i++)
        {
            file.Position = segmentsAt + (i * SegmentBytes);
            file.ReadExactly(segment);
            end = Math.Max(end, Int64At(segment, 8) + Int64At(segment, 32));
        }

        return end;
    }

    private static long Int64At(ReadOnlySpan<byte> bytes, int offset) => BinaryPrimitives.ReadInt64LittleEndian(bytes[offset..]);

    private static long UInt16At(ReadOnlySpan<byte> bytes, int offset) => BinaryPrimitives.ReadUInt16LittleEndian(bytes[offset..]);
}
