using Daytwo.Cloud;
using Microsoft.Extensions.Logging;

namespace Daytwo.LocalCloud.Http;

/// <summary>Starts, reboots and removes machines as their instances do.</summary>
internal sealed partial class RoomFollower(Ec2Model model, IMachineRoom room, ILogger logger) : IAsyncDisposable
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, (Task Started, CancellationTokenSource Ended)> _machines = [];
    private readonly Dictionary<string, int> _reboots = [];
    private readonly List<Task> _stopping = [];

    /// <summary>Does what changed since the last call. Returns at once.</summary>
    public void Follow() => Follow([.. model.Instances.Where(i => i.State is InstanceState.Pending or InstanceState.Running)]);

    /// <summary>Removes all machines.</summary>
    public async ValueTask DisposeAsync()
    {
        Follow([]);
        await Task.WhenAll(_stopping);
    }

    private void Follow(IReadOnlyList<Instance> alive)
    {
        lock (_gate)
        {
            _stopping.RemoveAll(t => t.IsCompleted);
            foreach (var id in _machines.Keys.Except(alive.Select(i => i.Id)).ToList())
            {
                _machines.Remove(id, out var machine);
                _reboots.Remove(id);
                _stopping.Add(Stop(id, machine.Started, machine.Ended));
            }

            foreach (var instance in alive.Where(i => !_machines.ContainsKey(i.Id)))
            {
                var ended = new CancellationTokenSource();
                _machines.Add(instance.Id, (Start(instance, ended.Token), ended));
            }

            foreach (var instance in alive.Where(i => model.Reboots(i.Id) > _reboots.GetValueOrDefault(i.Id)))
            {
                _reboots[instance.Id] = model.Reboots(instance.Id);
                room.Reboot(instance);
            }
        }
    }

    private async Task Start(Instance instance, CancellationToken ended)
    {
        try
        {
            await Task.Run(() => room.Start(instance, model.UserData(instance.Id), ended), ended);
        }
        catch (Exception e)
        {
            if (!ended.IsCancellationRequested)
            {
                NotStarted(instance.Id, e);
                model.Fail(instance.Id, e.Message);
            }
        }
    }

    private async Task Stop(string id, Task started, CancellationTokenSource ended)
    {
        await ended.CancelAsync();
        await started;
        ended.Dispose();
        try
        {
            await room.Stop(id, CancellationToken.None);
        }
        catch (Exception e)
        {
            NotStopped(id, e);
        }
    }

    [LoggerMessage(1, LogLevel.Error, "The machine of {Id} did not start")]
    private partial void NotStarted(string id, Exception error);

    [LoggerMessage(2, LogLevel.Error, "The machine of {Id} was not removed")]
    private partial void NotStopped(string id, Exception error);
}
