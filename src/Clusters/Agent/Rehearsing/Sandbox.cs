using System.Globalization;
using Daytwo.Crds.Hosts;
using Daytwo.Hosts;
using Daytwo.Hosts.Commands;
using Daytwo.Hosts.Files;
using Daytwo.Hosts.Members;
using Daytwo.Hosts.Probing;
using Daytwo.Hosts.Services;

namespace Daytwo.Agent.Rehearsing;

/// <summary>Where the programs of a rehearsal run.</summary>
/// <remarks>
/// Guarantee: they reach nothing of the cluster. Their network has only loopback. Their root folder has only copies, so there is no socket
/// of a KMS plugin or proxy either. They run as a user who owns nothing else. nsenter starts no program unless all of that is in place.
/// </remarks>
internal sealed class Sandbox : IAsyncDisposable
{
    /// <summary>Only root can enter it, so the copies in it need no modes of their own.</summary>
    public const string Folder = MachineFiles.Own + "rehearsal";

    /// <summary>Inside: the files that the real machine does not have.</summary>
    public const string Own = "/rehearsal/";

    public const string EtcdUnit = "daytwo-rehearsal-etcd.service";
    public const string ServerUnit = "daytwo-rehearsal.service";

    /// <summary>From a range that neither distributions nor systemd give out. Containers often run as nobody.</summary>
    private const string User = "61100";

    private const long GiB = 1L << 30;

    private readonly Machine _machine;

    private Sandbox(Machine machine, IsolatedNetwork network, long memory) => (_machine, Network, MemoryBytes) = (machine, network, memory);

    public IsolatedNetwork Network { get; }

    /// <summary>For the apiserver. etcd gets half as much, so a quarter of what was available stays free.</summary>
    public long MemoryBytes { get; }

    /// <exception cref="HostException">The machine has no room for it, or cannot isolate it.</exception>
    public static async Task<Sandbox> Create(Machine machine, long snapshotBytes, CancellationToken ct)
    {
        await Clear(machine, ct);
        var (free, needed) = (MemberSpace.FreeBytes(machine.Files, Folder), 2 * ((Int128)snapshotBytes + GiB));
        if (free < needed)
        {
            throw new HostException($"the disk of {Folder} has {free >> 20} MiB left, and a rehearsal needs {needed >> 20}; free some");
        }

        var available = AvailableMemory(machine.Files);
        if (available < GiB)
        {
            throw new HostException($"{available >> 20} MiB of memory are available, and a rehearsal needs 1024; free some");
        }

        machine.Files.CreatePrivateFolder(Folder);
        return new Sandbox(machine, await IsolatedNetwork.Create(), available / 2);
    }

    /// <summary>The path on the machine of a path inside.</summary>
    public string Locate(string path) => _machine.Files.Locate($"{Folder}/root{Path.GetFullPath(path, "/")}");

    public void Write(string path, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(Locate(path))!);
        File.WriteAllText(Locate(path), text);
    }

    /// <summary>Lets the programs change a file or folder. They cannot replace it, because the folder around it is root's.</summary>
    public Task HandOver(string path, CancellationToken ct) => Command.Run("chown", ["-R", $"{User}:{User}", "--", Locate(path)], ct);

    /// <param name="program">Its file on the machine, which must need no libraries.</param>
    public async Task Start(string unit, string program, IEnumerable<string> arguments, CancellationToken ct)
    {
        var (name, memory) = unit == EtcdUnit ? ("etcd", MemoryBytes / 2) : ("kube-apiserver", MemoryBytes);
        File.Delete(Locate(Own + name));
        File.Copy(_machine.Files.Locate(program), Locate(Own + name));
        File.SetUnixFileMode(Locate(Own + name), MachineFiles.Executable);

        // Without /proc, Go cannot read its limits.
        var processors = Math.Max(1, Environment.ProcessorCount / 4);
        string[] words =
        [
            "env", "-i", $"GOMEMLIMIT={memory / 4 * 3}", $"GOMAXPROCS={processors + 1}",
            "nsenter", "--net=" + Network.Path, "--root=" + Locate("/"), "--wd=" + Locate("/"), "--setuid=" + User, "--setgid=" + User,
            "--", Own + name, .. arguments,
        ];
        var start = new ServiceStart(words, "")
        {
            Limits =
            [
                ("MemoryMax", $"{memory}"), ("CPUQuota", $"{processors * 100}%"), ("OOMScoreAdjust", "1000"), ("LimitCORE", "0"),
                ("NoNewPrivileges", "yes"), ("KillSignal", "SIGKILL"),
            ],
        };
        await _machine.Services.RunBeside(unit, start, "/", ct);
    }

    /// <returns>Why a program has exited, from its log; null while it runs.</returns>
    public async Task<string?> EndOf(string unit, CancellationToken ct)
    {
        if (await Runs(_machine, unit, ct))
        {
            return null;
        }

        // systemd's own lines say nothing about the cause, unless that was the limit of memory.
        var lines = (await _machine.Services.EndOfLog(unit, ct)).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        var cause = lines.FirstOrDefault(line => line.StartsWith("panic: ", StringComparison.Ordinal) || line.Contains("oom-kill"))
            ?? lines.LastOrDefault(line => !line.Contains(unit, StringComparison.Ordinal), "without a message");
        return $"it exited ({Reported.Cut(cause, 600)}); 'journalctl --unit={unit}' there shows more";
    }

    public Task Stop(string unit, CancellationToken ct) => Stop(_machine, unit, ct);

    public async ValueTask DisposeAsync()
    {
        Network.Dispose();
        await Clear(_machine, CancellationToken.None);
    }

    /// <summary>Also removes what a crash has left.</summary>
    public static async Task Clear(Machine machine, CancellationToken ct)
    {
        await Stop(machine, ServerUnit, ct);
        await Stop(machine, EtcdUnit, ct);
        machine.Files.DeleteFolder(Folder);
    }

    private static async Task Stop(Machine machine, string unit, CancellationToken ct)
    {
        if (await Runs(machine, unit, ct))
        {
            await machine.Services.Halt(unit, ct);
        }
    }

    private static async Task<bool> Runs(Machine machine, string unit, CancellationToken ct) =>
        (await machine.Services.Read([unit], ct))[unit].Active;

    private static long AvailableMemory(MachineFiles files) => (files.Read("/proc/meminfo") ?? "").Split('\n')
        .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        .Sum(words => words is ["MemAvailable:", var size, "kB"] ? long.Parse(size, CultureInfo.InvariantCulture) << 10 : 0);
}
