using System.Security.Cryptography;
using Daytwo.Etcd.Inspection;
using Daytwo.Etcd.Maintenance;
using AlarmAction = Etcdserverpb.AlarmRequest.Types.AlarmAction;
using Rpc = Etcdserverpb;

namespace Daytwo.Unit.Tests.SecondOpinion.Etcd;

public sealed class MaintenanceTests
{
    private readonly Random _random = new(2);

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Defragmenting_frees_as_much_and_snapshots_have_the_same_content()
    {
        await using var etcd = await EtcdClients.Start(Ct);
        await etcd.Fill(_random, 100, Ct);
        await etcd.Ours.Compact((await Status(etcd)).Header.Revision, physical: true, Ct);
        var before = await Status(etcd);

        await etcd.Ours.Defragment(etcd.Endpoint, Ct);
        var after = await Status(etcd);
        await etcd.Theirs.DefragmentAsync(new(), cancellationToken: Ct);

        Assert.InRange(after.DbSize, 1, before.DbSize / 2);
        Assert.InRange((await Status(etcd)).DbSize, after.DbSize * 9 / 10, after.DbSize * 11 / 10);

        // The bytes of two snapshots differ, because etcd commits a transaction for each.
        var (theirs, ours) = (Path.Combine(etcd.Folder, "theirs.db"), Path.Combine(etcd.Folder, "ours.db"));
        await etcd.Theirs.Snapshot(new(), piece => File.AppendAllBytes(theirs, piece.Blob.Span), Ct);
        await using var snapshot = await etcd.Ours.Snapshot(etcd.Endpoint, Ct);
        while (await snapshot.Read(Ct) is { IsEmpty: false } received)
        {
            File.AppendAllBytes(ours, received.Span);
        }

        var (expected, actual) = (SnapshotFile.Inspect(theirs, Ct).Status, SnapshotFile.Inspect(ours, Ct).Status);
        Assert.Equal((expected.Hash, expected.Revision), (actual.Hash, actual.Revision));
        Assert.Equal(after.Header.Revision, snapshot.Revision);
        Assert.Equal(Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(ours))), snapshot.Digests!.File);
    }

    [Fact]
    public async Task Status_and_alarms_are_the_same_while_alarms_come_and_go()
    {
        await using var etcd = await EtcdClients.Start(Ct);
        await etcd.Fill(_random, 20, Ct);
        ulong[] members = [(await Status(etcd)).Header.MemberId, 1, ulong.MaxValue];
        var raised = new List<Alarm>();
        for (var i = 0; i < 40; i++)
        {
            var alarm = new Alarm(_random.OneOf(members), _random.OneOf(AlarmType.NoSpace, AlarmType.Corrupt));
            if (_random.OneIn(2))
            {
                await TheirAlarms(etcd, AlarmAction.Activate, alarm);
            }
            else
            {
                Assert.Equal(raised.Where(other => other == alarm), await etcd.Ours.Disarm(alarm, Ct));
                Assert.Empty(await TheirAlarms(etcd, AlarmAction.Deactivate, alarm));
            }

            raised = await TheirAlarms(etcd, AlarmAction.Get, default);
            Assert.Equal(raised, Sorted(await etcd.Ours.Alarms(Ct)));
            var (theirs, ours) = await WhileUnchanged(() => Status(etcd), () => etcd.Ours.Status(etcd.Endpoint, Ct).AsTask());
            AssertSame(theirs, ours);
            Assert.Equal(raised, Sorted(ours.Alarms));
        }
    }

    private static void AssertSame(Rpc.StatusResponse theirs, MemberStatus ours)
    {
        var header = theirs.Header;
        Assert.Equal((header.ClusterId, header.MemberId, header.Revision), (ours.ClusterId, ours.MemberId, ours.Revision));
        Assert.Equal((theirs.Version, theirs.StorageVersion), (ours.Version, ours.StorageVersion));
        Assert.Equal((theirs.Leader, theirs.IsLearner), (ours.Leader, ours.IsLearner));
        Assert.Equal((theirs.RaftTerm, theirs.RaftIndex, theirs.RaftAppliedIndex), (ours.RaftTerm, ours.RaftIndex, ours.RaftAppliedIndex));
        Assert.Equal((theirs.DbSize, theirs.DbSizeInUse), (ours.DatabaseBytes, ours.DatabaseBytesInUse));
        Assert.Equal(theirs.DbSizeQuota, ours.DatabaseQuotaBytes);
        Assert.Equal(theirs.Errors, ours.Errors.Order(StringComparer.Ordinal));
    }

    /// <summary>etcd writes in the background, so our answer counts when theirs is the same before and after it.</summary>
    private static async Task<(TTheirs, TOurs)> WhileUnchanged<TTheirs, TOurs>(Func<Task<TTheirs>> theirs, Func<Task<TOurs>> ours)
    {
        for (var attempt = 0; attempt < 20; attempt++)
        {
            var (before, between, after) = (await theirs(), await ours(), await theirs());
            if (Equals(before, after))
            {
                return (before, between);
            }
        }

        throw new InvalidOperationException("etcd's answer changed 20 times without a write");
    }

    private static async Task<Rpc.StatusResponse> Status(EtcdClients etcd)
    {
        var status = await etcd.Theirs.StatusAsync(new(), cancellationToken: Ct);

        // etcd lists alarms in a new order each time.
        var errors = status.Errors.Order(StringComparer.Ordinal).ToList();
        status.Errors.Clear();
        status.Errors.Add(errors);
        return status;
    }

    private static async Task<List<Alarm>> TheirAlarms(EtcdClients etcd, AlarmAction action, Alarm alarm)
    {
        var request = new Rpc.AlarmRequest { Action = action, MemberID = alarm.MemberId, Alarm = (Rpc.AlarmType)alarm.Type };
        var answer = await etcd.Theirs.AlarmAsync(request, cancellationToken: Ct);
        return Sorted(answer.Alarms.Select(a => new Alarm(a.MemberID, Enum.Parse<AlarmType>($"{a.Alarm}", ignoreCase: true))));
    }

    private static List<Alarm> Sorted(IEnumerable<Alarm> alarms) => [.. alarms.OrderBy(alarm => (alarm.MemberId, alarm.Type))];
}
