using System.IO.Compression;
using System.Text;
using Daytwo.Streams;

namespace Daytwo.Kubernetes.Yaml;

/// <summary>Reads text of files and pipes: UTF-8 unless a byte order mark says otherwise, plain or compressed with gzip.</summary>
public static class InputText
{
    /// <summary><see cref="StreamReader"/> knows a byte order mark only if its first read brings all of it.</summary>
    private const int LongestSignature = 4;

    /// <summary>Of a whole text, unpacked.</summary>
    private const int MaxBytes = 512 << 20;

    /// <summary>A pipe does not say how long it is, so it is held in memory until it ends or is refused.</summary>
    private const int MaxPipedBytes = 128 << 20;

    private const int MaxLineBytes = 32 << 20;

    /// <summary>Throws on bytes that are not UTF-8. A reader skips its byte order mark.</summary>
    public static UTF8Encoding StrictUtf8 { get; } = new(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    /// <summary>Whether a path on a command line means standard input: <c>-</c>, <c>/dev/stdin</c> and what the latter points to.</summary>
    public static bool IsStandardInput(string path) => path is "-" or "/dev/stdin" or "/dev/fd/0" or "/proc/self/fd/0";

    /// <summary>What messages call a path of a command line.</summary>
    public static string NameOf(string path) => IsStandardInput(path) ? "standard input" : path;

    /// <summary>The whole text.</summary>
    /// <param name="input">Left open.</param>
    /// <param name="name">What the text is called in messages, such as its file.</param>
    /// <exception cref="InvalidDataException">It is damaged, is too large, or is not text.</exception>
    public static string Read(Stream input, string name)
    {
        var file = input.CanSeek ? input : Checked(() => Hold(input, name), name);
        CheckSize(file, name);
        var (text, _) = Open(file, name);
        using var reader = new StreamReader(text, StrictUtf8);
        return Checked(reader.ReadToEnd, name);
    }

    /// <summary>The text line by line, each as soon as it arrives. There may be any number of them.</summary>
    /// <inheritdoc cref="Read"/>
    public static IEnumerable<string> Lines(Stream input, string name)
    {
        var limit = new SizeLimit($"{name} has a line that", MaxLineBytes, "give one document per line, and leave that line out");
        var (text, _) = Open(input, name);
        using var reader = new LimitedLines(text, limit, StrictUtf8);
        while (Checked(reader.ReadLine, name) is { } line)
        {
            yield return line;
        }
    }

    private static MemoryStream Hold(Stream pipe, string name) => new(
        new SizeLimit($"{name}, which is a pipe,", MaxPipedBytes, "name a file instead, or compress it with gzip").ReadAll(pipe));

    /// <summary>Finds out how long the text is before any of it is held, and leaves the file where it was.</summary>
    private static void CheckSize(Stream file, string name)
    {
        var position = file.Position;
        var (text, isPacked) = Open(file, name);
        var what = isPacked ? $"{name}, unpacked," : name;
        var limit = new SizeLimit(what, MaxBytes, "split it into several files, such as one per namespace");
        Checked(Measure, name);
        file.Position = position;

        bool Measure()
        {
            // Devices give their length as 0, and may be endless.
            if (!isPacked && file.Length > 0)
            {
                limit.Check(file.Length - position);
                return true;
            }

            using var limited = new LimitedStream(text, limit);
            limited.CopyTo(Stream.Null);
            return true;
        }
    }

    private static (PeekedStream Text, bool IsPacked) Open(Stream input, string name)
    {
        var text = Peek(input, name);
        return text.Start is [0x1F, 0x8B, ..] ? (Peek(new GZipStream(text, CompressionMode.Decompress), name), true) : (text, false);
    }

    private static PeekedStream Peek(Stream input, string name) => Checked(() => new PeekedStream(input, LongestSignature), name);

    private static T Checked<T>(Func<T> read, string name)
    {
        try
        {
            return read();
        }
        catch (InputTooLargeException e)
        {
            throw new InvalidDataException(e.Message, e);
        }
        catch (DecoderFallbackException e)
        {
            throw new InvalidDataException($"{name} is not UTF-8 or UTF-16 text: save it as UTF-8, plain or in one layer of gzip", e);
        }
        catch (InvalidDataException e)
        {
            throw new InvalidDataException($"{name} is compressed with gzip, but damaged or cut off: {e.Message}", e);
        }
    }
}
