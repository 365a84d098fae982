using System.Formats.Tar;
using System.IO.Compression;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Building;
using Daytwo.Cli.Programs;
using Daytwo.Releases;

namespace Daytwo.Unit.Tests.Cli.Clusters;

public sealed class PinnedArchivesTests : IDisposable
{
    private static readonly OfficialRelease Etcd = OfficialRelease.Of("etcd", "v3.6.16", Architecture.X64)!;

    private readonly DirectoryInfo _assets = Directory.CreateTempSubdirectory("daytwo-assets-");
    private readonly byte[] _released = Archive("released");

    private string Cache => Path.Combine(_assets.FullName, "cache");

    [Fact]
    public async Task Programs_come_from_the_archive_with_the_digest_which_is_downloaded_once()
    {
        var first = await Unpack(_released);
        await File.WriteAllTextAsync(first["etcd"], "changed in the cache", TestContext.Current.CancellationToken);

        var second = await Unpack(null);

        Assert.Equal(["released etcd", "released etcdctl", "released etcdutl"], second.Values.Select(File.ReadAllText).Order());
    }

    [Fact]
    public async Task Download_with_another_digest_is_refused_and_not_kept()
    {
        var refused = await Assert.ThrowsAsync<BootstrapException>(() => Unpack(Archive("other")));

        Assert.Contains("but the download of etcd-v3.6.16-linux-amd64.tar.gz has the SHA-256", refused.Message, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFiles(Cache, "*", SearchOption.AllDirectories));
    }

    [Fact]
    public async Task Archive_among_the_assets_needs_no_download_and_is_checked_too()
    {
        var missing = await Assert.ThrowsAsync<BootstrapException>(() => Unpack(null));
        Assert.Contains("Put that archive into the folder that DAYTWO_ASSETS names", missing.Message, StringComparison.Ordinal);

        await Store(Archive("other"));
        var again = await Assert.ThrowsAsync<BootstrapException>(() => Unpack(null));
        Assert.StartsWith("digests.etcd.v3.6.16 is", again.Message, StringComparison.Ordinal);

        await Store(_released);
        Assert.Equal(3, (await Unpack(null)).Count);

        Task Store(byte[] archive) =>
            File.WriteAllBytesAsync(Path.Combine(_assets.FullName, Etcd.FileName), archive, TestContext.Current.CancellationToken);
    }

    public void Dispose() => _assets.Delete(recursive: true);

    private static byte[] Archive(string text)
    {
        using var bytes = new MemoryStream();
        using (var tar = new TarWriter(new GZipStream(bytes, CompressionLevel.Fastest)))
        {
            foreach (var (name, path) in Etcd.Entries!)
            {
                using var content = new MemoryStream(Encoding.UTF8.GetBytes($"{text} {name}"));
                tar.WriteEntry(new UstarTarEntry(TarEntryType.RegularFile, path) { DataStream = content });
            }
        }

        return bytes.ToArray();
    }

    /// <param name="served">Null when the publisher cannot be reached.</param>
    private Task<IReadOnlyDictionary<string, string>> Unpack(byte[]? served) =>
        new PinnedArchives(
            _assets.FullName, Cache, (_, _) => Task.FromResult<Stream>(new MemoryStream(served ?? throw new IOException("offline"))))
            .Unpack(Etcd, new PinnedDigest("digests.etcd.v3.6.16", Convert.ToHexStringLower(SHA256.HashData(_released))), default);
}
