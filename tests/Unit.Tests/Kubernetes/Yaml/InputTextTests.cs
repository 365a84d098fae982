using System.IO.Compression;
using System.Text;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Unit.Tests.Kubernetes.Support;

namespace Daytwo.Unit.Tests.Kubernetes.Yaml;

public sealed class InputTextTests
{
    private const string Text = "a: é\nb: c\n";

    public static TheoryData<string, bool> Encodings =>
        new()
        {
            { "utf-8", true },
            { "utf-8", false },
            { "utf-16", true },
            { "utf-16BE", true },
        };

    [Theory, MemberData(nameof(Encodings))]
    public void Text_is_read_as_its_byte_order_mark_says_plain_or_compressed(string name, bool marked)
    {
        var encoding = Encoding.GetEncoding(name);
        byte[] bytes = [.. marked ? encoding.GetPreamble() : [], .. encoding.GetBytes(Text)];
        Assert.Equal(Text, Read(bytes));
        Assert.Equal(Text, Read(Packed(bytes)));
        Assert.Equal(["a: é", "b: c"], InputText.Lines(new MemoryStream(bytes), "f"));
    }

    [Fact]
    public void Compressed_files_that_were_joined_are_read_to_the_end() =>
        Assert.Equal(["a", "b"], InputText.Lines(new MemoryStream([.. Packed("a\n"u8.ToArray()), .. Packed("b\n"u8.ToArray())]), "f"));

    [Theory]
    [InlineData("613A20E90A"), InlineData("EFBBBF613A20E90A"), InlineData("613A20C3"), InlineData("28B52FFD0458")]
    public void What_is_no_text_is_refused(string hex)
    {
        const string Message = "f is not UTF-8 or UTF-16 text: save it as UTF-8, plain or in one layer of gzip";
        var bytes = Convert.FromHexString(hex);
        Assert.Equal(Message, Assert.Throws<InvalidDataException>(() => Read(bytes)).Message);
        Assert.Equal(Message, Assert.Throws<InvalidDataException>(() => InputText.Lines(new MemoryStream(bytes), "f").Count()).Message);
    }

    [Fact]
    public void Compressed_file_that_is_cut_off_is_refused() =>
        Assert.StartsWith(
            "f is compressed with gzip, but damaged or cut off",
            Assert.Throws<InvalidDataException>(() => Read(Packed(new byte[5000])[..^12])).Message,
            StringComparison.Ordinal);

    [Theory]
    [InlineData("")]
    [InlineData("a")]
    [InlineData("\n")]
    public void Short_text_is_read(string text) => Assert.Equal(text, Read(Encoding.UTF8.GetBytes(text)));

    [Fact]
    public void Gzip_in_gzip_is_refused() => Assert.StartsWith(
        "f is not UTF-8 or UTF-16 text",
        Assert.Throws<InvalidDataException>(() => Read(Packed(Packed([1])))).Message,
        StringComparison.Ordinal);

    [Fact]
    public void File_that_is_too_large_is_refused_unread()
    {
        using var folder = new TemporaryFolder();
        using var file = File.Create(Path.Combine(folder.Path, "dump.yaml"));
        file.SetLength((512 << 20) + 1);

        AssertRefused("f is larger than the limit of 512 MiB: ", maxAllocated: 1 << 20, () => InputText.Read(file, "f"));
    }

    [Fact]
    public void File_that_unpacks_to_too_much_is_refused_before_any_of_it_is_held()
    {
        var packed = new MemoryStream([.. Enumerable.Repeat(Packed(new byte[8 << 20]), 65).SelectMany(member => member)]);

        AssertRefused("f, unpacked, is larger than the limit of 512 MiB: ", maxAllocated: 4 << 20, () => InputText.Read(packed, "f"));
    }

    [Fact]
    public void Pipe_that_never_ends_is_refused()
    {
        var pipe = new EndlessStream([], "a: b\n"u8.ToArray(), 160 << 20);

        AssertRefused("f, which is a pipe, is larger than the limit of 128 MiB: ", 132 << 20, () => InputText.Read(pipe, "f"));
    }

    [Fact]
    public void Compressed_text_is_read_from_a_pipe()
    {
        var packed = Packed(Encoding.UTF8.GetBytes(Text));

        Assert.Equal(Text, InputText.Read(new EndlessStream(packed, [0], packed.Length), "f"));
    }

    [Fact]
    public void Line_that_never_ends_is_refused()
    {
        var pipe = new EndlessStream("first\n"u8.ToArray(), "x"u8.ToArray(), 80 << 20);

        AssertRefused("f has a line that is larger than the limit of 32 MiB: ", 68 << 20, () => InputText.Lines(pipe, "f").Count());
    }

    private static void AssertRefused(string message, long maxAllocated, Func<object> read)
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        var refusal = Assert.Throws<InvalidDataException>(read);
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, maxAllocated);
        Assert.StartsWith(message, refusal.Message, StringComparison.Ordinal);
    }

    private static string Read(byte[] bytes) => InputText.Read(new MemoryStream(bytes), "f");

    private static byte[] Packed(byte[] bytes)
    {
        using var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Fastest))
        {
            gzip.Write(bytes);
        }

        return packed.ToArray();
    }
}
