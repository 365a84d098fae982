using System.Net;
using Daytwo.Simulation.Scheduling;
using Daytwo.Streams;

namespace Daytwo.Simulation.Networking;

/// <summary>An answer that goes on for as long as its connection lasts.</summary>
internal sealed class WatchContent(Stream events) : HttpContent
{
    public Stream Events => events;

    protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) => events.CopyToAsync(stream);

    protected override bool TryComputeLength(out long length)
    {
        length = 0;
        return false;
    }
}

/// <summary>The events of a watch as its client gets them: late, or not at all.</summary>
internal sealed class WatchAnswer : ForwardStream
{
    private readonly Stream _events;
    private readonly Route _route;
    private readonly Process _client;
    private readonly Source? _source;
    private readonly byte[] _buffer = new byte[16 << 10];
    private Task<int>? _reading;
    private Memory<byte> _arrived;

    /// <param name="source">Null if no judge asks how far the client has read.</param>
    public WatchAnswer(Stream events, Route route, Process client, Source? source)
        : base(FileAccess.Read)
    {
        (_events, _route, _client, _source) = (events, route, client, source);
        client.AtEnd(events.Dispose);
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (_arrived.IsEmpty)
        {
            _arrived = _buffer.AsMemory(0, await Next(cancellationToken));
            if (_source is not null)
            {
                _client.Readings.Note(_source, _arrived.Span);
            }
        }

        var length = Math.Min(buffer.Length, _arrived.Length);
        _arrived[..length].CopyTo(buffer);
        _arrived = _arrived[length..];
        return length;
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _events.Dispose();
        }

        base.Dispose(disposing);
    }

    private async Task<int> Next(CancellationToken ct)
    {
        _reading ??= _events.ReadAsync(_buffer, CancellationToken.None).AsTask();
        while (true)
        {
            if (!_route.IsReset && !_route.IsSilent)
            {
                await Task.WhenAny(_reading, _client.World.Network.NextChange).WaitAsync(ct);
            }

            if (_source is not null && (_route.IsSilent || !_route.Server.Streams))
            {
                _client.World.Hindrances.Note(_client);
            }

            await _route.Pass(_client, ct);
            if (!_route.Server.Streams)
            {
                await _client.Sleep(1, ct);
            }
            else if (_reading.IsCompleted)
            {
                var length = await _reading;
                _reading = null;
                return length;
            }
        }
    }
}
