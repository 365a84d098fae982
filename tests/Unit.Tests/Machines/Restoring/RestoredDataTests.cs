using System.IO.Compression;
using System.Security.Cryptography;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Restoring;
using static Daytwo.Unit.Tests.Machines.Restoring.RestoringMachine;

namespace Daytwo.Unit.Tests.Machines.Restoring;

/// <summary>How a snapshot that arrives becomes the data and the log of a member.</summary>
public sealed class RestoredDataTests : IAsyncDisposable
{
    private const string Restored = Folder + "/restored", LogFolder = "/wal/restore-one";

    /// <summary>Writes where etcdutl would, and leaves in the data how it was called and the mode of the snapshot.</summary>
    private const string Restorer = """
        #!/bin/sh
        set -eu
        for word; do
          case "${last:-}" in restore) snapshot=$word;; --data-dir) data=$word;; --wal-dir) log=$word;; esac
          last=$word
        done
        mkdir "$data" "$data/member"
        cp "$snapshot" "$data/member/db"
        stat --printf %a "$snapshot" > "$data/member/mode"
        echo "${0##*/} $* " > "$data/member/call"
        if [ -n "${log:-}" ]; then mkdir "$log"; printf new > "$log/0.wal"; fi
        """;

    private static readonly byte[] Snapshot = "the snapshot"u8.ToArray();

    private readonly RestoringMachine _machine = new("etcd");
    private readonly List<string> _said = [];

    public RestoredDataTests() => _machine.Files.Write(ProgramStore.PathOf(Order.Restorer), Restorer, MachineFiles.Executable);

    private string Call => _machine.Files.Read(Restored + "/call")!;

    private RestoreJournal Noted => MemberRestore.ReadJournal(_machine.Files)!;

    [Theory]
    [InlineData("^etcdutl snapshot restore "), InlineData(" --bump-revision 1000000077 "), InlineData(" --mark-compacted ")]
    [InlineData(" --name c0 "), InlineData(" --initial-advertise-peer-urls https://a:1,https://b:1 ")]
    [InlineData(" --initial-cluster c0=https://a:1,c0=https://b:1,c1=https://c:1 "), InlineData(" --initial-cluster-token restore-one ")]
    public async Task Member_is_restored_as_itself_into_a_new_cluster_that_has_forgotten_all_old_revisions(string words)
    {
        _machine.SetUp("etcd", "--name=c0 --initial-advertise-peer-urls=https://a:1,https://b:1");
        var peers = new Dictionary<string, string> { ["c0"] = "https://a:1,https://b:1", ["c1"] = "https://c:1" };

        await Prepare(Order with { Peers = peers, RevisionRaise = 1_000_000_077, Revision = 1_000_000_500 });

        Assert.Matches(words, Call);
    }

    [Theory]
    [InlineData(null, true), InlineData("c1", false)]
    public async Task Hash_of_etcd_is_checked_for_data_of_a_machine_which_no_backup_has_checked(string? host, bool skips)
    {
        await Prepare(Order with { Host = host });

        Assert.Equal(skips, Call.Contains(" --skip-hash-check ", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Prepared_member_keeps_only_the_restored_data_and_nobody_else_could_read_the_snapshot()
    {
        await Prepare();

        Assert.Equal(["restored"], Entries(Folder));
        Assert.Equal(("the snapshot", "600"), (_machine.Files.Read(Restored + "/db"), _machine.Files.Read(Restored + "/mode")));
        Assert.DoesNotContain("--wal-dir", Call, StringComparison.Ordinal);
        Assert.Equal((RestorePhase.Ready, false, 1), (Noted.Phase, Noted.Undo, _said.Count));
    }

    [Fact]
    public async Task Log_in_a_folder_of_its_own_is_restored_beside_the_old_one_until_the_exchange()
    {
        _machine.SetUp("etcd", "--wal-dir=/wal");
        _machine.Test.Write("/wal/0.wal", "old");

        await Prepare();
        Assert.Equal(["restored"], Entries(LogFolder));
        Assert.Equal(("old", "new"), (_machine.Files.Read("/wal/0.wal"), _machine.Files.Read(LogFolder + "/restored/0.wal")));
        await _machine.Restore.Take(new RestoreStepOrder("one", RestoreStep.ExchangeData, Undo: false), _ => { }, default);

        Assert.Equal(("new", "the snapshot"), (_machine.Files.Read("/wal/0.wal"), _machine.Files.Read(Data + "/member/db")));
    }

    [Theory]
    [InlineData("nobody", false, true), InlineData("nobody", true, false), InlineData("", false, false)]
    public async Task User_of_etcd_gets_the_restored_files_and_only_those_folders_that_were_missing(string user, bool exist, bool getsThem)
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "needs root, to give files to someone else");
        _machine.SetUp("etcd", "--wal-dir=/wal");
        _machine.Test.Services.User = user;
        string[] folders = [Data, "/wal"];
        Array.ForEach(exist ? folders : [], _machine.Files.CreatePrivateFolder);

        await Prepare();

        Assert.All(folders, folder => Assert.Equal(getsThem, !IsRoots(folder)));
        Assert.All([Restored + "/db", LogFolder + "/restored/0.wal"], file => Assert.Equal(user.Length == 0, IsRoots(file)));
        Assert.All([Folder, LogFolder], folder => Assert.True(IsRoots(folder)));

        bool IsRoots(string path) => FileStatus.Of(_machine.Files.Locate(path))!.Value.Owner == 0;
    }

    [Fact]
    public async Task Failure_of_etcdutl_is_told_and_gives_back_the_space_on_both_disks()
    {
        _machine.SetUp("etcd", "--wal-dir=/wal");
        _machine.Files.Write(ProgramStore.PathOf(Order.Restorer), Restorer + "\necho fault 17 >&2; exit 1", MachineFiles.Executable);

        var failure = await Assert.ThrowsAsync<HostException>(() => Prepare());

        Assert.Contains("fault 17", failure.Message, StringComparison.Ordinal);
        Assert.Empty(Entries(Data).Concat(Entries("/wal")));
        Assert.Equal(RestorePhase.Preparing, Noted.Phase);
    }

    [Fact]
    public async Task Snapshot_that_breaks_off_gives_back_the_space()
    {
        await using var broken = new BrokenStream();

        await Assert.ThrowsAsync<IOException>(() => _machine.Restore.Prepare(Order, broken, _said.Add, default));

        Assert.Empty(Entries(Data));
    }

    [Theory]
    [InlineData(0, true), InlineData(-1, false)]
    public async Task Large_snapshot_is_unpacked_up_to_its_announced_size_and_its_connection_stays_open(int spare, bool fits)
    {
        var content = new byte[(2 << 20) + 5];
        content[^1] = 7;
        using var packed = new MemoryStream();
        await using (var gzip = new GZipStream(packed, CompressionLevel.Fastest, leaveOpen: true))
        {
            await gzip.WriteAsync(content, CancellationToken.None);
        }

        packed.Position = 0;
        var order = Order with { Digest = Digest(content), UnpackedSize = content.Length + spare };

        var failure = await Record.ExceptionAsync(() => _machine.Restore.Prepare(order, packed, _said.Add, default));

        Assert.Equal((fits ? null : typeof(HostException), true), (failure?.GetType(), packed.CanRead));
        Assert.Equal(fits, _machine.Files.Exists(Restored + "/db"));
        Assert.True(!fits || File.ReadAllBytes(_machine.Files.Locate(Restored + "/db")).AsSpan().SequenceEqual(content));
    }

    public ValueTask DisposeAsync() => _machine.DisposeAsync();

    private static string Digest(byte[] content) => Convert.ToHexStringLower(SHA256.HashData(content));

    private IEnumerable<string?> Entries(string folder) =>
        Directory.GetFileSystemEntries(_machine.Files.Locate(folder)).Select(Path.GetFileName);

    private async Task Prepare(RestoreOrder? order = null)
    {
        using var content = new MemoryStream(Snapshot);
        await _machine.Restore.Prepare((order ?? Order) with { Digest = Digest(Snapshot) }, content, _said.Add, default);
    }

    private sealed class BrokenStream : MemoryStream
    {
        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            throw new IOException();
    }
}
