using System.Globalization;
using Daytwo.Simulation.Judges;
using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.Scheduling;
using Daytwo.Simulation.Services;

namespace Daytwo.Simulation.Accidents;

/// <summary>Causes the accidents of a story, and ends each after the seconds that its last word gives.</summary>
internal sealed class Mishaps(World world)
{
    private readonly Process _fate = new(world, null, "accident");
    private readonly List<Action> _repairs = [];

    /// <returns>False if the words name no accident.</returns>
    public bool TryCause(string[] words)
    {
        if (Lasting(words) is var (cause, repair))
        {
            Last(words, Number(words[^1]), cause, repair);
            return true;
        }

        switch (words)
        {
            case ["crash-operator", var steps]:
                world.Crashes.Arm(OperatorContainer.Runs, Number(steps), step => step.Process.Kill());
                return true;
            case ["crash-agent", var machine, var steps]:
                world.Crashes.Arm(process => IsAgentOf(machine, process), Number(steps), step => step.Process.Kill());
                return true;
            case ["power-cut", var machine, var steps]:
                world.Crashes.Arm(process => IsAgentOf(machine, process), Number(steps), _ => TryCause(["power-off", machine, "20"]));
                return true;
            case ["at-step", var steps, var accident]:
                world.Crashes.Arm(_ => true, Number(steps), step => Hit(step, accident));
                return true;
            case ["store-loses", _] when world.HasKit:
                // Together with the machines it would take all that a cluster can come back from.
                return true;
            case ["store-loses", var what]:
                world.Store.Lose(isEverything: what == "everything");
                return true;
            case ["lose-disk", var machine]:
                LoseDisk(world[machine]);
                return true;
            case ["lose-control-plane"]:
                LoseControlPlane();
                return true;
            case ["reclaim", var machine]:
                world[machine].HitAt = world.Scheduler.Now;
                world[machine].IsReclaimed = true;
                world.Ec2.Model.Interrupt(world[machine].Instance!);
                return true;
            case ["delete-settings"]:
                DeleteSettings();
                return true;
            case ["publish", var package]:
                world.Archive.Publish(package);
                return true;
            case ["idle-days", var days]:
                Idle(TimeSpan.FromDays(Number(days)));
                return true;
            default:
                return false;
        }
    }

    /// <summary>Repairs all that is still broken.</summary>
    public async Task End()
    {
        world.Crashes.Disarm();
        Array.ForEach([.. _repairs], repair => repair());
        world.Journal.Tell("story", "the accidents have ended");
        await _fate.Sleep(1);
    }

    private static int Number(string word) => int.Parse(word, CultureInfo.InvariantCulture);

    private static bool IsAgentOf(string machine, Process process) =>
        process.IsDaytwo && process.Computer?.Name == machine && !OperatorContainer.Runs(process);

    private (Action Cause, Action Repair)? Lasting(string[] words) => words switch
    {
        ["power-off", var name, _] => (world[name].PowerOff, world[name].PowerOn),
        ["cut-off", var name, _] => Switch(isOn => world[name].IsCutOff = isOn),
        ["split", var name, _] => Switch(isOn => world[name].IsSplitOff = isOn),
        ["full-disk", var name, _] => Switch(isOn => world[name].Disk.IsFull = isOn),
        ["bad-packages", var name, _] => Switch(isOn => world[name].Packages.ScriptsFail = isOn),
        ["wrong-clock", var name, var seconds, _] =>
            Switch(isOn => world[name].ClockError = TimeSpan.FromSeconds(isOn ? Number(seconds) : 0)),
        // Nobody can stop a container for long: kubelet starts it again.
        ["stop", var name, var unit, _] when world[name].Systemd[unit] is { IsPod: true } pod => Switch(isOn => LetCrash(pod, isOn)),
        ["stop", var name, var unit, _] => (() => On(name, () => world[name].Systemd[unit].Stop(_fate)), () => Start(name, unit)),
        ["freeze", var name, var unit, _] => Switch(world[name].Systemd[unit].Freeze),
        ["crash-loop", var name, var unit, _] => Switch(isOn => LetCrash(world[name].Systemd[unit], isOn)),
        ["stale-watches", var name, _] => Switch(isOn => MakeStale(name, isOn)),
        ["store-down", _] => Switch(isOn => world.Store.IsDown = isOn),
        ["store-refuses", _] => Switch(isOn => world.Store.Refuses = isOn),
        ["store-garbles", _] => Switch(world.Store.Garble),
        ["no-boot", var name, _] => (() => world[name].FailsToBoot = true, () => LetBoot(world[name])),
        ["ec2-down", _] => Switch(isOn => world.Ec2.IsDown = isOn),
        ["ec2-full", _] => Switch(isOn => world.Ec2.IsFull = isOn),
        ["ec2-loses-answers", _] => Switch(isOn => world.Ec2.LosesAnswers = isOn),
        ["no-operator", _] => Switch(isOn => ScaleOperator(isOn ? 0 : 2)),
        _ => null,
    };

    private static (Action, Action) Switch(Action<bool> set) => (() => set(true), () => set(false));

    private static void LetBoot(Computer machine)
    {
        machine.FailsToBoot = false;
        machine.PowerOn();
    }

    private static void LetCrash(Unit unit, bool isOn)
    {
        unit.FailsToStart = isOn;
        if (isOn)
        {
            unit.Daemon?.Exit("panic: runtime error");
        }
    }

    /// <summary>The accident strikes the process that takes the step, or the machine on which the step works.</summary>
    private void Hit(TakenStep step, string accident)
    {
        if (accident is "store-down" or "no-operator")
        {
            TryCause([accident, "60"]);
        }
        else if (accident == "crash" || step.Machine is null)
        {
            // Whatever befalls the person's computer ends the command.
            step.Process.Kill();
        }
        else
        {
            TryCause([accident, step.Machine.Name, "60"]);
        }
    }

    private void Last(string[] words, int seconds, Action cause, Action repair)
    {
        if (words is [not ("bad-packages" or "no-boot"), var machine, _, ..])
        {
            world[machine].HitAt = world.Scheduler.Now;
        }

        cause();
        world.Network.NoteChange();
        _repairs.Add(Repair);
        _fate.After(TimeSpan.FromSeconds(seconds), Repair);

        void Repair()
        {
            if (_repairs.Remove(Repair))
            {
                world.Journal.Tell("over", string.Join(' ', words));
                repair();
                world.Network.NoteChange();
            }
        }
    }

    /// <summary>A cluster that has lost most of its members needs a restore, which only 'lose-control-plane' asks for.</summary>
    private void LoseDisk(Computer machine)
    {
        var controllers = world.Members.Count(one => one is { Role: Role.Controller, IsBlank: false });
        var hasSuccessor = !world.IsAdopted || (machine.Role != Role.Worker && IsSaved());
        if (machine.Service == Service.Member && hasSuccessor && (machine.Role != Role.Controller || controllers == 3))
        {
            machine.LoseDisk();
        }
    }

    private void LoseControlPlane()
    {
        if (IsSaved())
        {
            Array.ForEach([.. world.Members.Where(one => one.Role == Role.Controller)], machine => machine.LoseDisk());
        }
    }

    /// <summary>Whether the EtcdBackup says that the kit would bring the cluster back. The recovery then holds it to its word.</summary>
    private bool IsSaved()
    {
        var backup = world.Cluster?.Find(Collections.Backups, null, People.Installation.Backup)?.Value;
        var isSaved = backup.At("spec.schedule") is not null && !backup.Is("spec.suspend")
            && backup.Items("status.machines.files").Count() == world.Members.Count(one => one.Role != Role.Worker)
            && (backup.At("status.machines.problem") ?? backup.At("status.machines.kitProblem")) is null;
        if (!isSaved)
        {
            world.Journal.Tell("story", "nothing is lost, since no kit is known to be current");
        }

        return isSaved;
    }

    /// <summary>Ends a week before the first certificate does: no story asks for the rescue of a cluster that has stopped.</summary>
    private void Idle(TimeSpan wanted)
    {
        var left = world.Computers.Min(Certificates.FirstEnd) - TimeSpan.FromDays(7) - world.Scheduler.Date;
        if (left > TimeSpan.Zero)
        {
            // All Leases look old then.
            Array.ForEach([.. world.Computers], machine => machine.HitAt = world.Scheduler.Now);
            world.Scheduler.Jump(wanted < left ? wanted : left.Value);
        }

        if (wanted > TimeSpan.FromDays(100))
        {
            // A jump fires no timer, and in such a time each agent would have renewed its own certificate.
            Array.ForEach([.. world.Running<AgentDaemon>()], agent => agent.Process.Kill());
        }
    }

    private void DeleteSettings()
    {
        if (world.Cluster is { } cluster && cluster.Find("configmaps", "default", People.Installation.Settings) is { } settings)
        {
            cluster.Delete(settings);
        }
    }

    private void On(string machine, Func<Task> work) => world[machine].Init.Start(work);

    private void Start(string machine, string unit) => On(machine, world[machine].Systemd[unit].Start);

    private void MakeStale(string machine, bool isStale)
    {
        foreach (var server in world[machine].Systemd.Daemons.OfType<ApiServer>())
        {
            server.HasStaleWatches = isStale;
        }
    }

    /// <summary>In every copy of the data, so that a restore or its undo does not outlast the repair.</summary>
    private void ScaleOperator(int replicas)
    {
        foreach (var objects in world.EtcdClusters.Values.Select(cluster => cluster.Objects))
        {
            var path = ApiObjects.PathOf("deployments.apps", "daytwo-system") + "/daytwo-operator";
            objects.Send(HttpMethod.Patch, path, $$$"""{"spec": {"replicas": {{{replicas}}} }}""", "application/merge-patch+json");
        }
    }
}
