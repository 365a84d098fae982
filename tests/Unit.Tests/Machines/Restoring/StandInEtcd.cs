using System.Buffers.Binary;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using Daytwo.Etcd.Maintenance;
using Daytwo.Protobuf;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Daytwo.Unit.Tests.Machines.Restoring;

/// <summary>An etcd in this process, on a free port of loopback. Its cluster has two voters and a learner.</summary>
internal sealed class StandInEtcd : IAsyncDisposable
{
    public const int Denied = 7, Unavailable = 14;
    public const long Revision = 42;

    private readonly WebApplication _app;

    public StandInEtcd()
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore()
            .ConfigureKestrel(server => server.Listen(IPAddress.Loopback, 0, port => port.Protocols = HttpProtocols.Http2));
        _app = builder.Build();
        _app.Run(Serve);
    }

    public string Url => _app.Urls.Single();

    /// <summary>The status of gRPC with which each call ends, after its answer.</summary>
    public int Status { get; set; }

    public string Version { get; set; } = "3.6.16";

    public long QuotaBytes { get; set; }

    /// <summary>What it sends as a snapshot. It reports the size, too.</summary>
    public byte[] Database { get; set; } = [];

    public HashSet<AlarmType> Alarms { get; } = [];

    public SortedDictionary<string, string> Values { get; } = new(StringComparer.Ordinal);

    public Task Start() => _app.StartAsync();

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private static ProtoWriter Header() => new ProtoWriter().Message(1, new ProtoWriter().Number(2, 1).Number(3, Revision));

    private static ProtoWriter List(IEnumerable<ProtoWriter> items) => items.Aggregate(Header(), (all, item) => all.Message(2, item));

    private async Task Serve(HttpContext call)
    {
        using var request = new MemoryStream();
        await call.Request.Body.CopyToAsync(request);
        byte[] frame = [0, 0, 0, 0, 0, .. Answer(call.Request.Path.Value!.Split('/')[^1], request.ToArray()[5..]).Written.Span];
        BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(1), frame.Length - 5);
        call.Response.ContentType = "application/grpc";
        await call.Response.Body.WriteAsync(frame);
        if (call.Request.Path.Value.EndsWith("Snapshot", StringComparison.Ordinal))
        {
            byte[] digest = [0, 0, 0, 0, 34, .. new ProtoWriter().Bytes(3, SHA256.HashData(Database)).Written.Span];
            await call.Response.Body.WriteAsync(digest);
        }

        call.Response.AppendTrailer("grpc-status", $"{Status}");
    }

    private ProtoWriter Answer(string method, byte[] request)
    {
        switch (method)
        {
            case "Status":
                return Header().Text(2, Version).Number(3, Database.Length).Number(4, 1).Number(12, QuotaBytes);
            case "MemberList":
                return List(Enumerable.Range(1, 3).Select(id => new ProtoWriter().Number(1, id).Flag(5, id == 3)));
            case "Snapshot":
                return new ProtoWriter().Bytes(3, Database);
            case "Alarm":
                Alarms.Remove((AlarmType)request.LastOrDefault());
                return List(Alarms.Select(type => new ProtoWriter().Number(2, (long)type)));
            case "Put":
                Values[Text(1)] = Text(2);
                return Header();
            default:
                return List(Values.Where(one => IsAsked(one.Key)).Select(one => new ProtoWriter().Text(1, one.Key).Text(5, one.Value)));
        }

        string Text(int field) => Encoding.UTF8.GetString(ProtoField.Bytes(request, field));

        bool IsAsked(string key) => key == Text(1) || (string.CompareOrdinal(key, Text(1)) > 0 && string.CompareOrdinal(key, Text(2)) < 0);
    }
}
