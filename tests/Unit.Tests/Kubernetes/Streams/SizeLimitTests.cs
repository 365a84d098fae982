using System.Text;
using Daytwo.Streams;
using Daytwo.Unit.Tests.Kubernetes.Support;

namespace Daytwo.Unit.Tests.Kubernetes.Streams;

public sealed class SizeLimitTests
{
    private const int Max = 4 << 20;

    private static readonly SizeLimit Limit = new("the list", Max, "check the address");

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(16 << 10)]
    [InlineData((48 << 10) + 1)]
    [InlineData(Max)]
    public async Task Input_up_to_the_limit_is_read_whole(int size)
    {
        var bytes = new byte[size];
        new Random(size).NextBytes(bytes);

        Assert.Equal(bytes, Limit.ReadAll(new MemoryStream(bytes)));
        Assert.Equal(bytes, await Limit.ReadAll(new EndlessStream(bytes, [0], size), default));
    }

    [Fact]
    public async Task Endless_input_is_refused_by_name_one_byte_after_the_limit()
    {
        var input = new EndlessStream([], [1]);
        var before = GC.GetAllocatedBytesForCurrentThread();

        var refusal = await Assert.ThrowsAsync<InputTooLargeException>(() => Limit.ReadText(input, default));

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, Max * 3 / 2);
        Assert.Equal("the list is larger than the limit of 4 MiB: check the address", refusal.Message);
        Assert.Equal(Max + 1, input.BytesRead);
    }

    [Fact]
    public void Input_that_knows_its_length_is_refused_unread()
    {
        var input = new MemoryStream(new byte[Max + 1]);

        Assert.Throws<InputTooLargeException>(() => Limit.ReadAll(input));
        Assert.Equal(0, input.Position);
    }

    [Fact]
    public async Task Lines_are_limited_one_by_one_and_not_together()
    {
        string[] lines = [new('a', Max), "", new('b', Max), "c"];
        var input = new EndlessStream(Encoding.ASCII.GetBytes(string.Join('\n', lines) + "\n"), "x"u8.ToArray());
        using var reader = new LimitedLines(input, Limit);

        foreach (var line in lines)
        {
            Assert.Equal(line, await reader.ReadLineAsync(default));
        }

        Assert.Throws<InputTooLargeException>(reader.ReadLine);
        Assert.InRange(input.BytesRead, 3 * Max, (3 * Max) + (64 << 10));
    }

    [Theory]
    [InlineData((16 << 10) - 1), InlineData(16 << 10), InlineData((32 << 10) - 2), InlineData(32 << 10)]
    public async Task Line_that_has_arrived_is_read_without_waiting_for_more(int length)
    {
        var line = new string('a', length - 1);
        var limit = new SizeLimit("a line", length, "");
        using var reader = new LimitedLines(new LeftOpen(Encoding.UTF8.GetBytes(line + "\n")), limit);
        using var asyncReader = new LimitedLines(new LeftOpen(Encoding.UTF8.GetBytes(line + "\n")), limit);

        Assert.Equal((line, line), (reader.ReadLine(), await asyncReader.ReadLineAsync(default)));
    }

    [Fact]
    public void Lines_of_generated_texts_are_those_of_a_stream_reader_wherever_reads_end()
    {
        var random = new Random(46);
        string[] pieces = ["a", "ä", "😀", "\r", "\n", "\r\n", "\uFEFF"];
        for (var i = 0; i < 3000; i++)
        {
            var bytes = Encoding.UTF8.GetBytes(string.Concat(random.GetItems(pieces, random.Next(12))));
            using var judge = new StreamReader(new MemoryStream(bytes), Encoding.UTF8, detectEncodingFromByteOrderMarks: false);
            using var reader = new LimitedLines(new Trickle(bytes, random), Limit);

            Assert.Equal(Lines(judge), Lines(reader));
        }

        static List<string> Lines(TextReader reader)
        {
            var lines = new List<string>();
            while (reader.ReadLine() is { } line)
            {
                lines.Add(Convert.ToHexString(Encoding.UTF8.GetBytes(line)));
            }

            return lines;
        }
    }

    private sealed class LeftOpen(byte[] bytes) : MemoryStream(bytes)
    {
        public override int Read(byte[] buffer, int offset, int count) =>
            Position < Length ? base.Read(buffer, offset, count) : throw new TimeoutException("a pipe would wait here");
    }

    private sealed class Trickle(byte[] bytes, Random random) : MemoryStream(bytes)
    {
        public override int Read(byte[] buffer, int offset, int count) => base.Read(buffer, offset, Math.Min(count, random.Next(1, 6)));
    }
}
