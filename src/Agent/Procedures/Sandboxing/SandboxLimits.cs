using System.Globalization;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Procedures.Sandboxing;

/// <summary>The part of a machine that a sandbox may take.</summary>
/// <param name="AvailableBytes">The memory that the machine had available at the start.</param>
/// <param name="FreeBytes">The room that the sandbox's disk had at the start.</param>
internal sealed record SandboxLimits(long MemoryBytes, long AvailableBytes, long FreeBytes)
{
    /// <summary>Of the agent: lowers the limit of memory.</summary>
    public const string MemoryVariable = "DAYTWO_SANDBOX_MEMORY_MIB";

    /// <summary>A job is stopped when less than this is free. etcd may share the disk.</summary>
    public const long MinFreeBytes = 512L << 20;

    /// <summary>Beside the data: <see cref="MinFreeBytes"/>, the programs, and etcd's log.</summary>
    private const long ReserveBytes = 1L << 30;

    /// <summary>Half of the machine's, but at least one each for etcd and its client.</summary>
    public static int Processors => Math.Max(2, Environment.ProcessorCount / 2);

    /// <summary>There must be room for the snapshot, and for the data that it becomes.</summary>
    public long MaxSnapshotBytes => (FreeBytes - ReserveBytes) / 2;

    /// <summary>The limit of memory, and what decides it.</summary>
    public string Memory => MemoryBytes < Share(AvailableBytes)
        ? $"the memory limit of {MemoryBytes >> 20} MiB, which the agent's {MemoryVariable} sets; raise it"
        : $"the memory limit of {MemoryBytes >> 20} MiB, three quarters of what the machine had available; free some memory";

    /// <exception cref="HostException">The machine does not say what it has, or the variable is no number.</exception>
    public static SandboxLimits Of(Machine machine)
    {
        var available = BytesIn(machine.Files.Read("/proc/meminfo") ?? "", "MemAvailable:");
        if (available == 0)
        {
            throw new HostException("/proc/meminfo names no available memory, so nothing was started");
        }

        var memory = Math.Min(Share(available), Configured(machine.Variable(MemoryVariable)));
        return new SandboxLimits(memory, available, MemberSpace.FreeBytes(machine.Files, Sandbox.Home));
    }

    /// <returns>Null when there is room for a snapshot of this size.</returns>
    public static string? LackOfSpace(long snapshotBytes, long freeBytes)
    {
        // A manifest can name any size, which must not overflow.
        var needed = (2 * (Int128)snapshotBytes) + ReserveBytes;
        return freeBytes < needed
            ? $"the disk of {Sandbox.Home} has {freeBytes >> 20} MiB left, and {needed >> 20} MiB are needed for a restore test or a rehearsal; free some"
            : null;
    }

    /// <exception cref="HostException">There is no room for a snapshot of this size.</exception>
    public void CheckSpace(long snapshotBytes)
    {
        if (LackOfSpace(snapshotBytes, FreeBytes) is { } lack)
        {
            throw new HostException("the snapshot was not tried, and may well be good: " + lack);
        }
    }

    /// <summary>
    /// Whether the processes of a unit hold more memory than they may. systemd accepts a limit without a word where the kernel does not
    /// enforce it, as on a Raspberry Pi whose memory controller is off.
    /// </summary>
    public bool IsExceededBy(string unit, MachineFiles files)
    {
        var first = ProcessTable.Text(files.Locate("/proc/1/cgroup"));
        var held =
            from process in ProcessTable.Read(files.Locate(""))
            let folder = files.Locate($"/proc/{process.Id}")
            where ControlGroup.Of(ProcessTable.Text(folder + "/cgroup"), first).Service == unit
            select BytesIn(ProcessTable.Text(folder + "/status"), "RssAnon:", "RssShmem:", "VmSwap:");
        return held.Sum() > MemoryBytes;
    }

    /// <summary>As properties of systemd. It adds a low weight for CPU and disk.</summary>
    public (string Name, string Value)[] Properties(TimeSpan duration) =>
    [
        ("MemoryMax", $"{MemoryBytes}"), ("MemorySwapMax", "0"), ("OOMScoreAdjust", "1000"), ("CPUQuota", $"{Processors * 100}%"),
        ("LimitFSIZE", $"{FreeBytes - MinFreeBytes}"), ("LimitCORE", "0"), ("TasksMax", "1000"), ("RestrictNamespaces", "mnt net ipc"),
        // For when no agent is left to stop it.
        ("RuntimeMaxSec", $"{(long)duration.TotalSeconds + 60}"), ("KillSignal", "SIGKILL"), ("SyslogIdentifier", "daytwo"),
    ];

    /// <summary>The sum of some lines in a file of /proc, such as <c>MemAvailable: 4096 kB</c>.</summary>
    private static long BytesIn(string text, params string[] names) => text.Split('\n')
        .Select(line => line.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries))
        .Where(words => words is [var name, _, "kB"] && names.Contains(name))
        .Sum(words => long.Parse(words[1], CultureInfo.InvariantCulture) << 10);

    private static long Share(long available) => available / 4 * 3;

    private static long Configured(string? text)
    {
        if (string.IsNullOrEmpty(text))
        {
            return long.MaxValue;
        }

        return int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var mebibytes) && mebibytes > 0
            ? (long)mebibytes << 20
            : throw new HostException($"{MemoryVariable} of the agent is '{text}': write a number of MiB, such as 2048");
    }
}
