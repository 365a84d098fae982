using System.Text;
using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Scheduling;
using Daytwo.Simulation.Services;

namespace Daytwo.Simulation.Machines;

/// <summary>The units of a machine, and the commands systemctl and systemd-run.</summary>
internal sealed class Systemd(Computer computer)
{
    private readonly SortedDictionary<string, Unit> _units = new(StringComparer.Ordinal);

    public IEnumerable<Unit> Units => _units.Values;

    public IEnumerable<Daemon> Daemons => _units.Values.Select(unit => unit.Daemon).OfType<Daemon>();

    /// <summary>systemd reads a unit that it has not seen yet, and otherwise waits for 'daemon-reload'.</summary>
    public Unit this[string name]
    {
        get
        {
            name = name.Contains('.', StringComparison.Ordinal) ? name : name + (IsPod(name) ? ".pod" : ".service");
            if (!_units.TryGetValue(name, out var unit))
            {
                _units[name] = unit = new Unit(computer, name);
            }

            unit.File ??= UnitFile.Read(computer.Disk, name);
            return unit;
        }
    }

    public void Boot()
    {
        ReadUnits();
        foreach (var unit in Wanted())
        {
            computer.Init.Start(this[unit].Start);
        }
    }

    public void LosePower() => Array.ForEach([.. Units], unit => unit.LosePower());

    public async Task StopAll()
    {
        await Task.WhenAll(Units.Where(unit => !unit.Name.StartsWith("etcd.", StringComparison.Ordinal)).ToArray()
            .Select(unit => unit.Stop(computer.Init)));
        await this["etcd"].Stop(computer.Init);
    }

    /// <summary>Runs in the process 1, so a job goes on when its caller dies.</summary>
    public async Task<Output> Control(Process caller, string[] words)
    {
        var options = words.Where(word => word.StartsWith("--", StringComparison.Ordinal)).ToArray();
        var units = words.Skip(1).Except(options).Select(name => this[name]).ToArray();
        switch (words[0])
        {
            case "show":
                return string.Join('\n', units.Select(unit => options[0].Contains("ExecStart") ? ShowStart(unit) : ShowState(unit)));
            case "list-dependencies":
                return string.Join('\n', Wanted().Prepend("default.target")) + "\n";
            case "daemon-reload":
                ReadUnits();
                return "";
            case "reset-failed":
                return "";
            case "reboot":
                computer.Reboot(caller);
                return "";
            default:
                computer.World.Journal.Detail(caller, "systemctl " + string.Join(' ', words));
                if (units.FirstOrDefault(unit => unit.IsPod) is { } pod)
                {
                    return Output.Failure($"Unit {pod.Name} not found.");
                }

                var results = await Task.WhenAll(units.Select(unit => Change(caller, words[0], options, unit)));
                return results.All(result => result) ? "" : Output.Failure($"Job for {units[0].Name} failed.");
        }
    }

    /// <summary>Starts a unit that has no file.</summary>
    public async Task<Output> RunTransient(string[] words)
    {
        var unit = this[words.First(word => word.StartsWith("--unit=", StringComparison.Ordinal))["--unit=".Length..]];
        if (unit.Daemon is not null)
        {
            return Output.Failure($"Unit {unit.Name} was already loaded or has a fragment file.");
        }

        unit.File = new UnitFile("ExecStart=" + string.Join(' ', words.SkipWhile(word => word != "--").Skip(1)));
        await unit.Start();
        return "";
    }

    private bool IsPod(string program) => computer.HasStaticPods && Manifest.Programs.Contains(program);

    private IEnumerable<string> Wanted() => computer.Disk.List("/etc/systemd/system/multi-user.target.wants").Select(Path.GetFileName)!;

    private void ReadUnits()
    {
        foreach (var unit in Units)
        {
            unit.File = UnitFile.Read(computer.Disk, unit.Name);
        }
    }

    private async Task<bool> Change(Process caller, string verb, string[] options, Unit unit)
    {
        switch (verb)
        {
            case "enable":
                computer.Disk.Link(unit.WantedPath, UnitFile.PathOf(computer.Disk, unit.Name) ?? "/dev/null");
                return true;
            case "disable":
                computer.Disk.Delete(unit.WantedPath);
                await unit.Stop(caller);
                return true;
            case "start" when options.Contains("--no-block"):
                computer.Init.Start(unit.Start);
                return true;
            case "start":
                return await unit.Start();
            case "stop":
                await unit.Stop(caller);
                return true;
            case "reload" or "reload-or-restart" when unit.Daemon is Haproxy balancer:
                balancer.ReadConfiguration();
                return true;
            case "reload":
                return false;
            case "restart" or "reload-or-restart":
                await unit.Stop(caller);
                return await unit.Start();
            case "kill":
                if (unit.Daemon is { } daemon)
                {
                    computer.World.Safety.Stopping(caller, daemon);
                    daemon.Exit("killed");
                }

                return true;
            default:
                throw new NotSupportedException($"'systemctl {verb}' is not simulated");
        }
    }

    private static string ShowState(Unit unit)
    {
        var (active, sub) = unit.State switch
        {
            UnitState.Starting => ("activating", "start"),
            UnitState.Active => ("active", "running"),
            UnitState.Stopping => ("deactivating", "stop-sigterm"),
            UnitState.AwaitingRestart => ("activating", "auto-restart"),
            UnitState.Failed => ("failed", "failed"),
            _ => ("inactive", "dead"),
        };
        return $"MainPID={unit.ProcessId}\nNRestarts={unit.Restarts}\nUser=\nActiveState={active}\nSubState={sub}\n"
            + $"UnitFileState={(unit.IsEnabled ? "enabled" : "disabled")}\n";
    }

    private string ShowStart(Unit unit)
    {
        var shown = new StringBuilder("User=\n");
        if (unit.File is not { Command: [var program, ..] command } file)
        {
            return shown.ToString();
        }

        var isEdited = UnitFile.Read(computer.Disk, unit.Name)?.Text != file.Text;
        shown.Append("ExecStart={ path=").Append(program).Append(" ; argv[]=").AppendJoin(' ', command)
            .Append(" ; ignore_errors=no ; start_time=[n/a] }\nEnvironment=").AppendJoin(' ', file["Environment"])
            .Append("\nNeedDaemonReload=").Append(isEdited ? "yes\n" : "no\n");
        foreach (var path in file["EnvironmentFile"])
        {
            shown.Append("EnvironmentFiles=").Append(path.TrimStart('-')).Append(" (ignore_errors=yes)\n");
        }

        return shown.ToString();
    }
}
