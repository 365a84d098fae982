using System.Threading.Channels;
using Daytwo.Cloud;
using Daytwo.LocalCloud;

namespace Daytwo.Unit.Tests.LocalCloud.Http;

public sealed class MachineRoomTests : IAsyncLifetime
{
    private readonly FakeTimeProvider _clock = new(new DateTimeOffset(2026, 1, 2, 3, 4, 5, TimeSpan.Zero));
    private readonly Room _room = new();
    private readonly Ec2Model _model;
    private ServedCloud _served = null!;

    public MachineRoomTests() => _model = new Ec2Model(Launches.Subnets, _clock);

    private ICloud Cloud => _served.Client;

    public async ValueTask InitializeAsync() => _served = await ServedCloud.Start(_model, _clock, _room);

    public ValueTask DisposeAsync() => _served.DisposeAsync();

    [Fact]
    public async Task Machine_starts_and_goes_with_its_instance()
    {
        var instance = await Cloud.Start(Launches.Of("t") with { UserData = "#!/bin/sh" });
        Assert.Equal($"start {instance.Id} {instance.PrivateAddress} #!/bin/sh", await _room.Next());

        await Cloud.Start(Launches.Of("t") with { UserData = "#!/bin/sh" });
        await Cloud.Terminate(instance.Id, default);
        Assert.Equal($"stop {instance.Id}", await _room.Next());
    }

    [Fact]
    public async Task Machine_of_an_interrupted_instance_goes_without_a_request()
    {
        var instance = await Cloud.Start(Launches.Of("t", capacity: Capacity.Spot));
        await _room.Next();

        _model.Interrupt(instance.Id);
        _clock.Advance(TimeSpan.FromMinutes(2));

        Assert.Equal($"stop {instance.Id}", await _room.Next());
    }

    [Fact]
    public async Task Instance_whose_machine_does_not_start_ends_and_says_why()
    {
        _room.Failure = "no space left on device";
        var instance = await Cloud.Start(Launches.Of("t"));
        await _room.Next();

        while (_model.Instances[0].State != InstanceState.ShuttingDown)
        {
            await Task.Yield();
        }

        _clock.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal($"stop {instance.Id}", await _room.Next());
        Assert.Equal("Server.InternalError: no space left on device", _model.Instances[0].Reason);
    }

    [Fact]
    public async Task Machines_are_gone_when_the_endpoint_is()
    {
        var instance = await Cloud.Start(Launches.Of("t"));
        await _room.Next();

        await _served.Endpoint.DisposeAsync();

        Assert.Equal($"stop {instance.Id}", await _room.Next());
    }

    private sealed class Room : IMachineRoom
    {
        private readonly Channel<string> _calls = Channel.CreateUnbounded<string>();

        public string? Failure { get; set; }

        public ValueTask<string> Next() => _calls.Reader.ReadAsync();

        public Task Start(Instance instance, string userData, CancellationToken ct)
        {
            _calls.Writer.TryWrite($"start {instance.Id} {instance.PrivateAddress} {userData}".TrimEnd());
            return Failure is null ? Task.CompletedTask : Task.FromException(new IOException(Failure));
        }

        public Task Stop(string id, CancellationToken ct)
        {
            _calls.Writer.TryWrite($"stop {id}");
            return Task.CompletedTask;
        }
    }
}
