using Daytwo.Operator.EtcdBackups.Observation;
using Daytwo.Operator.EtcdBackups.Operations;
using Daytwo.Runtime;
using Daytwo.Runtime.Election;
using Daytwo.Runtime.Machines;
using Daytwo.Unit.Tests.Operator.EtcdBackups.Model;

namespace Daytwo.Unit.Tests.Operator.EtcdBackups.Operations;

public sealed class StoreJobsTests : IDisposable
{
    private static readonly ObjectKey Key = new("nightly");
    private static readonly StoreContent Content = new ModelStore().Content(DateTimeOffset.UnixEpoch);
    private readonly StoreJobs _stores = new(TimeProvider.System, LeaderFence.Open(new MonotonicClock(TimeProvider.System)));
    private readonly SemaphoreSlim _changed = new(0);

    public StoreJobsTests() => _stores.Changed = _ => _changed.Release();

    public void Dispose() => _changed.Dispose();

    [Fact]
    public async Task Store_is_known_after_a_listing_and_stale_after_a_run()
    {
        await Run(_ => Task.FromResult(Content));
        Assert.Equal((Content, false), (_stores.Look("uid").Content, _stores.Look("uid").Stale));

        _stores.Stored("uid");
        Assert.Equal((Content, true), (_stores.Look("uid").Content, _stores.Look("uid").Stale));
    }

    [Fact]
    public async Task Failures_are_counted_until_a_job_succeeds()
    {
        for (var count = 1; count <= 2; count++)
        {
            await Run(_ => throw new Daytwo.Storage.StoreException(Daytwo.Storage.StoreFailure.Unreachable, "gone"));
            Assert.Equal((count, "StoreUnreachable"), (_stores.Look("uid").Fault!.Count, _stores.Look("uid").Fault!.Reason));
        }

        await Run(_ => Task.FromResult(Content));
        Assert.Null(_stores.Look("uid").Fault);
    }

    [Fact]
    public async Task Nothing_starts_without_leadership_or_after_the_end()
    {
        var follower = new StoreJobs(TimeProvider.System, new LeaderFence(new MonotonicClock(TimeProvider.System)));
        await _stores.End();

        Assert.All([follower, _stores], s =>
            Assert.False(s.Start(Key, "uid", StoreWork.Listing, _ => Task.FromResult(Content))));
    }

    private async Task Run(Func<CancellationToken, Task<StoreContent>> job)
    {
        Assert.True(_stores.Start(Key, "uid", StoreWork.Listing, job));
        await _changed.WaitAsync(TestContext.Current.CancellationToken);
    }
}
