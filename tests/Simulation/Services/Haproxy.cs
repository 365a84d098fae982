using System.Text.RegularExpressions;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.Networking;

namespace Daytwo.Simulation.Services;

/// <summary>
/// The load balancer. It gives new connections to apiservers that are ready, and cuts those of one that has failed for seven seconds
/// while another works.
/// </summary>
internal sealed partial class Haproxy(Launch launch) : Daemon(launch)
{
    private const int ChecksUntilCut = 7;

    private List<Backend> _backends = [];

    protected override int[] Ports => [ApiServer.Port];

    public override Task Start()
    {
        ReadConfiguration();
        Every(1, Check);
        return base.Start();
    }

    public void ReadConfiguration() => _backends =
    [
        .. ServerLine().Matches(Computer.Disk.Read("/etc/haproxy/haproxy.cfg") ?? "")
            .DistinctBy(line => line.Value)
            .Select(line => _backends.Find(known => known.Name == line.Groups["name"].Value)
                ?? new Backend(line.Groups["name"].Value, new Uri("https://" + line.Groups["address"].Value))),
    ];

    public Route Connect(Computer? from)
    {
        var usable = _backends.Where(backend => backend is { Failures: 0, Server.Process.IsAlive: true }).ToArray();
        if (usable.Length == 0)
        {
            return new Route(from, ApiServer.Port, this, Process) { IsCut = true };
        }

        var chosen = World.Chance.Pick(usable);
        var route = new Route(from, ApiServer.Port, chosen.Server!, Process);
        chosen.Routes.Add(route);
        return route;
    }

    /// <summary>The answer to 'show servers state'.</summary>
    public string ShowServers() => string.Concat(_backends.Select(backend =>
        $"1 apiservers 1 {backend.Name} {backend.Address.Host} {(backend.Failures > ChecksUntilCut ? 0 : 2)}"
        + $"{string.Concat(Enumerable.Repeat(" 0", 12))} 6443\n"));

    [GeneratedRegex(@"server (?<name>\S+) (?<address>[0-9.]+:6443)")]
    private static partial Regex ServerLine();

    private void Check()
    {
        foreach (var backend in _backends)
        {
            backend.Server = World.Network.ApiAt(Computer, backend.Address);
            backend.Failures = backend.Server is { IsReady: true } ? 0 : backend.Failures + 1;
        }

        var isAnyReady = _backends.Any(backend => backend.Failures == 0);
        foreach (var failed in _backends.Where(backend => isAnyReady && backend.Failures > ChecksUntilCut && backend.Routes.Count > 0))
        {
            // One that shuts down in order keeps its connections.
            if (failed.Server is not { Works: true })
            {
                failed.Routes.ForEach(route => route.IsCut = true);
                failed.Routes.Clear();
                World.Network.NoteChange();
            }
        }
    }

    private sealed record Backend(string Name, Uri Address)
    {
        public ApiServer? Server { get; set; }

        public int Failures { get; set; }

        public List<Route> Routes { get; } = [];
    }
}
