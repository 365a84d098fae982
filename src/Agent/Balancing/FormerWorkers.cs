using Daytwo.Agent.Machines;
using Daytwo.Agent.Procedures.Services;
using Microsoft.Extensions.Logging;

namespace Daytwo.Agent.Balancing;

/// <summary>
/// A reload of HAProxy leaves all connections with the former worker process, and that one checks no apiserver any more. Kubelets keep
/// their connections for months. So when the current worker has cut those of an apiserver, this tells the former ones to do the same.
/// </summary>
/// <param name="ask">Gives HAProxy's master a command, and returns its answer.</param>
internal sealed partial class FormerWorkers(Func<string, CancellationToken, Task<string>> ask, TimeProvider time, ILogger logger)
{
    /// <summary>HAProxy takes up to 13 of the 15 seconds in which clients shall succeed again.</summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    private string[] _cut = [];

    /// <summary>Asks the HAProxy of a machine.</summary>
    public FormerWorkers(Machine machine, ILogger logger)
        : this((command, ct) => HaproxyMaster.Ask(machine, command, ct), machine.Time, logger)
    {
    }

    public async Task Run(CancellationToken ct)
    {
        while (true)
        {
            await Task.Delay(PollInterval, time, ct);
            await Look(ct);
        }
    }

    internal async Task Look(CancellationToken ct)
    {
        var workers = Former(await ask("show proc", ct));
        var failed = workers.Length == 0 ? [] : Failed(await ask(HaproxyMaster.ShowServers, ct));
        foreach (var server in failed)
        {
            if (!_cut.Contains(server))
            {
                Cutting(logger, server);
            }

            foreach (var worker in workers)
            {
                await Cut(worker, server, ct);
            }
        }

        _cut = failed;
    }

    /// <summary>One by one: a former worker refuses "shutdown sessions server", because its backends are stopped.</summary>
    private async Task Cut(string worker, string server, CancellationToken ct)
    {
        var sessions = (await ask($"@!{worker} show sess", ct)).Split('\n')
            .Where(line => line.Contains($" be=apiservers srv={server} ", StringComparison.Ordinal));
        foreach (var session in sessions)
        {
            await ask($"@!{worker} shutdown session {session.Split(':')[0]}", ct);
        }
    }

    /// <summary>The process ids below the heading for old workers.</summary>
    private static string[] Former(string processes) =>
    [
        .. processes.Split('\n')
            .SkipWhile(line => line != "# old workers")
            .Skip(1)
            .TakeWhile(line => line is [>= '0' and <= '9', ..])
            .Select(line => line.Split(' ')[0]),
    ];

    /// <summary>The apiservers that are down. Only in Daytwo's configuration does that mean more than "not ready".</summary>
    private static string[] Failed(string states)
    {
        var servers = HaproxyMaster.Servers(states);
        if (!servers.Any(server => server.Backend == "working") || !servers.Any(server => server.Backend == "closed"))
        {
            return [];
        }

        return [.. servers.Where(server => server is { Backend: "apiservers", IsDown: true }).Select(server => server.Name)];
    }

    [LoggerMessage(LogLevel.Warning, "The apiserver of {Machine} does not work; cutting its connections from before HAProxy's last reload")]
    private static partial void Cutting(ILogger logger, string machine);
}
