using Daytwo.Simulation.Machines;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Kubernetes;

/// <summary>What one run of kubelet does for one manifest. The pod outlives it, but the pauses between crashes do not.</summary>
internal sealed class StaticPod(Process kubelet, string program)
{
    private readonly Computer _computer = kubelet.Computer!;
    private TimeSpan _nextStart;
    private int _crashes;

    private Unit Container => _computer.Systemd[program];

    private string Group => $"/kubepods.slice/kubepods-pod{Container.Manifest!.Uid}.slice";

    /// <summary>Ends the pod whose manifest has gone or changed, and starts the one that is there.</summary>
    public async Task Sync()
    {
        var wanted = Manifest.Read(_computer.Disk, program);
        if (Container.Manifest is not null && Container.Manifest != wanted)
        {
            await End();
        }
        else if (wanted is not null && Container.Daemon is null && _computer.World.Scheduler.Now >= _nextStart)
        {
            Start(wanted);
        }
    }

    /// <summary>The judges take the end for the act of whoever can have moved the manifest, and a crash may hit it meanwhile.</summary>
    private async Task End()
    {
        var mover = _computer.Processes.LastOrDefault(process => process.IsDaytwo) ?? kubelet;
        var ending = Container.Stop(mover);
        _computer.World.Crashes.Step(mover, $"waits while {program} ends");
        await ending;
        await kubelet.Sleep(1);
        _computer.Processes.FirstOrDefault(process => process.Name == "pause of " + program)?.Kill();
        (Container.Manifest, _crashes, _nextStart) = (null, 0, TimeSpan.Zero);
        _computer.World.Crashes.Step(mover, $"waits after {program} has ended");
    }

    private void Start(Manifest manifest)
    {
        if (Container.Manifest is null)
        {
            Container.Manifest = manifest;
            _computer.Publish(_computer.Spawn("pause of " + program), Group + "/pause.scope", ["/pause"]);
        }

        var logs = $"/var/log/pods/kube-system_{program}-{_computer.Name}_{manifest.Uid}/{program}";
        var log = $"{logs}/{_computer.Disk.List(logs).Count()}.log";
        WriteLog(log, "starting");
        var daemon = Container.StartContainer(Group + "/main.scope");
        var startedAt = _computer.World.Scheduler.Now;
        daemon.Process.AtEnd(() =>
        {
            WriteLog(log, daemon.LastWords);
            var now = _computer.World.Scheduler.Now;
            _crashes = now - startedAt > TimeSpan.FromMinutes(10) ? 0 : _crashes;
            _nextStart = now + TimeSpan.FromSeconds(_crashes == 0 ? 0 : Math.Min(300, 5 << Math.Min(_crashes, 6)));
            _crashes++;
        });
    }

    private void WriteLog(string path, string line)
    {
        _computer.Disk.Write(path, $"time stderr F {line}\n");
        File.SetLastWriteTimeUtc(_computer.Disk.Root + path, _computer.World.Scheduler.Date.UtcDateTime);
    }
}
