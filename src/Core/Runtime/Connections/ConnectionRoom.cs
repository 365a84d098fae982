using System.Net;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http.Features;

namespace Daytwo.Runtime.Connections;

/// <summary>
/// Bounds how many connections a server has at once without refusing any: when all places are taken, an old connection ends for the
/// new one. It is one of the address that has the most, so a client that hoards connections cannot crowd out others.
/// </summary>
/// <param name="places">The most connections at once.</param>
public sealed class ConnectionRoom(int places)
{
    private readonly Lock _gate = new();
    private readonly LinkedList<Place> _taken = new();
    private readonly Dictionary<IPAddress, Caller> _callers = [];

    /// <summary>Serves a connection in a place of its own; to be used before anything else that a server does with connections.</summary>
    public async Task Serve(ConnectionContext connection, ConnectionDelegate next)
    {
        var place = Take(connection, out var ended);
        ended?.Connection.Abort(new ConnectionAbortedException("a new connection took its place"));
        connection.Features.Set(place);
        try
        {
            await next(connection).ConfigureAwait(false);
        }
        finally
        {
            Leave(place);
        }
    }

    /// <summary>Says that a request is being answered, until disposed. Connections that wait for their caller end before others.</summary>
    /// <param name="request">The features of the request, which include those of its connection.</param>
    public static AnswerUnderWay Answering(IFeatureCollection request) => new(request.Get<Place>());

    private Place Take(ConnectionContext connection, out Place? ended)
    {
        var address = (connection.RemoteEndPoint as IPEndPoint)?.Address ?? IPAddress.None;
        lock (_gate)
        {
            ended = _taken.Count < places ? null : Dispensable();
            if (ended is not null)
            {
                Remove(ended);
            }

            if (!_callers.TryGetValue(address, out var caller))
            {
                _callers.Add(address, caller = new Caller(address));
            }

            caller.Connections++;
            var place = new Place(connection, caller);
            _taken.AddLast(place.Node);
            return place;
        }
    }

    private void Leave(Place place)
    {
        lock (_gate)
        {
            if (place.Node.List is not null)
            {
                Remove(place);
            }
        }
    }

    private void Remove(Place place)
    {
        _taken.Remove(place.Node);
        if (--place.Caller.Connections == 0)
        {
            _callers.Remove(place.Caller.Address);
        }
    }

    /// <summary>Of the caller with the most connections the oldest that waits, or else the oldest.</summary>
    private Place Dispensable()
    {
        var found = _taken.First!.Value;
        foreach (var place in _taken)
        {
            if (place.Rank > found.Rank)
            {
                found = place;
            }
        }

        return found;
    }
}

/// <summary>A request that is being answered.</summary>
public readonly struct AnswerUnderWay : IDisposable
{
    private readonly Place? _place;

    internal AnswerUnderWay(Place? place)
    {
        _place = place;
        _place?.IsAnswering = true;
    }

    public void Dispose() => _place?.IsAnswering = false;
}

/// <summary>An address and how many connections it has.</summary>
internal sealed class Caller(IPAddress address)
{
    public IPAddress Address { get; } = address;

    public int Connections { get; set; }
}

/// <summary>The place of one connection, which its requests find among their features.</summary>
internal sealed class Place
{
    private volatile bool _answering;

    public Place(ConnectionContext connection, Caller caller) => (Connection, Caller, Node) = (connection, caller, new(this));

    public ConnectionContext Connection { get; }

    public Caller Caller { get; }

    public LinkedListNode<Place> Node { get; }

    public bool IsAnswering
    {
        get => _answering;
        set => _answering = value;
    }

    /// <summary>The higher, the sooner it ends for another one.</summary>
    public int Rank => (Caller.Connections * 2) + (_answering ? 0 : 1);
}
