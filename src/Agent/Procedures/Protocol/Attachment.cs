using Daytwo.AgentApi;

namespace Daytwo.Agent.Procedures.Protocol;

/// <summary>The bytes that go out after an order. A machine reads whatever follows the announced number as its next order.</summary>
/// <remarks>
/// Guarantees: no more than <see cref="Length"/> bytes are sent, whatever the stream gives. The last part is sent only after the stream
/// reported its end without an error, so data that fails the stream's own final check never arrives whole.
/// </remarks>
/// <param name="host">The machine's name, for messages.</param>
internal sealed class Attachment(string host, Stream source)
{
    private const int PartSize = 128 << 10;

    /// <summary>What the order announces. For a snapshot it comes from a manifest, which anyone may have written.</summary>
    public long Length { get; } = source.Length;

    /// <exception cref="HostException">The stream has another length, or cannot be read.</exception>
    /// <exception cref="IOException">The connection failed.</exception>
    public async Task CopyTo(Stream connection, CancellationToken ct)
    {
        var buffer = new byte[PartSize + 1];
        var sent = 0L;
        do
        {
            var left = Length - sent;
            var size = (int)Math.Min(left, PartSize);
            // Asking for one byte more than the last part has shows whether the stream ends with it.
            var read = await Fill(buffer.AsMemory(0, size == left ? size + 1 : size), ct);
            if (read != size)
            {
                var found = read > size ? "more than" : $"only {sent + read} of";
                throw new HostException(
                    $"{host}: the data to send has {found} the {Length} bytes that were announced, so the connection was closed");
            }

            await connection.WriteAsync(buffer.AsMemory(0, size), ct);
            sent += size;
        }
        while (sent < Length);
    }

    private async Task<int> Fill(Memory<byte> buffer, CancellationToken ct)
    {
        try
        {
            return await source.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, ct);
        }
        catch (IOException e)
        {
            throw new HostException($"{host}: the data to send cannot be read: {e.Message}", e);
        }
    }
}
