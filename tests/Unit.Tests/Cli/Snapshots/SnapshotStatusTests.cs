using System.IO.Compression;
using Daytwo.Cli;
using Daytwo.LocalCluster;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Snapshots;

/// <summary>Files that are no plain snapshot are named for what they are.</summary>
public sealed class SnapshotStatusTests : IDisposable
{
    private readonly ScratchFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    public static TheoryData<byte[], string> Files() =>
        new()
        {
            { [.. "PK\x3\x4"u8, .. new byte[100]], "it is a zip archive; unpack it first, with 'unzip'" },
            { [0x28, 0xb5, 0x2f, 0xfd, 1, 2, 3], "it is compressed with Zstandard" },
            { [.. new byte[257], .. "ustar"u8, .. new byte[250]], "it is a tar archive" },
            { Gzip([.. new byte[257], .. "ustar"u8, .. new byte[250]]), "its packed content is a tar archive" },
            { Gzip([.. Enumerable.Repeat((byte)'x', 9000)]), "this is not an etcd database" },
            {
                [.. "DAYTWOEN"u8, .. new byte[500]],
                "The snapshot is encrypted and no key was given. Name the file of its key with --encryption-key"
            },
            { [.. "{\"id\": \"nightly\"}"u8], "it is a JSON document" },
            { [], "it is empty" },
            { [0x1f, 0x8b, 8, 0, 1, 2, 3], "" },
        };

    [Theory]
    [MemberData(nameof(Files))]
    public async Task File_that_is_no_snapshot_is_named(byte[] content, string expected)
    {
        var path = Path.Combine(_folder.Path, "file");
        await File.WriteAllBytesAsync(path, content, TestContext.Current.CancellationToken);
        var ran = await DaytwoProgram.Run("snapshot", "status", path);

        Assert.Equal(ExitCode.VerificationFailed, ran.Code);
        Assert.Contains(expected, ran.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Missing_file_is_not_found() =>
        Assert.Equal(ExitCode.NotFound, (await DaytwoProgram.Run("snapshot", "status", Path.Combine(_folder.Path, "no", "such.db"))).Code);

    /// <summary>A link to itself makes the file system fail, also for root.</summary>
    [Fact]
    public async Task File_that_cannot_be_looked_at_is_not_called_missing()
    {
        var loop = File.CreateSymbolicLink(Path.Combine(_folder.Path, "loop"), "loop").FullName;

        Assert.Equal(ExitCode.Failed, (await DaytwoProgram.Run("snapshot", "status", Path.Combine(loop, "a.db"))).Code);
    }

    [Fact]
    public async Task Directory_is_named_as_such() =>
        Assert.Contains(
            "is a folder, not a file", (await DaytwoProgram.Run("snapshot", "status", _folder.Path)).Error, StringComparison.Ordinal);

    private static byte[] Gzip(byte[] content)
    {
        var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Fastest))
        {
            gzip.Write(content);
        }

        return packed.ToArray();
    }
}
