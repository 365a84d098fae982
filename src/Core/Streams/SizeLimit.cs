using System.Globalization;
using System.Text;

namespace Daytwo.Streams;

/// <summary>
/// How large an input may be, and the words with which a larger one is refused. docs/reference/limits.md lists all limits.
/// </summary>
/// <param name="What">The input, as the subject of a sentence: its file, its address, or what it is.</param>
/// <param name="Remedy">What the user can do.</param>
public sealed record SizeLimit(string What, long MaxBytes, string Remedy)
{
    private const int FirstPiece = 16 << 10;
    private const int MaxPiece = 1 << 20;

    /// <summary>Such as <c>64 MiB</c>, in the largest unit that is exact.</summary>
    public static string Format(long bytes)
    {
        string[] units = ["bytes", "KiB", "MiB", "GiB"];
        var unit = 0;
        while (bytes > 0 && bytes % 1024 == 0 && unit < units.Length - 1)
        {
            bytes /= 1024;
            unit++;
        }

        return string.Create(CultureInfo.InvariantCulture, $"{bytes} {units[unit]}");
    }

    public InputTooLargeException Refusal() => new($"{What} is larger than the limit of {Format(MaxBytes)}: {Remedy}");

    /// <summary>Refuses an input by the length that it declares, before it is read. Null means that it declares none.</summary>
    /// <exception cref="InputTooLargeException">It is too large.</exception>
    public void Check(long? length)
    {
        if (length > MaxBytes)
        {
            throw Refusal();
        }
    }

    /// <summary>Starts a download. The caller disposes the stream, which throws when the limit is passed or the download stalls.</summary>
    /// <param name="address">A user and a password in it are sent as curl sends them.</param>
    /// <exception cref="InputTooLargeException">The server declares a length that is too large.</exception>
    /// <exception cref="HttpRequestException">The server cannot be reached, or refuses.</exception>
    public async Task<Stream> Download(HttpClient http, Uri address, CancellationToken ct)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, address);
        if (address.UserInfo.Length > 0)
        {
            request.Headers.Authorization = new("Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes(Uri.UnescapeDataString(address.UserInfo))));
        }

        var response = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, ct).ConfigureAwait(false);
        try
        {
            Check(response.EnsureSuccessStatusCode().Content.Headers.ContentLength);
            var body = await response.Content.ReadAsStreamAsync(ct).ConfigureAwait(false);
            return new LimitedStream(new DownloadStream(body, http.Timeout), this);
        }
        catch
        {
            response.Dispose();
            throw;
        }
    }

    /// <summary>Reads an input to its end, and leaves it open. One that is refused has taken no more memory than the limit.</summary>
    /// <exception cref="InputTooLargeException">It is too large.</exception>
    public async Task<byte[]> ReadAll(Stream input, CancellationToken ct)
    {
        await using var limited = new LimitedStream(input, this, leaveOpen: true);
        var pieces = new List<ArraySegment<byte>>();
        while (NextPiece(pieces) is { } piece)
        {
            var count = await limited.ReadAtLeastAsync(piece, piece.Length, throwOnEndOfStream: false, ct).ConfigureAwait(false);
            pieces.Add(new(piece, 0, count));
        }

        return Join(pieces);
    }

    /// <inheritdoc cref="ReadAll(Stream, CancellationToken)"/>
    public byte[] ReadAll(Stream input)
    {
        using var limited = new LimitedStream(input, this, leaveOpen: true);
        var pieces = new List<ArraySegment<byte>>();
        while (NextPiece(pieces) is { } piece)
        {
            pieces.Add(new(piece, 0, limited.ReadAtLeast(piece, piece.Length, throwOnEndOfStream: false)));
        }

        return Join(pieces);
    }

    /// <summary>Reads an input to its end as text, UTF-8 unless a byte order mark says otherwise, and leaves it open.</summary>
    /// <exception cref="InputTooLargeException">It is too large.</exception>
    public async Task<string> ReadText(Stream input, CancellationToken ct) => Decode(await ReadAll(input, ct).ConfigureAwait(false));

    /// <inheritdoc cref="ReadText(Stream, CancellationToken)"/>
    public string ReadText(Stream input) => Decode(ReadAll(input));

    /// <summary>Pieces, because a buffer that doubles needs twice the limit.</summary>
    /// <returns>Null when the last piece was not filled, so the input has ended.</returns>
    private static byte[]? NextPiece(List<ArraySegment<byte>> pieces)
    {
        if (pieces.Count == 0)
        {
            return new byte[FirstPiece];
        }

        var last = pieces[^1];
        return last.Count < last.Array!.Length ? null : new byte[Math.Min(last.Count * 2, MaxPiece)];
    }

    private static byte[] Join(List<ArraySegment<byte>> pieces)
    {
        var all = new byte[pieces.Sum(piece => piece.Count)];
        var offset = 0;
        foreach (var piece in pieces)
        {
            piece.CopyTo(all, offset);
            offset += piece.Count;
        }

        return all;
    }

    private static string Decode(byte[] bytes)
    {
        using var reader = new StreamReader(new MemoryStream(bytes));
        return reader.ReadToEnd();
    }
}

/// <summary>An input exceeds its <see cref="SizeLimit"/>. The message is written for users.</summary>
public sealed class InputTooLargeException(string message) : IOException(message);
