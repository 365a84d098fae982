using System.Globalization;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Machines.Packages;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Machines;

internal enum Role
{
    Balancer,
    Controller,
    Worker,
}

/// <summary>Whether the cluster counts on a machine.</summary>
internal enum Service
{
    Member,

    /// <summary>A machine of a pool that has not been Ready yet.</summary>
    Joining,
    Leaving,
    Retired,
}

/// <summary>A machine: a folder as its disk, a clock, a link to the network, and the processes that run on it.</summary>
internal sealed class Computer
{
    private readonly List<Process> _processes = [];
    private int _lastProcessId;
    private TimeSpan _bootedAt;

    public Computer(World world, string name, string address, Role role)
    {
        (World, Name, Address, Role) = (world, name, address, role);
        Disk = new Disk(Path.Combine(world.Folder, name));
        Systemd = new Systemd(this);
        (Packages, Kubeadm) = (new Dpkg(this), new KubeadmPackages(this));
        Debian.InstallOn(this);
    }

    public World World { get; }

    public string Name { get; }

    public string Address { get; }

    public Role Role { get; }

    /// <summary>The id of its instance; null unless a pool has started it.</summary>
    public string? Instance { get; init; }

    /// <summary>An accident: EC2 takes its instance back.</summary>
    public bool IsReclaimed { get; set; }

    public int Cores { get; init; } = 4;

    /// <summary>Whether kubeadm has made it a control plane machine.</summary>
    public bool HasStaticPods { get; set; }

    public bool IsNode => Role == Role.Worker || HasStaticPods;

    public IEnumerable<Process> Processes => _processes;

    public Disk Disk { get; }

    public Systemd Systemd { get; }

    public Dpkg Packages { get; }

    public KubeadmPackages Kubeadm { get; }

    /// <summary>The pods that really run here, whatever the API says.</summary>
    public List<RunningPod> Pods { get; } = [];

    /// <summary>The process 1, whose timers end with the power.</summary>
    public Process Init { get; private set; } = null!;

    public bool IsOn { get; private set; }

    public bool IsCutOff { get; set; }

    /// <summary>An accident: its etcd reaches no other member, while all else gets through.</summary>
    public bool IsSplitOff { get; set; }

    /// <summary>An accident: it stays off after a reboot.</summary>
    public bool FailsToBoot { get; set; }

    public Service Service { get; set; }

    /// <summary>Whether its disk was lost, and nothing has been set up since.</summary>
    public bool IsBlank { get; set; }

    /// <summary>Whether 'cluster remove' has taken it out of the cluster, which then knows nothing of the blank machine.</summary>
    public bool IsUnknown { get; set; }

    public bool IsSetUp => Service == Service.Member && !IsBlank;

    public TimeSpan ClockError
    {
        get;
        set => (field, WorstClockError) = (value, value.Duration() > WorstClockError ? value.Duration() : WorstClockError);
    }

    /// <summary>By how much its clock was ever off.</summary>
    public TimeSpan WorstClockError { get; private set; }

    /// <summary>When an accident last began that can take a member or a pod away.</summary>
    public TimeSpan? HitAt { get; set; }

    public int Boots { get; private set; }

    public string BootId { get; private set; } = "";

    public bool WasHitWithin(TimeSpan span) => World.Scheduler.Now - HitAt < span;

    /// <summary>The machine as Daytwo's own code gets it: as <see cref="Machine.This"/>, but below a folder.</summary>
    public Machine AsSeenBy(Process process)
    {
        var files = new MachineFiles(Disk.Root) { MeasureDisk = _ => new DiskSpace(Disk.IsFull ? 0 : 50L << 30, 100L << 30, Inodes: null) };
        var services = new Daytwo.Agent.Machines.Services.Systemd(files);
        return new Machine(files, services, new Daytwo.Agent.Machines.Components.MachineComponents(files, process), new Images(), process)
        {
            ContactPeer = (peer, ct) => PeerProbe.Try(peer, process, ct),
            HasNetwork = true,
            OwnProgram = "/usr/local/bin/daytwo",
            Packages = new Apt(files, services, process),
        };
    }

    public Process Spawn(string name, bool isDaytwo = false)
    {
        var process = new Process(World, this, name) { IsDaytwo = isDaytwo };
        _processes.Add(process);
        process.AtEnd(() => _processes.Remove(process));
        return process;
    }

    /// <summary>Shows a process in /proc for as long as it lives.</summary>
    public int Publish(Process process, string group, IEnumerable<string> words, string environment = "")
    {
        var id = ++_lastProcessId;
        var ticks = (long)((World.Scheduler.Now - _bootedAt).TotalSeconds * 100);
        Disk.Write($"/proc/{id}/cmdline", string.Join('\0', words) + "\0");
        Disk.Write($"/proc/{id}/cgroup", $"0::{group}\n");
        Disk.Write($"/proc/{id}/status", "Uid:\t0\t0\t0\t0\nGid:\t0\t0\t0\t0\nGroups:\t\n");
        Disk.Write($"/proc/{id}/environ", "PATH=/usr/local/bin:/usr/sbin:/usr/bin\0" + environment);
        Disk.Write($"/proc/{id}/stat", $"{id} (x) S{string.Concat(Enumerable.Repeat(" 0", 18))} {ticks} 0\n");
        process.AtEnd(() => Disk.DeleteFolder($"/proc/{id}"));
        return id;
    }

    public void PowerOn()
    {
        if (IsOn || Service == Service.Retired)
        {
            return;
        }

        (IsOn, _bootedAt, _lastProcessId) = (true, World.Scheduler.Now, 0);
        BootId = $"{World.Chance.Next():x8}-0000-4000-8000-{++Boots:x12}";
        Init = Spawn("systemd");
        Disk.DeleteFolder("/run");
        Disk.Write("/proc/sys/kernel/random/boot_id", BootId + "\n");
        Disk.Write("/proc/stat", $"btime {Init.GetUtcNow().ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture)}\n");
        Publish(Init, "/init.scope", ["/sbin/init"]);
        Systemd.Boot();
        World.Journal.Tell(Name, "is on");
        World.Network.NoteChange();
    }

    public void PowerOff()
    {
        if (!IsOn)
        {
            return;
        }

        IsOn = false;
        Systemd.LosePower();
        foreach (var process in _processes.ToArray())
        {
            process.Kill();
        }

        World.Journal.Tell(Name, "is off");
        World.Network.NoteChange();
    }

    public void Reboot(Process by)
    {
        World.Safety.Rebooting(by, this);
        World.Journal.Tell(Name, $"reboots for {by}");
        Init.Start(async () =>
        {
            await Systemd.StopAll();
            PowerOff();
            if (!FailsToBoot)
            {
                World.Scheduler.After(TimeSpan.FromSeconds(World.Chance.Next(10, 50)), PowerOn);
            }
        });
    }

    /// <summary>A new machine takes its name and address.</summary>
    public void LoseDisk()
    {
        HitAt = World.Scheduler.Now;
        PowerOff();
        Disk.DeleteFolder("");
        Packages.HalfConfigured.Clear();
        Debian.InstallOn(this);
        Kubeadm.InstallAgain();
        IsBlank = true;
        PowerOn();
    }

    public override string ToString() => Name;
}

/// <summary>A pod whose containers run.</summary>
internal sealed record RunningPod(string Namespace, string Name, string Uid, string? App, Process Process)
{
    /// <summary>It has got SIGTERM, and serves nobody any more.</summary>
    public bool IsEnding { get; set; }
}
