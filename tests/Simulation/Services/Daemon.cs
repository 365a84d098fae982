using System.Security.Cryptography.X509Certificates;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.Networking;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Services;

/// <summary>How systemd starts a program.</summary>
internal sealed record Launch(Computer Computer, string Unit, string[] Words, IReadOnlyDictionary<string, string> Variables)
{
    /// <summary>The binary of a container, which is not on the machine's disk.</summary>
    public string? Image { get; init; }
}

/// <summary>The program of a service. It reads its flags and files as the real one does, and knows nothing of Daytwo.</summary>
internal class Daemon : IServer
{
    private readonly Dictionary<string, string> _flags = [];

    public Daemon(Launch launch, bool isDaytwo = false)
    {
        (Launch, Computer, World) = (launch, launch.Computer, launch.Computer.World);
        Process = Computer.Spawn(Path.GetFileNameWithoutExtension(launch.Unit), isDaytwo);
        (Program, Version) = DownloadSite.Identify(launch.Image ?? Computer.Disk.Read(launch.Words[0]));
        foreach (var parts in launch.Words.Select(word => word.Split('=', 2)).Where(parts => parts[0] is ['-', '-', ..]))
        {
            _flags[parts[0][2..]] = parts[^1];
        }
    }

    public Launch Launch { get; }

    public Computer Computer { get; }

    public World World { get; }

    public Process Process { get; }

    public string Program { get; }

    public string Version { get; }

    public string LastWords { get; private set; } = "";

    public bool IsStarted { get; protected set; }

    public bool IsResponsive => IsStarted && Process is { IsAlive: true, IsFrozen: false };

    public virtual bool Streams => true;

    protected virtual int[] Ports => [];

    public string? Flag(string name) => _flags.GetValueOrDefault(name);

    public bool ListensOn(int port) => IsStarted && Ports.Contains(port);

    /// <summary>Ends when the program says that it is ready.</summary>
    public virtual Task Start()
    {
        IsStarted = true;
        return Task.CompletedTask;
    }

    /// <summary>What it does on SIGTERM.</summary>
    public virtual async Task Terminate()
    {
        await Process.Sleep(0.3);
        Exit("");
    }

    public void Exit(string lastWords)
    {
        LastWords = lastWords;
        Process.Kill();
    }

    public virtual X509Certificate2Collection Certificates(int port) => [];

    public virtual string? RefusalOf(X509Certificate2Collection client) => null;

    public virtual Task<HttpResponseMessage> Answer(Call call) => Task.FromResult(Call.Reply(200, "ok"));

    /// <summary>The certificates in the file that a flag names, as they are on the disk now.</summary>
    protected X509Certificate2Collection Pem(string flag, string? keyFlag = null) =>
        Trust.Read(Computer.Disk.Read(Flag(flag)), keyFlag is null ? null : Computer.Disk.Read(Flag(keyFlag)));

    protected void Every(double seconds, Action work) => Process.Start(async () =>
    {
        while (true)
        {
            work();
            await Process.Sleep(seconds);
        }
    });
}
