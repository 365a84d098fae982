using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Restoring;

namespace Daytwo.Unit.Tests.Machines.Restoring;

public sealed class MemberRestoreTests : IAsyncLifetime
{
    private const string Data = "/var/lib/etcd/member/db";

    /// <summary>Takes the arguments of <c>etcdutl snapshot restore FILE --data-dir DIR …</c>, and refuses what it refuses.</summary>
    private const string Restorer = "#!/bin/sh\n[ ! -e \"$5\" ] && mkdir -p \"$5/member\" && cp \"$3\" \"$5/member/db\"\n";

    private static readonly RestoreStep[] Steps =
        [RestoreStep.CloseApi, RestoreStep.ExchangeData, RestoreStep.StartEtcd, RestoreStep.OpenApi, RestoreStep.Finish];

    private readonly TestMachine _machine = new("c0", new HurriedClock());

    private static RestoreOrder Order { get; } = new()
    {
        Id = "20261222t041500z",
        Snapshot = "newest",
        Digest = Digest("the snapshot"),
        Epoch = 1_797_913_800,
        RevisionRaise = 1_000_000_000,
        Revision = 1_000_000_500,
        Peers = new Dictionary<string, string> { ["c0"] = "https://10.240.0.10:2380" },
        Restorer = Digest(Restorer),
    };

    private MemberRestore Restore => new(_machine.Machine, new ProgramStore(_machine.Files));

    public async ValueTask InitializeAsync()
    {
        _machine.Services.Starts["etcd.service"] =
            "/usr/local/bin/etcd --name=c0 --data-dir=/var/lib/etcd --initial-advertise-peer-urls=https://10.240.0.10:2380";
        _machine.Write(Data, "the old data");
        using var program = new MemoryStream(Encoding.ASCII.GetBytes(Restorer));
        await new ProgramStore(_machine.Files).Add(Order.Restorer, program, CancellationToken.None);
    }

    [Fact]
    public async Task Nothing_stops_before_the_snapshot_is_restored_beside_the_data_and_etcd_starts_before_the_API()
    {
        await Prepare();
        Assert.Equal(("the old data", 0), (_machine.Files.Read(Data), _machine.Services.Started.Count));

        await Take(undo: false);

        Assert.Equal("the snapshot", _machine.Files.Read(Data));
        Assert.Equal(
            [
                "without kube-scheduler.service", "without kube-controller-manager.service", "without kube-apiserver.service",
                "without etcd.service", "etcd.service", "kube-apiserver.service", "kube-controller-manager.service", "kube-scheduler.service",
            ],
            _machine.Services.Started);
        var found = await Restore.Read(CancellationToken.None);
        Assert.Equal((RestorePhase.Finished, true), (found.Restore!.Phase, found.HasDataFromBefore));
    }

    [Fact]
    public async Task Snapshot_that_arrives_in_gzip_is_unpacked()
    {
        await PreparePacked(Packed("the snapshot"));
        await Take(undo: false);

        Assert.Equal("the snapshot", _machine.Files.Read(Data));
    }

    [Theory]
    [InlineData("the snapshot, and much more", 0, "it has more than the 12 bytes that were announced")]
    [InlineData("the snapshot", 9, "the snapshot cannot be unpacked")]
    [InlineData("another one", 0, "was announced, but")]
    public async Task Gzip_with_anything_else_is_refused_and_leaves_nothing(string content, int cut, string expected)
    {
        var before = _machine.Tree("/var/lib/etcd");

        var refusal = await Assert.ThrowsAsync<HostException>(() => PreparePacked(Packed(content)[..^cut]));

        Assert.Contains(expected, refusal.Message, StringComparison.Ordinal);
        Assert.Equal(before, _machine.Tree("/var/lib/etcd"));
    }

    [Fact]
    public async Task Undo_brings_back_the_old_data_and_keeps_what_was_written_since()
    {
        var before = _machine.Tree("/var/lib/etcd/member");
        await Prepare();
        await Take(undo: false);
        _machine.Files.Write(Data, "written since", MachineFiles.Private);

        await Take(undo: true);

        Assert.Equal("the old data", _machine.Files.Read(Data));
        Assert.Equal(before, _machine.Tree("/var/lib/etcd/member"));
        Assert.Equal("written since", _machine.Files.Read(Order.FolderIn("/var/lib/etcd") + "/undone/db"));
        Assert.Equal(RestorePhase.Undone, (await Restore.Read(CancellationToken.None)).Restore!.Phase);
    }

    /// <summary>Everything that is done is announced first: here the machine dies, once for each announcement.</summary>
    [Theory]
    [InlineData(false, "the snapshot")]
    [InlineData(true, "the old data")]
    public async Task Killed_anywhere_the_same_steps_end_in_the_same_data(bool undo, string expected)
    {
        await Prepare();
        if (undo)
        {
            await Take(undo: false);
        }

        for (var steps = 0; ; steps++)
        {
            var left = steps;
            try
            {
                await Take(undo, _ => left = left > 0 ? left - 1 : throw new OperationCanceledException());
                break;
            }
            catch (OperationCanceledException)
            {
                // It starts again below.
            }
        }

        Assert.Equal(expected, _machine.Files.Read(Data));
    }

    /// <summary>The machine lost its power between the two moves, and etcd started without any data when it was back.</summary>
    [Fact]
    public async Task Data_of_an_etcd_that_started_between_two_moves_replaces_neither_old_nor_restored_data()
    {
        await Prepare();
        var folder = _machine.Files.Locate(Order.FolderIn("/var/lib/etcd"));
        Directory.Move(_machine.Files.Locate("/var/lib/etcd/member"), folder + "/before");
        _machine.Write(Data, "empty");

        await Take(undo: false);
        Assert.Equal("the snapshot", _machine.Files.Read(Data));
        await Take(undo: true);
        Assert.Equal("the old data", _machine.Files.Read(Data));
    }

    [Fact]
    public async Task Member_without_data_is_restored_and_has_nothing_to_go_back_to()
    {
        Directory.Delete(_machine.Files.Locate("/var/lib/etcd"), recursive: true);
        await Prepare();

        await Take(undo: false);

        Assert.Equal("the snapshot", _machine.Files.Read(Data));
        Assert.False((await Restore.Read(CancellationToken.None)).HasDataFromBefore);
    }

    /// <summary>A real database, whose etcd has locked it and waits for the others.</summary>
    [Fact]
    public async Task Member_takes_a_snapshot_of_its_own_data_gives_it_to_others_and_restores_it()
    {
        const string database = "/var/lib/etcd/member/snap/db";
        var content = new BoltImage().Bucket("key", [Entries.Put(2, "a"), Entries.Put(3, "b")]).Bucket("meta", Entries.Meta()).Build(digest: false);
        _machine.Write(database, "");
        await File.WriteAllBytesAsync(_machine.Files.Locate(database), content, CancellationToken.None);
        await using var locked = new FileStream(_machine.Files.Locate(database), FileMode.Open, FileAccess.ReadWrite, FileShare.None);
        var found = await Restore.Read(CancellationToken.None);

        var taken = await Restore.TakeSnapshot(Order, _ => { }, CancellationToken.None);
        var read = await Restore.ReadSnapshot(new SnapshotPart(Order.Id, 0), CancellationToken.None);
        var order = Order with { Digest = taken.Digest };
        await Restore.Prepare(order, Stream.Null, _ => { }, CancellationToken.None);

        Assert.Equal((content.Length, 3L, 3L), (found.DataBytes, found.Revision, taken.Revision));
        // As etcd sends it: with a digest of itself at its end.
        Assert.Equal([.. content, .. SHA256.HashData(content)], read);
        Assert.Equal(taken.Digest, Convert.ToHexStringLower(SHA256.HashData(read)));
        Assert.Equal(RestorePhase.Ready, (await Restore.Read(CancellationToken.None)).Restore!.Phase);
        await Assert.ThrowsAsync<HostException>(() => Restore.ReadSnapshot(new SnapshotPart(Order.Id, 0), CancellationToken.None));
    }

    [Fact]
    public async Task Etcd_that_gets_back_too_few_members_is_not_waited_for()
    {
        _machine.Services.Faults = service => service == "etcd.service" && _machine.Files.Read(Data) == "the old data" ? "it sees no leader" : null;
        await Prepare(order: Order with { WithoutQuorum = true });
        await Take(undo: false);

        await Take(undo: true);

        Assert.Equal("the old data", _machine.Files.Read(Data));
        Assert.Contains("at last etcd.service", _machine.Services.Started);
    }

    [Fact]
    public async Task Other_snapshot_than_the_announced_one_is_refused_and_can_be_sent_again()
    {
        var refused = await Assert.ThrowsAsync<HostException>(() => Prepare("something else"));
        await Assert.ThrowsAsync<HostException>(() => Take(undo: false));

        Assert.StartsWith($"a snapshot with the SHA-256 {Order.Digest} was announced, but ", refused.Message, StringComparison.Ordinal);
        Assert.Equal(("the old data", 0), (_machine.Files.Read(Data), _machine.Services.Started.Count));
        await Prepare();
        await Take(undo: false);
        Assert.Equal("the snapshot", _machine.Files.Read(Data));
    }

    /// <summary>Whoever etcd runs as owns the folder around, and could put anything there.</summary>
    [Fact]
    public async Task Link_in_place_of_the_folder_of_a_restore_is_not_followed()
    {
        _machine.Write("/etc/kubernetes/kept", "");
        var target = _machine.Files.Locate("/etc/kubernetes");
        var before = FileStatus.Of(target);
        Directory.CreateSymbolicLink(_machine.Files.Locate(Order.FolderIn("/var/lib/etcd")), target);

        var refused = await Assert.ThrowsAsync<HostException>(() => Prepare());

        Assert.EndsWith("is not a folder that only root can change; remove it, and repeat the command", refused.Message, StringComparison.Ordinal);
        Assert.Equal(before, FileStatus.Of(target));
        Assert.Equal(["kept"], Directory.GetFileSystemEntries(target).Select(Path.GetFileName));
        await Prepare();
    }

    [Fact]
    public async Task Restored_data_belongs_to_the_user_of_etcd_and_is_prepared_in_a_folder_of_roots()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "needs root, to give files to someone else");
        _machine.Services.User = "nobody";
        await Prepare();
        var prepared = FileStatus.Of(_machine.Files.Locate(Order.FolderIn("/var/lib/etcd")))!.Value;

        await Take(undo: false);

        Assert.True(prepared.IsRootsAlone);
        Assert.NotEqual(0u, FileStatus.Of(_machine.Files.Locate(Data))!.Value.Owner);
        Assert.NotEqual(0u, FileStatus.Of(_machine.Files.Locate("/var/lib/etcd/member"))!.Value.Owner);
    }

    [Fact]
    public async Task Restore_that_was_only_prepared_is_forgotten_without_stopping_anything()
    {
        var before = _machine.Tree("/var/lib/etcd");
        await Prepare();

        await Restore.Take(new RestoreStepOrder(Order.Id, RestoreStep.Finish, Undo: true), _ => { }, CancellationToken.None);

        Assert.Equal(before, _machine.Tree("/var/lib/etcd"));
        Assert.Empty(_machine.Services.Started);
    }

    [Theory]
    [InlineData("", "there is no etcd.service: this machine has no etcd member")]
    [InlineData("/usr/bin/etcd --name=c0", "etcd.service does not start etcd with the whole path of its data; set --data-dir to one, so that a restore finds it")]
    [InlineData("/usr/bin/etcd --data-dir=data", "etcd.service does not start etcd with the whole path of its data; set --data-dir to one, so that a restore finds it")]
    [InlineData(
        "/usr/bin/etcd --data-dir=/data --wal-dir=wal",
        "etcd.service starts etcd with --wal-dir=wal; "
        + "a restore needs the whole path of a folder that is neither /data nor in /data/member")]
    public async Task Member_that_cannot_be_restored_says_why(string start, string message)
    {
        _machine.Services.Starts["etcd.service"] = start;

        Assert.Equal(message, (await Assert.ThrowsAsync<HostException>(() => Restore.Read(CancellationToken.None))).Message);
    }

    /// <summary>Templates of installers write the flag always.</summary>
    [Theory]
    [InlineData("--wal-dir= --name=c0")]
    [InlineData("--wal-dir --name=c0")]
    public async Task Empty_folder_for_the_log_is_none(string flags)
    {
        _machine.Services.Starts["etcd.service"] = "/usr/bin/etcd --data-dir=/var/lib/etcd " + flags;

        await Prepare();
        await Take(undo: false);

        Assert.Equal("the snapshot", _machine.Files.Read(Data));
    }

    [Fact]
    public async Task Member_without_flags_about_itself_has_those_that_etcd_assumes()
    {
        _machine.Services.Starts["etcd.service"] = "/usr/bin/etcd --data-dir=/var/lib/etcd";

        var found = await Restore.Read(CancellationToken.None);

        Assert.Equal(("default", "http://localhost:2380"), (found.Name, found.Peers));
    }

    public ValueTask DisposeAsync()
    {
        _machine.Dispose();
        return ValueTask.CompletedTask;
    }

    private static string Digest(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.ASCII.GetBytes(text)));

    private async Task Prepare(string snapshot = "the snapshot", RestoreOrder? order = null)
    {
        using var content = new MemoryStream(Encoding.ASCII.GetBytes(snapshot));
        await Restore.Prepare(order ?? Order, content, _ => { }, CancellationToken.None);
    }

    private static byte[] Packed(string text)
    {
        using var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Fastest))
        {
            gzip.Write(Encoding.ASCII.GetBytes(text));
        }

        return packed.ToArray();
    }

    private async Task PreparePacked(byte[] packed)
    {
        using var content = new MemoryStream(packed);
        await Restore.Prepare(Order with { UnpackedSize = "the snapshot".Length }, content, _ => { }, CancellationToken.None);
    }

    private async Task Take(bool undo, Action<string>? progress = null)
    {
        foreach (var step in Steps)
        {
            await Restore.Take(new RestoreStepOrder(Order.Id, step, undo), progress ?? (_ => { }), CancellationToken.None);
        }
    }
}
