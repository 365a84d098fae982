using System.Diagnostics;
using System.Security.Cryptography;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Procedures.Sandboxing;
using Daytwo.AgentApi;
using Daytwo.Backup;
using Daytwo.Backup.Manifests;
using Daytwo.Backup.Pipeline;
using Daytwo.Backup.Reading;
using Daytwo.Backup.Verification;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Servers;
using Daytwo.Storage;
using Daytwo.Storage.S3;
using Daytwo.Tests.Support.Receiving;

namespace Daytwo.Cluster.Tests.Restoring;

/// <summary>The real program in a real sandbox. The limits that systemd enforces are tested in a lab.</summary>
public sealed class SandboxTests
{
    private static readonly SnapshotId Id = SnapshotId.Parse("nightly");

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Only_the_snapshot_whose_digest_was_named_is_opened()
    {
        await using var machine = new RestoreMachine();
        using var folder = new ScratchFolder();
        await using var s3 = await S3Server.Start(Programs.RequireS3(), folder.Path, TimeProvider.System, Ct);
        await s3.CreateBucket("backups", Ct);
        var history = new GeneratedHistory("idle cluster");
        var (taken, planted) = (history.Moment(30), history.Moment(20));
        var access = new SnapshotAccess(Id, Store(s3.Url, S3Credentials.Static(s3.AccessKey, s3.Secret)), Key: null)
        {
            Sha256 = Convert.ToHexStringLower(SHA256.HashData(taken)),
        };

        await Replace(access.Store, taken);
        Assert.Equal((30, ""), await machine.Drill(access, Ct));

        await Replace(access.Store, planted);
        var replaced = await Assert.ThrowsAsync<HostException>(() => machine.Drill(access, Ct));
        Assert.Contains("is not the snapshot that the operator took", replaced.Message, StringComparison.Ordinal);
        Assert.Equal(["download", "drill", "download"], machine.Services.Jobs);

        var unproven = await machine.Drill(access with { Sha256 = null }, Ct);
        Assert.Equal(20, unproven.Revision);
        Assert.StartsWith("no digest of the snapshot is recorded", unproven.Warnings, StringComparison.Ordinal);

        // As a download would that the store has taken over.
        await Replace(access.Store, taken);
        machine.Services.BeforeJob = (job, files) => File.WriteAllBytes(files.Shared + (job == "drill" ? "/snapshot.db" : "/other"), planted);
        var swapped = await Assert.ThrowsAsync<HostException>(() => machine.Drill(access, Ct));
        Assert.Contains("so it was not opened", swapped.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Download_has_no_rights_and_sees_no_file_of_the_machine()
    {
        await using var download = await HangingDownload.Start();
        var process = $"/proc/{download.Process}";

        Assert.Matches(@"(?s)Uid:(\t61100){4}\nGid:(\t61100){4}.*Groups:\s*\n.*CapPrm:\t0+\n.*NoNewPrivs:\t1", ProcessTable.Text(process + "/status"));
        Assert.Equal(
            ["hosts", "nsswitch.conf", "resolv.conf"],
            Directory.GetFileSystemEntries(process + "/root/etc").Select(Path.GetFileName).Except(["ld.so.cache"]).Order());
        Assert.All(["/var/lib/daytwo/sandbox", "/run", "/usr/bin", "/sys"], path => Assert.False(Path.Exists($"{process}/root{path}"), path));
        Assert.DoesNotContain("hunter2", ProcessTable.Text(process + "/cmdline") + ProcessTable.Text(process + "/environ"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", 0, "The usual cause is the memory limit of 2929 MiB")]
    [InlineData("""{"result": "{\"size\": 1e99}"}""", 0, "is no result")]
    [InlineData("""{"result": "null"}""", 0, "is no result")]
    [InlineData("""{"result": "{\"size\": 1}"}""", 1 << 20, "larger than 1 MiB")]
    public async Task Job_that_ends_without_a_proper_answer_fails(string answer, int padding, string message)
    {
        await using var download = await HangingDownload.Start();

        await File.WriteAllTextAsync(download.Folder.Answer, answer + new string(' ', padding), Ct);
        using var process = Process.GetProcessById(download.Process);
        process.Kill();

        Assert.Contains(message, await download.Failure(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Job_is_stopped_before_the_disk_is_full()
    {
        await using var download = await HangingDownload.Start();

        download.Machine.Host.Disk = new DiskSpace(FreeBytes: 500 << 20, SizeBytes: 100L << 30, Inodes: null);

        Assert.Contains("stopped at the disk limit: 512 MiB", await download.Failure(), StringComparison.Ordinal);
        await Eventually.True(() => ProcessTable.Text($"/proc/{download.Process}/cmdline").Length == 0);
        Assert.False(download.Machine.Host.Files.HasFolder(Sandbox.Folder));
    }

    [Fact]
    public async Task Job_is_stopped_at_its_limit_of_memory_also_where_the_kernel_has_none()
    {
        await using var download = await HangingDownload.Start();

        foreach (var id in new[] { 70, 71 })
        {
            download.Machine.Host.Run(id, "daytwo-download.service", "daytwo");
            download.Machine.Host.Write($"/proc/{id}/status", "Name:\tdaytwo\nRssAnon:\t 1600000 kB\n");
        }

        Assert.Contains("was stopped at the memory limit of 2929 MiB", await download.Failure(), StringComparison.Ordinal);
    }

    private static S3Settings Store(string url, S3Credentials credentials) => new()
    {
        Address = BucketAddress.Of("backups", ""),
        Region = "us-east-1",
        Endpoint = new Uri(url),
        PathStyle = true,
        Credentials = credentials,
    };

    /// <summary>As anyone can who may write to the bucket: with a manifest that fits.</summary>
    private static async Task Replace(S3Settings settings, byte[] snapshot)
    {
        await using var store = ObjectStores.Open(settings, TimeProvider.System);
        foreach (var stored in await store.List("", Ct).ToListAsync(Ct))
        {
            await store.Delete(stored.Key, Ct);
        }

        var request = new BackupRequest
        {
            Id = Id,
            Source = new FakeSource(snapshot),
            Store = store,
            Trigger = SnapshotTrigger.Manual,
            Verification = VerificationLevel.None,
        };
        Assert.IsType<BackupOutcome.Succeeded>(await new BackupPipeline(TimeProvider.System).Run(request, progress: null, Ct));
    }

    /// <summary>A restore test whose store never answers.</summary>
    private sealed class HangingDownload : IAsyncDisposable
    {
        private readonly LoopbackReceiver _store = new() { Answer = null };
        private readonly CancellationTokenSource _stop = new();
        private Task _drill = Task.CompletedTask;

        public RestoreMachine Machine { get; } = new();

        public JobFolder Folder => new(Machine.Host.Files.Locate(Sandbox.Folder + "/download"));

        public int Process { get; private set; }

        public static async Task<HangingDownload> Start()
        {
            var download = new HangingDownload();
            try
            {
                await download.Begin();
                return download;
            }
            catch
            {
                await download.DisposeAsync();
                throw;
            }
        }

        public async Task<string> Failure() => (await Assert.ThrowsAsync<HostException>(() => _drill)).Message;

        public async ValueTask DisposeAsync()
        {
            await _stop.CancelAsync();
            await _drill.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await Machine.DisposeAsync();
            await _store.DisposeAsync();
            _stop.Dispose();
        }

        private async Task Begin()
        {
            _drill = Machine.Drill(new SnapshotAccess(Id, Store(_store.Url, S3Credentials.Static("id", "hunter2")), Key: null), _stop.Token);
            await await Task.WhenAny(_store.Called, _drill);
            var root = FileStatus.Of(Folder.Root);
            Process = ProcessTable.Read().Single(one => one.Words is [_, _, "sandboxed", ..] && FileStatus.Of($"/proc/{one.Id}/root/.") == root).Id;
        }
    }
}
