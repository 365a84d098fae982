using System.Buffers.Binary;
using System.Net;
using System.Net.Http.Headers;
using System.Runtime.CompilerServices;
using Daytwo.Platforms;

namespace Daytwo.Unit.Tests.Operator.Sweeps;

/// <summary>
/// An etcd that says who it is and how far, and takes no snapshot. It answers without a socket, because virtual time does not wait for one.
/// </summary>
internal sealed class StandInEtcd : Platform
{
    public const string Url = "http://etcd.stand-in.invalid:2379";

    /// <summary>Those of the snapshots of <see cref="FakeSource"/>.</summary>
    private const long Cluster = 0xcafe, Member = 0xbeef, Revision = 42;

    [ModuleInitializer]
    internal static void Install() => Current = new StandInEtcd();

    public override HttpMessageHandler HttpHandler(SocketsHttpHandler settings) => new Handler(settings);

    private static ProtoWriter Answer(string method)
    {
        var header = new ProtoWriter().Message(1, new ProtoWriter().Number(1, Cluster).Number(2, Member).Number(3, Revision));
        return method switch
        {
            "Status" => header.Text(2, "3.6.16").Number(4, Member),
            "MemberList" => header.Message(2, new ProtoWriter().Number(1, Member).Text(2, "etcd-0").Text(4, Url)),
            _ => header,
        };
    }

    private sealed class Handler(HttpMessageHandler others) : DelegatingHandler(others)
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct)
        {
            if (request.RequestUri!.GetLeftPart(UriPartial.Authority) != Url)
            {
                return base.SendAsync(request, ct);
            }

            byte[] frame = [0, 0, 0, 0, 0, .. Answer(request.RequestUri.Segments[^1]).Written.Span];
            BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(1), frame.Length - 5);
            var content = new ByteArrayContent(frame) { Headers = { ContentType = new MediaTypeHeaderValue("application/grpc") } };
            var response = new HttpResponseMessage(HttpStatusCode.OK) { Version = HttpVersion.Version20, Content = content };
            response.TrailingHeaders.Add("grpc-status", "0");
            return Task.FromResult(response);
        }
    }
}
