using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Scheduling;
using Daytwo.Simulation.Services;

namespace Daytwo.Simulation.Machines;

internal enum UnitState
{
    Inactive,
    Starting,
    Active,
    Stopping,
    AwaitingRestart,
    Failed,
}

/// <summary>One service of systemd, or the container of a static pod, from its start to its end.</summary>
internal sealed class Unit(Computer computer, string name)
{
    private static readonly TimeSpan StartLimit = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan StopLimit = TimeSpan.FromSeconds(90);

    public string Name => name;

    /// <summary>Null if systemd knows no such unit.</summary>
    public UnitFile? File { get; set; }

    /// <summary>What the static pod was made from; null while there is none.</summary>
    public Manifest? Manifest { get; set; }

    public bool IsPod => name.EndsWith(".pod", StringComparison.Ordinal);

    public UnitState State { get; private set; }

    public Daemon? Daemon { get; private set; }

    /// <summary>The release that it last started with, also while it does not run.</summary>
    public string? LastVersion { get; private set; }

    public int ProcessId { get; private set; }

    public int Restarts { get; private set; }

    /// <summary>Counts all starts, also across reboots.</summary>
    public int Starts { get; private set; }

    public string Log { get; private set; } = "";

    /// <summary>An accident: its program exits at every start.</summary>
    public bool FailsToStart { get; set; }

    public bool IsEnabled => computer.Disk.Has(WantedPath)
        || (IsPod && computer.Disk.Has(Manifest.PathOf(Path.GetFileNameWithoutExtension(name))));

    public string WantedPath => "/etc/systemd/system/multi-user.target.wants/" + name;

    /// <returns>Whether it has become ready.</returns>
    public async Task<bool> Start()
    {
        await Leave(UnitState.Stopping);
        if (State is not (UnitState.Starting or UnitState.Active))
        {
            Restarts = 0;
            Launch();
        }

        await Leave(UnitState.Starting);
        return State == UnitState.Active;
    }

    public async Task Stop(Process by)
    {
        if (Daemon is { } daemon && State != UnitState.Stopping)
        {
            computer.World.Safety.Stopping(by, daemon);
            State = UnitState.Stopping;
            daemon.Process.Start(daemon.Terminate);
            computer.Init.After(StopLimit, daemon.Process.Kill);
        }

        await Leave(UnitState.Stopping);
        State = Daemon is null ? UnitState.Inactive : State;
    }

    public void Freeze(bool isFrozen)
    {
        if (Daemon?.Process is not { } process)
        {
            return;
        }

        var (from, to) = isFrozen ? (") S", ") T") : (") T", ") S");
        var stat = $"/proc/{ProcessId}/stat";
        computer.Disk.Write(stat, computer.Disk.Read(stat)!.Replace(from, to, StringComparison.Ordinal));
        (isFrozen ? (Action)process.Freeze : process.Thaw)();
        computer.World.Network.NoteChange();
    }

    public void LosePower() => (State, Restarts, Manifest) = (UnitState.Inactive, 0, null);

    /// <summary>Only kubelet calls it, also after a crash.</summary>
    public Daemon StartContainer(string group)
    {
        Starts++;
        var words = Manifest!.Command;
        var image = DownloadSite.Binary(words[0], Manifest.Version);
        return Launch(new Launch(computer, name, words, new Dictionary<string, string>()) { Image = image }, group, new UnitFile(""));
    }

    private async Task Leave(UnitState state)
    {
        while (State == state)
        {
            await computer.Init.Sleep(0.1);
        }
    }

    private void Launch()
    {
        if (File is not { } file)
        {
            (State, Log) = (UnitState.Failed, $"Unit {name} not found.");
            return;
        }

        if (file["AssertPathExists"].Any(path => computer.Disk.Has(path.TrimStart('!')) == path.StartsWith('!')))
        {
            (State, Log) = (UnitState.Inactive, "Assertion failed.");
            return;
        }

        Starts++;
        if (file.Says("Type", "oneshot"))
        {
            State = UnitState.Active;
            RunScript(file.Command);
            return;
        }

        Launch(new Launch(computer, name, file.Command, file.Variables(computer.Disk)), "/system.slice/" + name, file);
    }

    /// <summary>The only script that has an effect here puts a manifest back, and deletes its own unit.</summary>
    private void RunScript(string[] command)
    {
        if (command is ["/bin/sh", .., "sh", var aside, var place, var link, var unit])
        {
            if (!computer.Disk.Has(place) && computer.Disk.Read(aside) is { } manifest)
            {
                computer.Disk.Write(place, manifest);
            }

            Array.ForEach([aside, link, unit], computer.Disk.Delete);
            State = UnitState.Inactive;
        }
    }

    private Daemon Launch(Launch launch, string group, UnitFile file)
    {
        var daemon = Daemon = Daemons.Create(launch);
        LastVersion = $"{daemon.Version}";
        var environment = string.Join('\0', launch.Variables.Select(variable => $"{variable.Key}={variable.Value}"));
        // env replaces itself with the program that it is given.
        var words = launch.Words.SkipWhile(word => word == "env" || word.Contains('=', StringComparison.Ordinal));
        ProcessId = computer.Publish(daemon.Process, group, words, environment);
        State = file.Says("Type", "notify") ? UnitState.Starting : UnitState.Active;
        computer.World.Journal.Detail(computer, $"starts {name} {daemon.Version}");
        daemon.Process.AtEnd(() => NoteEnd(daemon, file));
        daemon.Process.Start(() => Run(daemon));
        computer.Init.After(StartLimit, () =>
        {
            if (Daemon == daemon && State == UnitState.Starting)
            {
                daemon.Exit("start operation timed out");
            }
        });
        return daemon;
    }

    private async Task Run(Daemon daemon)
    {
        await daemon.Process.Sleep(0.2 + computer.World.Chance.NextDouble());
        if (FailsToStart)
        {
            daemon.Exit("panic: runtime error");
            return;
        }

        await daemon.Start();
        if (Daemon == daemon && State == UnitState.Starting)
        {
            State = UnitState.Active;
        }
    }

    private void NoteEnd(Daemon daemon, UnitFile file)
    {
        (Daemon, ProcessId, Log) = (null, 0, daemon.LastWords);
        computer.World.Journal.Detail(computer, $"{name} has ended. {Log}");
        computer.World.Network.NoteChange();
        if (!computer.IsOn || State == UnitState.Stopping || !file.Says("Restart", "always"))
        {
            State = UnitState.Inactive;
            return;
        }

        State = UnitState.AwaitingRestart;
        var starts = Starts;
        computer.Init.After(TimeSpan.FromSeconds(2), () =>
        {
            if (State == UnitState.AwaitingRestart && Starts == starts)
            {
                Restarts++;
                Launch();
            }
        });
    }
}
