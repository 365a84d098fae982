using Daytwo.Etcd;
using Daytwo.Etcd.Inspection;
using Daytwo.Etcd.Snapshots;
using Daytwo.Unit.Tests.Etcd.Grpc;
using Microsoft.AspNetCore.Http;

namespace Daytwo.Unit.Tests.Etcd.Snapshots;

public sealed class SnapshotStreamTests
{
    private static readonly byte[] File = new BoltImage()
        .Bucket("key", Enumerable.Range(2, 400).Select(i => Entries.Put(i, $"k{i}", valueLength: 500)))
        .Inline("meta", Entries.Meta())
        .Build();

    private static readonly byte[] Small = new BoltImage(1024).Inline("meta", Entries.Meta()).Build();

    [Theory]
    [InlineData(1)]
    [InlineData(7)]
    [InlineData(250)]
    public async Task Snapshot_arrives_as_it_was_sent(byte cut)
    {
        var file = cut == 1 ? Small : File;
        await using var server = await MisbehavingServer.Start(MisbehavingServer.Answer(Cuts.Of(Wire(file), [cut])));
        using var client = server.Client();
        await using var snapshot = await client.Snapshot(server.Address, CancellationToken.None);
        var received = new MemoryStream();
        await snapshot.AsStream().CopyToAsync(received);

        Assert.Equal(file, received.ToArray());
        Assert.Equal((received.Length, 0L, "3.6.0"), (snapshot.FileBytes, snapshot.RemainingBytes, snapshot.StorageVersion));
    }

    [Fact]
    public async Task Revision_and_digests_are_known_at_the_end()
    {
        await using var server = await MisbehavingServer.Start(MisbehavingServer.Answer([Wire(File)]));
        using var client = server.Client();
        await using var snapshot = await client.Snapshot(server.Address, CancellationToken.None);
        Assert.Null(snapshot.Digests);
        Assert.Null(snapshot.Revision);
        await snapshot.AsStream().CopyToAsync(Stream.Null);

        Assert.Equal(401, snapshot.Revision);
        Assert.Equal(SnapshotFile.CheckDigest(new MemoryPages(File), CancellationToken.None), snapshot.Digests);
        Assert.True((await snapshot.Read(CancellationToken.None)).IsEmpty);
    }

    [Fact]
    public async Task Changed_byte_is_found()
    {
        var damaged = (byte[])File.Clone();
        damaged[70_000] ^= 4;

        await Assert.ThrowsAsync<SnapshotDamagedException>(() => Receive(MisbehavingServer.Answer([Wire(damaged)])));
    }

    [Fact]
    public async Task Lost_tail_is_found() =>
        await Assert.ThrowsAsync<SnapshotDamagedException>(() => Receive(MisbehavingServer.Answer([Wire(File[..^32])])));

    [Fact]
    public async Task Error_of_etcd_at_the_end_counts_though_all_bytes_came()
    {
        var error = await Assert.ThrowsAsync<EtcdException>(() =>
            Receive(MisbehavingServer.Answer([Wire(File)], "14", "etcdserver: server stopped")));

        Assert.Contains("server stopped", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Broken_connection_is_an_error_that_may_be_retried()
    {
        var error = await Assert.ThrowsAsync<EtcdException>(() => Receive(async context =>
        {
            context.Response.ContentType = "application/grpc";
            await context.Response.Body.WriteAsync(Wire(File).AsMemory(0, 100_000));
            await context.Response.Body.FlushAsync();
            context.Abort();
        }));

        Assert.NotEqual(EtcdFailure.Refused, error.Failure);
    }

    [Fact]
    public async Task Stalled_stream_times_out()
    {
        await using var server = await MisbehavingServer.Start(async context =>
        {
            await MisbehavingServer.Answer([Wire(File).AsMemory(0, 100_000)], status: null)(context);
            await Task.Delay(Timeout.Infinite, context.RequestAborted);
        });
        using var client = server.Client(TimeSpan.FromSeconds(3));
        await using var snapshot = await client.Snapshot(server.Address, CancellationToken.None);
        var error = await Assert.ThrowsAsync<EtcdException>(() => snapshot.AsStream().CopyToAsync(Stream.Null));

        Assert.Equal(EtcdFailure.Timeout, error.Failure);
    }

    /// <summary>What etcd does when it cannot read its file: messages without data, as fast as they are taken, and never an end.</summary>
    [Fact]
    public async Task Empty_messages_for_ever_are_an_error_that_names_the_disk()
    {
        var error = await Assert.ThrowsAsync<EtcdException>(() => Receive(Endless(Repeated(Empty, 1000), pause: TimeSpan.Zero)));

        Assert.Contains("cannot read its database; check its disk", error.Message, StringComparison.Ordinal);
    }

    public static TheoryData<string, byte[]> Trickles() => new()
    {
        { "messages without data", Empty },
        { "a few bytes of the database", Message([1, 2, 3], 50_000) },
        { "a message that never ends", [0] },
    };

    [Theory]
    [MemberData(nameof(Trickles))]
    public async Task Trickle_is_no_progress(string what, byte[] piece)
    {
        await using var server = await MisbehavingServer.Start(Endless(piece, pause: TimeSpan.FromMilliseconds(100)));
        using var client = server.Client(TimeSpan.FromSeconds(2));
        await using var snapshot = await client.Snapshot(server.Address, CancellationToken.None);
        var error = await Assert.ThrowsAsync<EtcdException>(() => snapshot.AsStream().CopyToAsync(Stream.Null));

        Assert.True(error.Failure == EtcdFailure.Timeout, $"{what}: {error}");
    }

    [Fact]
    public async Task More_than_was_announced_is_an_error()
    {
        var more = Message(new byte[32 << 10], 0);
        var error = await Assert.ThrowsAsync<EtcdException>(() =>
            Receive(MisbehavingServer.Answer([Wire(File), .. Enumerable.Repeat<ReadOnlyMemory<byte>>(more, 3)])));

        Assert.Contains("announced", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Empty_answer_is_an_error() =>
        Assert.Equal(EtcdFailure.Protocol, (await Assert.ThrowsAsync<EtcdException>(() => Receive(MisbehavingServer.Answer([])))).Failure);

    [Theory]
    [InlineData(new byte[] { 1, 0, 0, 0, 0 })]
    [InlineData(new byte[] { 0, 0, 0, 0, 9, 0x1a })]
    [InlineData(new byte[] { 0, 0, 0, 0, 1, 0x1a })]
    [InlineData(new byte[] { 0, 0, 0, 0, 2, 0x1a, 0x05 })]
    [InlineData(new byte[] { 0, 0, 0, 0, 2, 0x10, 0x80 })]
    [InlineData(new byte[] { 0, 0, 0, 0, 3, 0x1b, 1, 1 })]
    [InlineData(new byte[] { 0, 0, 0, 0, 3, 0x1d, 1, 1 })]
    public async Task Broken_message_is_an_error(byte[] wire) => Assert.Equal(
        EtcdFailure.Protocol, (await Assert.ThrowsAsync<EtcdException>(() => Receive(MisbehavingServer.Answer([wire])))).Failure);

    private static byte[] Empty => Message([], 50_000);

    private static byte[] Message(byte[] blob, long remaining) =>
        MisbehavingServer.Frame(new ProtoWriter().Number(2, remaining).Bytes(3, blob).Text(4, "3.6.0"));

    private static byte[] Repeated(byte[] piece, int times) => [.. Enumerable.Repeat(piece, times).SelectMany(p => p)];

    /// <summary>Two messages as they should be, then the same piece for ever.</summary>
    private static RequestDelegate Endless(byte[] piece, TimeSpan pause) => async context =>
    {
        await MisbehavingServer.Answer([Wire(File).AsMemory(0, 2 * Message(new byte[32 << 10], 100_000).Length)], status: null)(context);
        while (!context.RequestAborted.IsCancellationRequested)
        {
            await context.Response.Body.WriteAsync(piece);
            await context.Response.Body.FlushAsync();
            await Task.Delay(pause);
        }
    };

    // As etcd sends it: 32 KiB a message, then the digest.
    private static byte[] Wire(byte[] file) =>
        [
            .. file[..^32].Chunk(32 << 10).SelectMany((chunk, i) => Message(chunk, file.Length - 32 - (i << 15) - chunk.Length)),
            .. Message(file[^32..], 0),
        ];

    private static async Task Receive(RequestDelegate answer)
    {
        await using var server = await MisbehavingServer.Start(answer);
        using var client = server.Client();
        await using var snapshot = await client.Snapshot(server.Address, CancellationToken.None);
        await snapshot.AsStream().CopyToAsync(Stream.Null);
    }
}
