using System.Security.Cryptography;
using Daytwo.Bootstrap.Restoring;

namespace Daytwo.Unit.Tests.Bootstrap.Restoring;

public sealed class SharedContentTests
{
    private static readonly byte[] Content = RandomNumberGenerator.GetBytes(10_000_000);

    [Fact]
    public async Task Everyone_gets_everything_also_when_another_stops_reading()
    {
        using var source = new MemoryStream(Content);
        var shared = new SharedContent(source, Content.Length, 3);
        var reading = shared.Run(CancellationToken.None);

        var read = await Task.WhenAll(Read(shared.Readers[0]), Read(shared.Readers[1]), Leave(shared.Readers[2]));

        await reading;
        Assert.Equal(Content.Length, shared.Readers[0].Length);
        Assert.Equal(Content, read[0]);
        Assert.Equal(Content, read[1]);
    }

    [Fact]
    public async Task Failure_of_the_source_reaches_the_readers_as_what_it_is()
    {
        await using var source = new BrokenStream();
        var shared = new SharedContent(source, 1, 1);

        var reading = shared.Run(CancellationToken.None);

        Assert.Equal("the store is gone", (await Assert.ThrowsAsync<IOException>(() => Read(shared.Readers[0]))).Message);
        await Assert.ThrowsAsync<IOException>(() => reading);
    }

    private static async Task<byte[]> Read(Stream stream)
    {
        using var read = new MemoryStream();
        await stream.CopyToAsync(read);
        return read.ToArray();
    }

    private static async Task<byte[]> Leave(Stream stream)
    {
        await stream.ReadExactlyAsync(new byte[100]);
        await stream.DisposeAsync();
        return [];
    }

    private sealed class BrokenStream : MemoryStream
    {
        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            throw new IOException("the store is gone");
    }
}
