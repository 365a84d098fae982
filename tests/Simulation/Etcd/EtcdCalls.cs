using System.Buffers.Binary;
using System.IO.Pipelines;
using System.Net;
using System.Net.Http.Headers;
using System.Text;
using Daytwo.Embedded.Store;
using Daytwo.Protobuf;
using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Networking;
using Daytwo.Tests.Support.Snapshots;

namespace Daytwo.Simulation.Etcd;

/// <summary>The gRPC calls of etcd that Daytwo makes. The numbers are those of the fields in etcd's rpc.proto.</summary>
internal sealed class EtcdCalls(EtcdServer server)
{
    private const int Unavailable = 14, NotFound = 5;

    private readonly EtcdCluster _cluster = server.Cluster;

    private ProtoWriter Header => new ProtoWriter().Message(
        1, new ProtoWriter().Number(1, _cluster.Id).Number(2, server.Member.Id).Number(3, _cluster.Objects.Revision));

    public async Task<HttpResponseMessage> Answer(Call call)
    {
        var method = call.Path.Split('/')[^1];
        if (method == "metrics")
        {
            return Call.Reply(200, "etcd_server_leader_changes_seen_total 1\n");
        }

        var request = new Fields(call.Body[5..]);
        var needsQuorum = method is not ("Status" or "MemberList" or "Snapshot" or "Defragment" or "HashKV") && request.Number(7) == 0;
        for (var waited = 0; needsQuorum && !server.HasQuorum; waited++)
        {
            if (waited == 7 || method == "Watch")
            {
                return Failure(Unavailable, method == "Watch" ? "etcdserver: no leader" : "etcdserver: request timed out");
            }

            await server.Process.Sleep(1);
        }

        return method switch
        {
            "Status" => Success(Status()),
            "MemberList" => Success(Members(Header, 2)),
            "MemberAdd" or "MemberPromote" or "MemberRemove" or "MoveLeader" => ChangeMembers(call, method, request),
            "Range" => Success(Range(request)),
            "Snapshot" => Snapshot(),
            "Watch" => Watch((long)new Fields(request.Bytes(1)).Number(3)),
            "Alarm" or "Defragment" or "Compact" or "Put" or "HashKV" => Success(Header),
            _ => throw new NotSupportedException($"etcd's {method} is not simulated"),
        };
    }

    private static byte[] Frame(ProtoWriter message)
    {
        byte[] framed = [0, 0, 0, 0, 0, .. message.Written.Span];
        BinaryPrimitives.WriteInt32BigEndian(framed.AsSpan(1), message.Written.Length);
        return framed;
    }

    private static HttpResponseMessage Success(ProtoWriter message) => Success(new ByteArrayContent(Frame(message)));

    private static HttpResponseMessage Success(HttpContent content)
    {
        content.Headers.ContentType = new MediaTypeHeaderValue("application/grpc");
        var response = new HttpResponseMessage(HttpStatusCode.OK) { Version = HttpVersion.Version20, Content = content };
        response.TrailingHeaders.Add("grpc-status", "0");
        return response;
    }

    private static HttpResponseMessage Failure(int status, string message)
    {
        var response = Call.Reply(200, "", "application/grpc");
        response.Version = HttpVersion.Version20;
        response.Headers.Add("grpc-status", $"{status}");
        response.Headers.Add("grpc-message", message);
        return response;
    }

    private static ProtoWriter Pair(Record record) =>
        new ProtoWriter().Text(1, record.Key).Number(2, record.Revision).Number(3, record.Revision).Number(4, 1L).Bytes(5, record.Value);

    private ProtoWriter Status() => Header.Text(2, server.Version).Number(3, 2L << 20)
        .Number(4, server.HasQuorum ? _cluster.Leader?.Id ?? 0 : 0)
        .Number(5, _cluster.Objects.Revision).Number(6, 2L).Number(7, _cluster.Objects.Revision).Number(9, 2L << 20)
        .Flag(10, server.Member.IsLearner).Text(11, "3.6.0").Number(12, 2L << 30);

    /// <summary>In pieces of 32 KiB, each with the number of bytes that remain. The digest follows in a message of its own.</summary>
    private HttpResponseMessage Snapshot()
    {
        const int digestLength = 32;
        var file = DatabaseFile.Write(_cluster.Objects.Content(), hasDigest: true);
        var (answer, remaining) = (new MemoryStream(), (long)file.Length - digestLength);
        foreach (var piece in file[..^digestLength].Chunk(32 << 10).Append(file[^digestLength..]))
        {
            remaining = Math.Max(0, remaining - piece.Length);
            answer.Write(Frame(new ProtoWriter().Number(2, remaining).Bytes(3, piece).Text(4, "3.6.0")));
        }

        return Success(new ByteArrayContent(answer.ToArray()));
    }

    private ProtoWriter Members(ProtoWriter answer, int field)
    {
        foreach (var member in _cluster.Members)
        {
            var listed = new ProtoWriter().Number(1, member.Id).Text(2, member.Name).Text(3, member.Peer).Text(4, member.ClientAddress);
            answer.Message(field, listed.Flag(5, member.IsLearner));
        }

        return answer;
    }

    private HttpResponseMessage ChangeMembers(Call call, string method, Fields request)
    {
        server.World.Journal.Detail(call.Client, $"asks etcd for {method}");
        if (method == "MemberAdd")
        {
            _cluster.Add(Encoding.UTF8.GetString(request.Bytes(1)), isLearner: request.Number(2) != 0);
            return Success(Members(Header, 3));
        }

        if (_cluster.Members.Find(one => one.Id == request.Number(1)) is not { } member)
        {
            return Failure(NotFound, "etcdserver: member not found");
        }

        switch (method)
        {
            case "MemberPromote" when member.Name == "":
                return Failure(9, "etcdserver: can only promote a learner member which is in sync with leader");
            case "MemberPromote":
                member.IsLearner = false;
                break;
            case "MemberRemove":
                _cluster.Members.Remove(member);
                break;
            default:
                _cluster.Leader = member;
                break;
        }

        return Success(Members(Header, 2));
    }

    private ProtoWriter Range(Fields request)
    {
        var (from, to) = (Encoding.UTF8.GetString(request.Bytes(1)), Encoding.UTF8.GetString(request.Bytes(2)));
        var answer = Header;
        if (from == "health")
        {
            return answer;
        }

        var found = _cluster.Objects.Content().Records.Where(IsWanted).OrderBy(record => record.Key, StringComparer.Ordinal).ToArray();
        var limit = request.Number(3) > 0 ? (int)request.Number(3) : found.Length;
        foreach (var record in found.Take(request.Number(9) != 0 ? 0 : limit))
        {
            answer.Message(2, Pair(record));
        }

        return answer.Flag(3, limit < found.Length).Number(4, (long)found.Length);

        bool IsWanted(Record record) => to == ""
            ? record.Key == from
            : string.CompareOrdinal(record.Key, from) >= 0 && (to == "\0" || string.CompareOrdinal(record.Key, to) < 0);
    }

    private HttpResponseMessage Watch(long from)
    {
        var (objects, events) = (_cluster.Objects, new Pipe(new PipeOptions(pauseWriterThreshold: 0)));
        var isOpen = true;
        Send(Header.Flag(3, true));
        if (from > 0 && from <= objects.CompactedRevision)
        {
            Send(Header.Flag(4, true).Number(5, objects.CompactedRevision + 1));
        }
        else
        {
            Array.ForEach([.. objects.History.Where(change => from > 0 && change.Revision >= from)], Announce);
            objects.Changed += Announce;
        }

        return Success(new WatchContent(events.Reader.AsStream()));

        void Send(ProtoWriter message) =>
            isOpen = events.Writer.WriteAsync(Frame(message)).AsTask() is { IsCompletedSuccessfully: true, Result.IsCompleted: false };

        void Announce(Change change)
        {
            if (!isOpen || !server.Process.IsAlive)
            {
                objects.Changed -= Announce;
                return;
            }

            var isDeletion = change.Type == ChangeType.Deleted;
            var record = ApiObjects.RecordOf(change.Object);
            Send(Header.Message(
                11, new ProtoWriter().Flag(1, isDeletion).Message(2, Pair(isDeletion ? record with { Value = [] } : record))));
        }
    }

    private sealed class Fields(byte[] message)
    {
        public byte[] Bytes(int field) => ProtoField.Bytes(message, field).ToArray();

        public ulong Number(int field)
        {
            var reader = new ProtoReader(message);
            while (reader.Next())
            {
                if (reader.Field == field && reader.Type == WireType.Varint)
                {
                    return reader.Varint();
                }

                reader.Skip();
            }

            return 0;
        }
    }
}
