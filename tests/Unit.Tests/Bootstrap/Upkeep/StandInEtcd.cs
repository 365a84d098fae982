using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Net;
using System.Text;
using Daytwo.Etcd.Maintenance;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Daytwo.Unit.Tests.Bootstrap.Upkeep;

/// <summary>The members 10, 11 and 12 of an etcd, each on a free port of loopback. The first leads, and has a second port.</summary>
internal sealed class StandInEtcd : IAsyncDisposable
{
    private static readonly int[] Owners = [10, 11, 12, 10];

    private readonly List<ListenOptions> _ports = [];
    private readonly WebApplication _app;

    public StandInEtcd()
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(server =>
        {
            foreach (var _ in Owners)
            {
                server.Listen(IPAddress.Loopback, 0, port =>
                {
                    port.Protocols = HttpProtocols.Http2;
                    _ports.Add(port);
                });
            }
        });
        _app = builder.Build();
        _app.Run(Serve);
    }

    /// <summary>What etcd lists. A member that was never started has neither a name nor an address for clients.</summary>
    public List<(int Id, string Name, string Client)> Members { get; } = [];

    /// <summary>Gets the member and the method.</summary>
    public Func<int, string, bool> Refuses { get; set; } = (_, _) => false;

    /// <summary>The calls that change something, each with its member and the numbers in its request.</summary>
    public ConcurrentQueue<string> Changes { get; } = new();

    /// <summary>How long the caller said that it would wait, by method.</summary>
    public ConcurrentDictionary<string, string> Timeouts { get; } = new();

    public string Url(int port) => $"http://127.0.0.1:{_ports[port].IPEndPoint!.Port}";

    public async Task Start()
    {
        await _app.StartAsync();
        Members.AddRange(Enumerable.Range(0, 3).Select(port => (Owners[port], $"m{port}", Url(port))));
    }

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    /// <summary>Numbers and lengths stay below 128 here, so each is one byte of protobuf.</summary>
    private static byte[] Number(int field, int value) => [(byte)(field << 3), (byte)value];

    private static byte[] Part(int field, byte[] content) =>
        content is [] ? [] : [(byte)((field << 3) | 2), (byte)content.Length, .. content];

    private static byte[] Text(int field, string text) => Part(field, Encoding.UTF8.GetBytes(text));

    private static byte[] Alarm(int member, AlarmType type) => Part(2, [.. Number(1, member), .. Number(2, (int)type)]);

    private async Task Serve(HttpContext call)
    {
        using var request = new MemoryStream();
        await call.Request.Body.CopyToAsync(request);
        var member = Owners[_ports.FindIndex(port => port.IPEndPoint!.Port == call.Connection.LocalPort)];
        var method = call.Request.Path.Value!.Split('/')[^1];
        var numbers = request.ToArray()[5..].Where((_, index) => index % 2 == 1).ToArray();
        Timeouts[method] = call.Request.Headers["grpc-timeout"].ToString();
        if (method is "Compact" or "Defragment" or "MoveLeader" || (method == "Alarm" && numbers is not []))
        {
            Changes.Enqueue($"{member} {method} {string.Join(' ', numbers)}".TrimEnd());
        }

        byte[] frame = [0, 0, 0, 0, 0, .. Part(1, [.. Number(1, 1), .. Number(2, member)]), .. Answer(method)];
        BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(1), frame.Length - 5);
        call.Response.ContentType = "application/grpc";
        await call.Response.Body.WriteAsync(frame);
        call.Response.AppendTrailer("grpc-status", Refuses(member, method) ? "14" : "0");
    }

    private byte[] Answer(string method) => method switch
    {
        "Status" => [.. Text(2, "3.6.16"), .. Number(4, Owners[0])],
        "MemberList" =>
        [
            .. Members.SelectMany(one =>
                Part(2, [.. Number(1, one.Id), .. Text(2, one.Name), .. Text(3, $"peer-{one.Id}"), .. Text(4, one.Client)])),
        ],
        "Alarm" => [.. Alarm(10, AlarmType.NoSpace), .. Alarm(11, AlarmType.Corrupt), .. Alarm(12, AlarmType.NoSpace)],
        _ => [],
    };
}
