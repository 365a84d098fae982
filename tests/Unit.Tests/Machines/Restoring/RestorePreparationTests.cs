using System.Security.Cryptography;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Restoring;
using static Daytwo.Unit.Tests.Machines.Restoring.RestoringMachine;

namespace Daytwo.Unit.Tests.Machines.Restoring;

public sealed class RestorePreparationTests : IAsyncDisposable
{
    private static readonly byte[] Small = DatabaseOf(("a", [1]));

    private readonly RestoringMachine _machine = new();
    private readonly List<string> _said = [];

    public RestorePreparationTests() => _machine.Write(Database, Small);

    private RestoreJournal? Noted => MemberRestore.ReadJournal(_machine.Files);

    [Theory]
    [InlineData(""), InlineData("../member"), InlineData("one\n")]
    public async Task Id_that_cannot_name_a_folder_is_refused(string id)
    {
        await Assert.ThrowsAsync<HostException>(() => TakeSnapshot(id));

        Assert.Null(Noted);
    }

    [Theory]
    [InlineData(RestorePhase.Preparing, "two", "", false), InlineData(RestorePhase.Ready, "one", "d", false)]
    [InlineData(RestorePhase.Preparing, "one", "", true)]
    [InlineData(RestorePhase.Finished, "two", "d", true), InlineData(RestorePhase.Undone, "two", "d", true)]
    public async Task Next_restore_deletes_only_an_abandoned_preparation(RestorePhase earlier, string next, string digest, bool stays)
    {
        _machine.Note(earlier, Order with { Digest = digest }, undo: true);
        _machine.Test.Write(Folder + "/earlier", "");

        await TakeSnapshot(next);

        Assert.Equal(stays, _machine.Files.Exists(Folder + "/earlier"));
        Assert.Equal((next, RestorePhase.Preparing, false), (Noted!.Order.Id, Noted.Phase, Noted.Undo));
    }

    [Fact]
    public async Task No_restore_begins_while_another_is_unfinished()
    {
        _machine.Note(RestorePhase.Exchanging);

        var refusal = await Assert.ThrowsAsync<HostException>(() => TakeSnapshot("two"));

        Assert.Contains(Order.Snapshot, refusal.Message, StringComparison.Ordinal);
        Assert.Equal(("one", RestorePhase.Exchanging), (Noted!.Order.Id, Noted.Phase));
    }

    [Theory]
    [InlineData(null, typeof(HostException)), InlineData("damaged", typeof(Daytwo.Etcd.Snapshots.SnapshotDamagedException))]
    public async Task Missing_or_damaged_data_gives_no_snapshot_and_leaves_nothing(string? content, Type failure)
    {
        _machine.Files.Delete(Database);
        if (content is not null)
        {
            _machine.Test.Write(Database, content);
        }

        await Assert.ThrowsAsync(failure, () => TakeSnapshot());

        Assert.False(_machine.Files.HasFolder(Folder));
        Assert.Null((await _machine.Restore.Read(default)).StoredRevision);
    }

    [Theory]
    [InlineData(0, 3, 1), InlineData(StandInEtcd.Unavailable, 2, 2)]
    public async Task Snapshot_comes_from_etcd_and_from_its_file_only_when_that_breaks_off(int status, long revision, int announcements)
    {
        var etcd = await _machine.ServeEtcd();
        (etcd.Status, etcd.Database) = (status, DatabaseOf(("a", [1]), ("b", new byte[20_000])));

        var taken = await TakeSnapshot();

        Assert.Equal((revision, announcements), (taken.Revision, _said.Count));
        Assert.Equal((status == 0 ? etcd.Database : Small).Length + SHA256.HashSizeInBytes, taken.Size);
    }

    [Fact]
    public async Task Own_snapshot_is_private_and_replaces_what_an_interrupted_one_has_left()
    {
        var (first, file) = (await TakeSnapshot(), _machine.Files.Locate(Folder + SnapshotRestorer.Snapshot));
        await File.AppendAllTextAsync(file, "left over", CancellationToken.None);

        Assert.Equal(first, await TakeSnapshot());
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(file));
    }

    [Fact]
    public async Task Large_snapshot_is_read_in_parts_and_only_for_its_own_restore()
    {
        var content = new byte[SnapshotPart.Largest + 4096];
        Small.CopyTo(content, 0);
        content[^1] = 7;
        _machine.Write(Database, content);
        await TakeSnapshot();

        Assert.Equal(SnapshotPart.Largest, (await Read("one", 0)).Length);
        var rest = await Read("one", SnapshotPart.Largest);
        Assert.Equal([.. content[SnapshotPart.Largest..], .. SHA256.HashData(content)], rest);
        Assert.Empty(await Read("one", 2 * SnapshotPart.Largest));
        await Assert.ThrowsAsync<HostException>(() => Read("two", 0));

        Task<byte[]> Read(string id, long offset) => _machine.Restore.ReadSnapshot(new SnapshotPart(id, offset), default);
    }

    [Fact]
    public async Task Restore_does_not_begin_without_its_etcdutl()
    {
        var refusal = await Assert.ThrowsAsync<HostException>(Prepare);

        Assert.Contains(Order.Restorer, refusal.Message, StringComparison.Ordinal);
        Assert.Null(Noted);
    }

    [Fact]
    public async Task Own_snapshot_must_be_the_announced_one_too_and_its_refusal_leaves_only_the_folders_of_etcd()
    {
        _machine.SetUp("etcd", "--wal-dir=/wal");
        _machine.Test.Write(ProgramStore.PathOf(Order.Restorer), "");
        var taken = await TakeSnapshot();

        var refusal = await Assert.ThrowsAsync<HostException>(Prepare);

        Assert.Contains(taken.Digest, refusal.Message, StringComparison.Ordinal);
        Assert.False(_machine.Files.HasFolder(Folder));
        Assert.Empty(Directory.GetFileSystemEntries(_machine.Files.Locate("/wal")));
        Assert.Equal(UnixFileMode.None, File.GetUnixFileMode(_machine.Files.Locate("/wal")) & UnixFileMode.OtherRead);
    }

    [Fact]
    public async Task Complete_preparation_keeps_nothing_but_the_restored_data()
    {
        Array.ForEach(["/snapshot.db", "/unfinished/member/db"], path => _machine.Test.Write(Folder + path, ""));
        using var preparation = new RestorePreparation(_machine.Files, Folder);

        await preparation.Complete("/member", "/restored", user: "", default);

        Assert.Equal(["restored"], Directory.GetFileSystemEntries(_machine.Files.Locate(Folder)).Select(Path.GetFileName));
    }

    [Theory]
    [InlineData(RestorePhase.Ready, "one", null, 0, "/own/pods/a"), InlineData(RestorePhase.Ready, "one", "/told", 0, "/told/pods/b")]
    [InlineData(RestorePhase.Ready, "one", null, 1000, null), InlineData(RestorePhase.Ready, "two", null, 0, null)]
    [InlineData(RestorePhase.Preparing, "one", null, 0, null), InlineData(RestorePhase.Exchanging, "one", null, 0, null)]
    public async Task Last_look_passes_only_prepared_data_that_fits(RestorePhase phase, string id, string? prefix, int quota, string? key)
    {
        _machine.SetUp("etcd", $"--quota-backend-bytes={quota}");
        _machine.SetUp("kube-apiserver", "--etcd-prefix=/own");
        _machine.Note(phase, Order with { EtcdPrefix = prefix });
        _machine.Write(Folder + "/restored/snap/db", DatabaseOf(("/own/pods/a", [1]), ("/told/pods/b", [1])));

        var check = _machine.Restore.CheckPrepared(id, default);

        if (key is null)
        {
            await Assert.ThrowsAsync<HostException>(() => check);
            return;
        }

        Assert.Equal(key, Assert.Single((await check).Samples).Key);
    }

    public ValueTask DisposeAsync() => _machine.DisposeAsync();

    private Task<TakenSnapshot> TakeSnapshot(string id = "one") =>
        _machine.Restore.TakeSnapshot(Order with { Id = id }, _said.Add, default);

    private Task Prepare() => _machine.Restore.Prepare(Order, Stream.Null, _said.Add, default);
}
