using System.IO.Compression;
using Daytwo.Etcd.Bolt;
using Daytwo.LocalCluster;
using Daytwo.Unit.Tests.Cli.Objects;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Snapshots;

/// <summary>A small file may unpack to any size, and no manifest says to which.</summary>
public sealed class UnpackingLimitsTests : IDisposable
{
    private static readonly byte[] Mebibyte = Gzip(new byte[1 << 20]);

    private readonly SavedFile _file = new();
    private readonly ScratchFolder _folder = new();

    public static TheoryData<string> Commands => ["snapshot status FILE", "backup objects --file FILE", "backup decrypt FILE --out OUT"];

    public void Dispose()
    {
        _file.Dispose();
        _folder.Dispose();
    }

    [Theory, MemberData(nameof(Commands))]
    public async Task File_that_unpacks_to_much_more_than_its_database_is_refused(string command)
    {
        var ran = await Run(command, [.. Gzip(File.ReadAllBytes(_file.Path)), .. Enumerable.Repeat(Mebibyte, 70).SelectMany(part => part)]);

        Assert.NotEqual(0, ran.Code);
        Assert.Contains("more than 64 MiB beyond the database", ran.Error, StringComparison.Ordinal);
        Assert.Single(Directory.GetFiles(_folder.Path));
    }

    [Theory, MemberData(nameof(Commands))]
    public async Task Database_that_would_fill_the_disk_is_refused_before_it_is_unpacked(string command)
    {
        var ran = await Run(command, Gzip(Claiming(pages: 1UL << 40)));

        Assert.NotEqual(0, ran.Code);
        Assert.Matches("The database has 4,294,967,296 MiB, .* has room for .* Free space", ran.Error);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task Large_database_is_unpacked_when_either_meta_page_announces_it(int damaged)
    {
        var start = Claiming(pages: 70 * 256);
        start[(damaged * BoltMeta.Parse(start)!.Value.PageSize) + 20] ^= 1;

        var ran = await Run("snapshot status FILE", [.. Gzip(start), .. Enumerable.Repeat(Mebibyte, 70).SelectMany(part => part)]);

        Assert.DoesNotContain("beyond the database", ran.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(2, "")]
    [InlineData(3, "more than 2 layers of gzip")]
    public async Task Layers_of_gzip_are_counted(int layers, string refusal)
    {
        var packed = Enumerable.Range(0, layers).Aggregate(File.ReadAllBytes(_file.Path), (bytes, _) => Gzip(bytes));

        var ran = await Run("backup objects --file FILE", packed);

        Assert.Equal(refusal.Length == 0, ran.Code == 0);
        Assert.Contains(refusal, ran.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task File_of_an_option_that_is_too_large_is_refused_by_name()
    {
        var path = Path.Combine(_folder.Path, "backup.key");
        using (var file = File.Create(path))
        {
            file.SetLength((16 << 20) + 1);
        }

        var ran = await DaytwoProgram.Run("backup", "objects", "--file", _file.Path, "--encryption-key", path);

        Assert.StartsWith($"daytwo: --encryption-key: {path} is larger than the limit of 16 MiB: ", ran.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Kubeconfig_that_never_ends_is_refused_by_name() => Assert.Contains(
        "kubeconfig /dev/zero: it is larger than the limit of 16 MiB: ",
        (await DaytwoProgram.Run("status", "--kubeconfig", "/dev/zero")).Error,
        StringComparison.Ordinal);

    [Fact]
    public async Task CA_file_that_never_ends_is_refused_by_name() => Assert.Contains(
        "/dev/zero: it is larger than the limit of 16 MiB: ",
        (await DaytwoProgram.Run("etcd", "status", "--endpoints", "https://127.0.0.1:1", "--cacert", "/dev/zero")).Error,
        StringComparison.Ordinal);

    private static byte[] Gzip(byte[] content)
    {
        var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Fastest))
        {
            gzip.Write(content);
        }

        return packed.ToArray();
    }

    /// <summary>The small database, whose meta pages say that it has this many pages.</summary>
    private byte[] Claiming(ulong pages)
    {
        var database = File.ReadAllBytes(_file.Path);
        var meta = BoltMeta.Parse(database)!.Value with { HighWater = pages };
        meta.Write(0, database);
        meta.Write(1, database.AsSpan(meta.PageSize));
        return database;
    }

    private Task<Ran> Run(string command, byte[] content)
    {
        var path = Path.Combine(_folder.Path, "packed");
        File.WriteAllBytes(path, content);
        var words = command.Replace("FILE", path, StringComparison.Ordinal).Replace("OUT", path + ".db", StringComparison.Ordinal);
        return DaytwoProgram.Run(words.Split(' '));
    }
}
