using System.Net;
using Daytwo.Runtime.Connections;
using Microsoft.AspNetCore.Connections;

namespace Daytwo.Unit.Tests.Runtime.Connections;

public sealed class ConnectionRoomTests
{
    private readonly ConnectionRoom _room = new(places: 4);
    private readonly List<string> _ended = [];

    [Fact]
    public void Room_for_all_ends_none()
    {
        Open("a", "10.0.0.1");
        Open("b", "10.0.0.1");
        Open("c", "10.0.0.1");
        Open("d", "10.0.0.1");
        Assert.Empty(_ended);
    }

    [Fact]
    public void Oldest_that_waits_ends_for_a_new_one()
    {
        ConnectionRoom.Answering(Open("a", "10.0.0.1").Features);
        Open("b", "10.0.0.1");
        Open("c", "10.0.0.1");
        Open("d", "10.0.0.1");
        Open("e", "10.0.0.1");
        Open("f", "10.0.0.1");
        Assert.Equal(["b", "c"], _ended);
    }

    [Fact]
    public void Oldest_ends_when_all_are_being_answered()
    {
        foreach (var name in new[] { "a", "b", "c", "d" })
        {
            ConnectionRoom.Answering(Open(name, "10.0.0.1").Features);
        }

        Open("e", "10.0.0.1");
        Assert.Equal(["a"], _ended);
    }

    [Fact]
    public void Caller_with_the_most_connections_makes_room()
    {
        Open("kubelet", "10.0.0.1");
        ConnectionRoom.Answering(Open("a", "10.0.0.2").Features);
        ConnectionRoom.Answering(Open("b", "10.0.0.2").Features);
        Open("c", "10.0.0.3");
        Open("d", "10.0.0.2");
        Assert.Equal(["a"], _ended);
    }

    [Fact]
    public void Connection_that_ends_by_itself_leaves_its_place()
    {
        var first = Open("a", "10.0.0.1");
        Open("b", "10.0.0.1");
        Open("c", "10.0.0.1");
        Open("d", "10.0.0.1");
        first.Done.SetResult();
        Open("e", "10.0.0.1");
        Assert.Empty(_ended);
    }

    private Connection Open(string name, string address)
    {
        var connection = new Connection(name, IPAddress.Parse(address), _ended);
        _ = _room.Serve(connection, _ => connection.Done.Task);
        return connection;
    }

    private sealed class Connection : DefaultConnectionContext
    {
        private readonly List<string> _ended;

        public Connection(string name, IPAddress address, List<string> ended)
            : base(name) => (RemoteEndPoint, _ended) = (new IPEndPoint(address, 40000), ended);

        public TaskCompletionSource Done { get; } = new();

        public override void Abort(ConnectionAbortedException abortReason)
        {
            _ended.Add(ConnectionId);
            Done.TrySetResult();
        }
    }
}
