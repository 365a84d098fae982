using System.Net;
using Daytwo.Cloud;
using Daytwo.Cloud.Aws;
using Daytwo.Cloud.Notices;
using Daytwo.LocalCloud;
using Daytwo.LocalCloud.Faults;
using Daytwo.LocalCloud.Http;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.LocalCloud.Http;

public sealed class SqsNoticesTests : IAsyncLifetime
{
    private readonly FakeTimeProvider _clock = new(new DateTimeOffset(2026, 1, 2, 3, 4, 5, TimeSpan.Zero));
    private readonly ScriptedFaults _faults = new();
    private readonly Ec2Model _model;
    private readonly Ec2Endpoint _endpoint;
    private SqsNotices _notices = null!;

    public SqsNoticesTests()
    {
        _model = new Ec2Model(Launches.Subnets, _clock, _faults);
        _endpoint = new Ec2Endpoint(new IPEndPoint(IPAddress.Loopback, 0), _model, _clock, NullLoggerFactory.Instance);
    }

    public async ValueTask InitializeAsync()
    {
        await _endpoint.Start(default);
        _notices = new SqsNotices(_endpoint.Queue, new AwsSettings { Key = new AwsKey("key", "secret") }, notUnderstood: null);
    }

    public async ValueTask DisposeAsync()
    {
        _notices.Dispose();
        await _endpoint.DisposeAsync();
    }

    [Fact]
    public async Task Life_of_a_spot_instance_is_told_in_order()
    {
        var start = _clock.GetUtcNow();
        var id = (await _model.Start(Launches.Of("t", capacity: Capacity.Spot))).Id;
        _clock.Advance(TimeSpan.FromMinutes(1));
        _model.Interrupt(id);
        _clock.Advance(TimeSpan.FromMinutes(3));

        Assert.Equal(
            [
                new SpotNotice.StateChange(id, start, InstanceState.Pending),
                new SpotNotice.StateChange(id, start.AddSeconds(5), InstanceState.Running),
                new SpotNotice.Interruption(id, start.AddMinutes(1)),
                new SpotNotice.StateChange(id, start.AddMinutes(3), InstanceState.ShuttingDown),
                new SpotNotice.StateChange(id, start.AddMinutes(3).AddSeconds(20), InstanceState.Terminated),
            ],
            await Take(5));
    }

    [Fact]
    public async Task Notice_comes_again_until_the_next_is_asked_for()
    {
        await _model.Start(Launches.Of("t"));
        _clock.Advance(TimeSpan.FromSeconds(5));

        var first = Assert.Single(await Take(1));
        _clock.Advance(TimeSpan.FromMinutes(2));

        var both = await Take(2);
        Assert.Equal(first, both[0]);
        _clock.Advance(TimeSpan.FromMinutes(2));
        Assert.Equal(both[1], Assert.Single(await Take(1)));
    }

    [Fact]
    public async Task Notice_that_was_handled_but_not_deleted_is_not_returned_again()
    {
        await _model.Start(Launches.Of("t"));
        _clock.Advance(TimeSpan.FromSeconds(5));
        _faults.Add("DeleteMessage", Fault.Internal);

        var failure = await Assert.ThrowsAsync<CloudException>(() => Take(2));
        Assert.True(failure.IsTransient);
        _clock.Advance(TimeSpan.FromMinutes(2));

        Assert.Equal(InstanceState.Running, Assert.IsType<SpotNotice.StateChange>(Assert.Single(await Take(1))).State);
    }

    [Fact]
    public async Task Missing_right_is_named()
    {
        _faults.Add("ReceiveMessage", new Fault.Refused("AccessDenied", "Access to the resource is denied.", HttpStatusCode.Forbidden));

        var refusal = await Assert.ThrowsAsync<CloudException>(() => Take(1));

        Assert.Equal(
            $"SQS did not return notices from {_endpoint.Queue}: AccessDenied (Access to the resource is denied). "
            + "Allow this identity sqs:ReceiveMessage and sqs:DeleteMessage.",
            refusal.Message);
    }

    private async Task<IReadOnlyList<SpotNotice>> Take(int count)
    {
        var taken = new List<SpotNotice>();
        await foreach (var notice in _notices.Read(default))
        {
            taken.Add(notice);
            if (taken.Count == count)
            {
                break;
            }
        }

        return taken;
    }
}
