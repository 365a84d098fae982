using System.Net.Sockets;
using System.Text;
using Daytwo.Hosts;
using Microsoft.Extensions.Logging;

namespace Daytwo.Agent.Balancing;

/// <summary>
/// A reload of HAProxy leaves all connections with the former worker process, and that one checks no apiserver any more. Kubelets keep
/// their connections for months. So when the current worker has cut those of an apiserver, this tells the former ones to do the same.
/// </summary>
/// <param name="ask">Gives HAProxy's master a command, and returns its answer.</param>
internal sealed partial class FormerWorkers(Func<string, CancellationToken, Task<string>> ask, TimeProvider time, ILogger logger)
{
    /// <summary>Where the units of Debian and of HAProxy itself put it.</summary>
    private const string MasterSocket = "/run/haproxy-master.sock";

    /// <summary>HAProxy takes up to 13 of the 15 seconds in which clients shall succeed again.</summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan AnswerLimit = TimeSpan.FromSeconds(5);

    private string[] _cut = [];

    /// <summary>Asks the HAProxy of a machine.</summary>
    public FormerWorkers(Machine machine, ILogger logger)
        : this((command, ct) => AskMaster(machine, command, ct), machine.Time, logger)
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
        var failed = workers.Length == 0 ? [] : Failed(await ask("@1 show servers state", ct));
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
    /// <param name="states">A line for each server: its backend comes second, its name fourth, and sixth its state, 0 for down.</param>
    private static string[] Failed(string states)
    {
        var servers = states.Split('\n').Select(line => line.Split(' ')).Where(fields => fields.Length > 5).ToArray();
        if (!servers.Any(fields => fields[1] == "working") || !servers.Any(fields => fields[1] == "closed"))
        {
            return [];
        }

        return [.. servers.Where(fields => fields[1] == "apiservers" && fields[5] == "0").Select(fields => fields[3])];
    }

    /// <returns>Empty when HAProxy does not answer. Then it passes no connections either, which the machine's report shows.</returns>
    private static async Task<string> AskMaster(Machine machine, string command, CancellationToken ct)
    {
        using var timeout = new CancellationTokenSource(AnswerLimit, machine.Time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, ct);
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            await socket.ConnectAsync(new UnixDomainSocketEndPoint(machine.Files.Locate(MasterSocket)), limit.Token);
            // A socket that is half closed no longer counts as connected, and would get no stream.
            using var answer = new StreamReader(new NetworkStream(socket));
            await socket.SendAsync(Encoding.ASCII.GetBytes(command + "\n"), limit.Token);
            socket.Shutdown(SocketShutdown.Send);
            return await answer.ReadToEndAsync(limit.Token);
        }
        catch (Exception e) when (e is SocketException or IOException or OperationCanceledException && !ct.IsCancellationRequested)
        {
            return "";
        }
    }

    [LoggerMessage(LogLevel.Warning, "The apiserver of {Machine} does not work; cutting its connections from before HAProxy's last reload")]
    private static partial void Cutting(ILogger logger, string machine);
}
