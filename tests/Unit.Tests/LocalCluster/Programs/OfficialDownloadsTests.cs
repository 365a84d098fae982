using System.Formats.Tar;
using System.IO.Compression;
using System.Text;
using Daytwo.Downloads;
using Daytwo.LocalCluster;
using Daytwo.Releases;

namespace Daytwo.Unit.Tests.LocalCluster.Programs;

public sealed class OfficialDownloadsTests : IDisposable
{
    private static readonly byte[] Program = "#!/bin/true\n"u8.ToArray();
    private readonly ScratchFolder _cache = new();

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Download_with_the_published_checksum_is_installed_and_recorded()
    {
        var (found, reason) = await Download(
            new Publisher().WithChecksumOf("/kubectl.sha256", Program).With("/kubectl", Program), "kubectl");

        Assert.Null(reason);
        Assert.Equal(Program, await File.ReadAllBytesAsync(found!.Path, Ct));
        Assert.True(File.GetUnixFileMode(found.Path).HasFlag(UnixFileMode.UserExecute));
        Assert.Contains("/kubectl", await File.ReadAllTextAsync(AssetsLock.PathIn(_cache.Path), Ct), StringComparison.Ordinal);
        Assert.Equal(ProgramOrigin.Cache, new ProgramCatalog(null, _cache.Path, null).Find("kubectl")!.Origin);
    }

    [Theory]
    [InlineData("anna:open%20sesame@", null)]
    [InlineData("anna:wrong@", "m.example.com answers 401 for /dl.k8s.io/release/")]
    public async Task Mirror_gets_the_user_and_the_password_of_its_address(string login, string? refusal)
    {
        var publisher = new Publisher { Login = "Basic YW5uYTpvcGVuIHNlc2FtZQ==" };
        using var http = new HttpClient(publisher.WithChecksumOf("/kubectl.sha256", Program).With("/kubectl", Program));

        var (_, reason) = await new OfficialDownloads(http, _cache.Path) { Mirror = new Uri($"https://{login}m.example.com") }
            .Download("kubectl", version: null, Ct);

        Assert.Equal(refusal, reason?[..(refusal?.Length ?? 0)]);
        Assert.DoesNotContain("wrong", reason ?? "", StringComparison.Ordinal);
    }

    [Fact]
    public async Task Download_that_stalls_ends()
    {
        using var http = new HttpClient(new Publisher { Stalls = true }.With("/kubectl", Program)) { Timeout = TimeSpan.FromSeconds(1) };

        var (_, reason) = await new OfficialDownloads(http, _cache.Path).Download("kubectl", version: null, Ct);

        Assert.Contains("the download stalled for 1 s", reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Cache_that_cannot_be_written_is_not_blamed_on_the_server()
    {
        var cache = File.CreateSymbolicLink(Path.Combine(_cache.Path, "daytwo"), "/not/mounted").FullName;
        using var http = new HttpClient(new Publisher().With("/kubectl", Program));

        var (_, reason) = await new OfficialDownloads(http, cache).Download("kubectl", version: null, Ct);

        Assert.StartsWith($"the cache {cache} cannot be written (it is a link to /not/mounted,", reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Download_deletes_what_killed_ones_have_left_and_spares_running_ones()
    {
        var (killed, running) = (Path.Combine(_cache.Path, ".etcd.1.part"), Path.Combine(_cache.Path, ".etcd.2.part"));
        Array.ForEach([killed, running], part => File.WriteAllBytes(part, Program));
        File.SetLastWriteTimeUtc(killed, TimeProvider.System.GetUtcNow().UtcDateTime.AddHours(-2));

        await Download(new Publisher(), "kubectl");

        Assert.Equal([running], Directory.GetFiles(_cache.Path));
    }

    [Fact]
    public async Task Download_comes_from_the_mirror_when_there_is_one()
    {
        const string copy = "/k8s/dl.k8s.io/release/v1.36.3/bin/linux/amd64/kubectl";
        using var http = new HttpClient(new Publisher().WithChecksumOf(copy + ".sha256", Program).With(copy, Program));

        var (found, reason) = await new OfficialDownloads(http, _cache.Path) { Mirror = new Uri("https://mirror.example.com/k8s/") }
            .Download("kubectl", "v1.36.3", Ct);

        Assert.Null(reason);
        Assert.Equal(Program, await File.ReadAllBytesAsync(found!.Path, Ct));
    }

    [Fact]
    public async Task Download_with_another_checksum_leaves_nothing()
    {
        var (found, reason) = await Download(
            new Publisher().WithChecksumOf("/kubectl.sha256", [1, 2, 3]).With("/kubectl", Program), "kubectl");

        Assert.Null(found);
        Assert.Contains("its publisher says", reason, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(_cache.Path));
    }

    [Fact]
    public async Task Checksums_that_are_too_large_are_refused_by_name()
    {
        var publisher = new Publisher().With("/kubectl.sha256", new byte[2 << 20]).With("/kubectl", Program);

        var (found, reason) = await Download(publisher, "kubectl");

        Assert.Null(found);
        Assert.Contains("/kubectl.sha256 is larger than the limit of 1 MiB: ", reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Download_that_differs_from_the_recorded_digest_is_refused()
    {
        await Download(new Publisher().WithChecksumOf("/kubectl.sha256", Program).With("/kubectl", Program), "kubectl");
        byte[] replaced = [9, 9];

        var (found, reason) = await Download(
            new Publisher().WithChecksumOf("/kubectl.sha256", replaced).With("/kubectl", replaced), "kubectl");

        Assert.Null(found);
        Assert.Contains("when it was first seen", reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Download_of_an_archive_installs_the_program_in_it()
    {
        var archive = Archive(["etcd-v3.6.16-linux-amd64/etcd"], Program);

        var (found, reason) = await Download(
            new Publisher().WithChecksumOf("/SHA256SUMS", archive, "etcd-v3.6.16-linux-amd64.tar.gz").With(".tar.gz", archive), "etcd");

        Assert.Null(reason);
        Assert.Equal(Program, await File.ReadAllBytesAsync(found!.Path, Ct));
    }

    [Fact]
    public async Task Download_without_a_network_says_who_could_not_be_reached()
    {
        var (found, reason) = await Download(new Publisher(), "kubectl");

        Assert.Null(found);
        Assert.Contains("dl.k8s.io could not be reached", reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Release_that_the_publisher_lacks_is_not_blamed_on_the_network()
    {
        var (_, reason) = await Download(new Publisher().With("/other", Program), "kubectl");

        Assert.StartsWith("dl.k8s.io answers 404 for /release/v1.36.3/", reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Patch_releases_are_cached_side_by_side_with_all_programs_of_their_archives()
    {
        string[] versions = ["v3.6.15", "v3.6.16"];
        foreach (var version in versions)
        {
            var name = $"etcd-{version}-linux-{Architectures.Own.Name()}";
            var archive = Archive([$"{name}/etcd", $"{name}/etcdutl"], Encoding.ASCII.GetBytes(version));
            using var http = new HttpClient(new Publisher().WithChecksumOf("/SHA256SUMS", archive, name + ".tar.gz").With(".tar.gz", archive));
            Assert.Null((await new OfficialDownloads(http, _cache.Path).Download("etcd", version, Ct)).Reason);
        }

        var catalog = new ProgramCatalog(null, _cache.Path, null);

        Assert.Equal(versions, versions.Select(version => File.ReadAllText(catalog.FindVersion("etcdutl", version)!.Path)));
    }

    public void Dispose() => _cache.Dispose();

    private async Task<(FoundProgram? Program, string? Reason)> Download(Publisher publisher, string name)
    {
        using var http = new HttpClient(publisher);
        return await new OfficialDownloads(http, _cache.Path).Download(name, version: null, Ct);
    }

    private static byte[] Archive(string[] entries, byte[] content)
    {
        using var buffer = new MemoryStream();
        using (var gzip = new GZipStream(buffer, CompressionLevel.Fastest, leaveOpen: true))
        using (var tar = new TarWriter(gzip))
        {
            foreach (var entry in entries)
            {
                tar.WriteEntry(new PaxTarEntry(TarEntryType.RegularFile, entry) { DataStream = new MemoryStream(content) });
            }
        }

        return buffer.ToArray();
    }
}
