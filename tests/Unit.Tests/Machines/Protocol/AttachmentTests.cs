using System.Text.Json;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.Streams;

namespace Daytwo.Unit.Tests.Machines.Protocol;

/// <summary>What follows an attachment is read as orders, so its announced length must be true whatever the stream gives.</summary>
public sealed class AttachmentTests
{
    private const string Answer = "{\"answer\":{}}\n";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(10, 11, "w0: the data to send has more than the 10 bytes that were announced, so the connection was closed")]
    [InlineData(10, 9, "w0: the data to send has only 9 of the 10 bytes that were announced, so the connection was closed")]
    [InlineData(0, 1, "w0: the data to send has more than the 0 bytes that were announced, so the connection was closed")]
    [InlineData(long.MaxValue, 5, "w0: the data to send has only 5 of the 9223372036854775807 bytes that were announced, so the connection was closed")]
    public async Task Attachment_of_another_length_than_announced_ends_the_connection(long announced, int length, string message)
    {
        await using var wire = new Wire();

        var refused = await Assert.ThrowsAsync<HostException>(() => wire.Send(new Source(new byte[length], announced)));

        Assert.Equal((message, 0, 1), (refused.Message, wire.Attached.Length, wire.Endings));
    }

    [Fact]
    public async Task Machine_gets_all_of_an_attachment_only_if_that_is_all_there_is()
    {
        var random = new Random(46);
        for (var round = 0; round < 500; round++)
        {
            // Around the sizes that buffers have.
            var announced = Math.Max(1, (random.Next(5) << random.Next(12, 18)) + random.Next(-2, 3));
            var content = new byte[Math.Max(0, announced + random.GetItems([-70_000, -1, 0, 0, 1, 70_000], 1)[0])];
            random.NextBytes(content);
            await using var wire = new Wire();

            var failure = await Record.ExceptionAsync(
                () => wire.Send(new Source(content, announced) { MaxRead = random.Next(1000, 200_000) }));

            var isTrue = content.Length == announced;
            Assert.Equal((round, isTrue, isTrue), (round, failure is null, wire.Attached.Length >= announced));
            Assert.True(content.AsSpan().StartsWith(wire.Attached), $"round {round}");
        }
    }

    [Fact]
    public async Task Order_behind_the_announced_bytes_is_not_carried_out()
    {
        using var machine = new TestMachine();
        var hidden = new Order(Verbs.CreateKeys.Name, JsonSerializer.SerializeToElement("prod", Verbs.CreateKeys.Order), 0, 0);
        byte[] content = [.. new byte[10], .. JsonSerializer.SerializeToUtf8Bytes(hidden, HostsJson.Default.Order), (byte)'\n'];
        await using var source = new Source(content, 10);
        await using var session = await machine.Connect();

        await Assert.ThrowsAsync<HostException>(() => session.Ask(Verbs.ImportImage, Nothing.Value, Ct, attachment: source));

        Assert.False(machine.Files.Exists(KeyPaths.ClusterAuthority));
    }

    /// <summary>The digests of a snapshot are compared when its stream ends. Until then the machine must not use it.</summary>
    [Fact]
    public async Task Attachment_that_fails_at_its_end_does_not_arrive_whole()
    {
        await using var wire = new Wire();
        var source = new Source(new byte[1 << 20], 1 << 20) { Failure = new InvalidDataException("another digest") };

        await Assert.ThrowsAsync<InvalidDataException>(() => wire.Send(source));

        Assert.InRange(wire.Attached.Length, 0, (1 << 20) - 1);
        Assert.Equal(1, wire.Endings);
    }

    [Fact]
    public async Task Failure_of_a_store_is_not_blamed_on_the_connection()
    {
        await using var wire = new Wire();

        var refused = await Assert.ThrowsAsync<HostException>(
            () => wire.Send(new Source(new byte[10], 20) { Failure = new IOException("the store is gone") }));

        Assert.Equal("w0: the data to send cannot be read: the store is gone", refused.Message);
    }

    /// <summary>The machine would take the next order for the rest of the attachment, and a part of that order for another.</summary>
    [Fact]
    public async Task Connection_takes_no_order_after_half_an_attachment()
    {
        var wire = new Wire();
        await Assert.ThrowsAsync<OperationCanceledException>(
            () => wire.Send(new Source(new byte[10], 20) { Failure = new OperationCanceledException() }));

        var refused = await Assert.ThrowsAsync<HostException>(() => wire.Send(new Source(new byte[10], 10)));
        await wire.DisposeAsync();

        Assert.Equal(("w0: the connection is closed", 0, 1), (refused.Message, wire.Attached.Length, wire.Endings));
    }

    /// <summary>A session whose other end keeps what it gets, and agrees to every order.</summary>
    private sealed class Wire : IAsyncDisposable
    {
        private readonly MemoryStream _received = new();
        private readonly HostSession _session;

        public Wire() => _session = new HostSession("w0", _received, new StringReader(Answer + Answer), () => Task.FromResult("?"), End);

        public int Endings { get; private set; }

        /// <summary>All that came after the first order.</summary>
        public byte[] Attached
        {
            get
            {
                var received = _received.ToArray();
                return received[(Array.IndexOf(received, (byte)'\n') + 1)..];
            }
        }

        public async Task Send(Source source)
        {
            await using (source)
            {
                await _session.Ask(Verbs.StoreProgram, "digest", Ct, attachment: source);
            }
        }

        public async ValueTask DisposeAsync()
        {
            await _session.DisposeAsync();
            await _received.DisposeAsync();
        }

        private ValueTask End()
        {
            Endings++;
            return ValueTask.CompletedTask;
        }
    }

    private sealed class Source(byte[] content, long announced) : ForwardStream(FileAccess.Read)
    {
        private int _position;

        public int MaxRead { get; init; } = int.MaxValue;

        /// <summary>Thrown in place of the end.</summary>
        public Exception? Failure { get; init; }

        public override long Length => announced;

        public override int Read(byte[] buffer, int offset, int count)
        {
            count = Math.Min(Math.Min(count, MaxRead), content.Length - _position);
            if (count == 0 && Failure is not null)
            {
                throw Failure;
            }

            Array.Copy(content, _position, buffer, offset, count);
            _position += count;
            return count;
        }
    }
}
