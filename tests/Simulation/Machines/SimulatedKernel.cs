using System.Net;
using System.Net.Sockets;
using Daytwo.Agent.Machines.Commands;
using Daytwo.AgentApi;
using Daytwo.Simulation.Etcd;
using Daytwo.Simulation.Judges;
using Daytwo.Simulation.Scheduling;
using Daytwo.Simulation.Services;

namespace Daytwo.Simulation.Machines;

/// <summary>What a program prints, and its exit code.</summary>
internal readonly record struct Output(int Code, string Text, string Error)
{
    public static implicit operator Output(string text) => new(0, text, "");

    public static Output Failure(string error, int code = 1) => new(code, "", error);
}

/// <summary>Gives the procedures of Daytwo the programs of the simulated machine that they run on.</summary>
internal sealed class SimulatedKernel : Kernel
{
    public override async Task<(int Code, string Output, string Error)> Run(
        string program, IEnumerable<string> arguments, Stream? input, CancellationToken ct)
    {
        var caller = Process.Current;
        string[] words = [.. arguments];
        if (Changes(program, words))
        {
            caller.World.Crashes.Step(caller, $"runs {program} {string.Join(' ', words.Where(word => !word.StartsWith('-')))}");
        }

        await caller.World.Network.Travel(caller, ct);
        var running = Execute(caller, program, words);
        if (!running.IsCompleted)
        {
            await running.WaitAsync(ct);
            await caller.World.Network.Travel(caller, ct);
        }

        if (running.Exception?.InnerException is { } mistake and not HostException)
        {
            caller.World.Check(Rule.NothingCrashes, $"a simulated program failed: {mistake}");
        }

        var output = await running;
        return (output.Code, output.Text, output.Error);
    }

    public override void Kill(int id)
    {
        var caller = Process.Current;
        if (caller.Computer!.Systemd.Units.FirstOrDefault(unit => unit.ProcessId == id)?.Daemon is { } daemon)
        {
            caller.World.Safety.Stopping(caller, daemon);
            daemon.Exit("killed");
        }
    }

    public override FileStream Lock(string path)
    {
        var locked = base.Lock(path);
        Process.Current.AtEnd(locked.Dispose);
        if (!Process.Current.IsAlive)
        {
            // A process that is hit between two steps runs on until it next waits.
            locked.Dispose();
        }

        return locked;
    }

    public override async Task ConnectFrom(string network, IPEndPoint target, CancellationToken ct)
    {
        var caller = Process.Current;
        await caller.World.Network.Travel(caller, ct);
        if (target.Port != 53)
        {
            await caller.World.Network.Dial(caller, target.Address.ToString(), target.Port, ct);
        }
        else if (!caller.World.Computers.Any(one => one.Pods.Any(pod => pod.App == "kube-dns")
            && Networking.Network.Links(caller.Computer, one)))
        {
            throw new SocketException((int)SocketError.ConnectionRefused);
        }
    }

    public override async Task<string> AskSocket(string path, string request, CancellationToken ct)
    {
        var caller = Process.Current;
        await caller.World.Network.Travel(caller, ct);
        var balancer = caller.Computer!.Systemd.Daemons.OfType<Haproxy>().FirstOrDefault(one => !one.Process.IsFrozen);
        return balancer?.ShowServers() ?? throw new SocketException((int)SocketError.ConnectionRefused);
    }

    private static bool Changes(string program, string[] words) =>
        program == "systemd-run" || (program == "systemctl" && words[0] is not ("show" or "list-dependencies"));

    private static async Task<Output> Execute(Process caller, string program, string[] words)
    {
        if (program is "chown" or "chmod")
        {
            // All files belong to whoever runs the simulation.
            return "";
        }

        var computer = caller.Computer ?? throw new NotSupportedException($"{caller} runs {program}, which is not simulated");
        switch (program, words)
        {
            case ("systemctl", _):
                return await computer.Systemd.Control(caller, words);
            case ("systemd-run", [.., "--", var file, "--version"]):
                return RunFile(computer, file, ["--version"]);
            case ("systemd-run", _):
                return await computer.Systemd.RunTransient(words);
            case ("journalctl", [var unit, ..]):
                return computer.Systemd[unit["--unit=".Length..]].Log;
            case (KubeadmJob.Path, _) or ("env", [_, KubeadmJob.Path, ..]):
                return KubeadmJob.Ask(computer, words);
            case ("env", _):
                return computer.Packages.Ask([.. words.SkipWhile(word => word.Contains('=', StringComparison.Ordinal))]);
            case ("dpkg", ["--compare-versions", "--", var version, "lt", var other]):
                return Version.Parse(version) < Version.Parse(other) ? "" : Output.Failure("");
            case ("rm", ["-rf", .., var folder]):
                computer.Disk.DeleteFolder(folder[computer.Disk.Root.Length..]);
                return "";
            case ("sh", [_, _, "sh", "CNI_COMMAND=VERSION", _]):
                return "{\"supportedVersions\": [\"0.3.1\", \"0.4.0\", \"1.0.0\"]}\n0";
            case ("sh", ["-c", _, var plugin]):
                return $"CNI bridge plugin v{DownloadSite.Identify(File.ReadAllText(plugin)).Version}\n";
            case (['/', ..], _):
                return RunFile(computer, program, words);
            default:
                throw new NotSupportedException($"'{program} {string.Join(' ', words)}' is not simulated");
        }
    }

    private static Output RunFile(Computer computer, string path, string[] words)
    {
        if (!File.Exists(path))
        {
            throw new HostException($"cannot start {path}: No such file or directory");
        }

        var (name, version) = DownloadSite.Identify(File.ReadAllText(path));
        return (name, words) switch
        {
            ("etcdutl", ["snapshot", "restore", ..]) => DataFolder.Restore(computer, words),
            (_, [.., "--version"] or ["version"]) => $"{name} v{version}\n",
            _ => "",
        };
    }
}
