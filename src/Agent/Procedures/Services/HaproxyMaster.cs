using System.Net.Sockets;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Commands;

namespace Daytwo.Agent.Procedures.Services;

/// <summary>A server in a backend of HAProxy.</summary>
internal sealed record BalancedServer(string Backend, string Name, bool IsDown, string? Port);

/// <summary>Asks the master process of the machine's HAProxy.</summary>
internal static class HaproxyMaster
{
    public const string ShowServers = "@1 show servers state";

    /// <summary>Where the units of Debian and of HAProxy itself put it.</summary>
    private const string MasterSocket = "/run/haproxy-master.sock";

    private static readonly TimeSpan AnswerLimit = TimeSpan.FromSeconds(5);

    /// <returns>Empty when HAProxy does not answer. Then it passes no connections either, which the machine's report shows.</returns>
    public static async Task<string> Ask(Machine machine, string command, CancellationToken ct)
    {
        using var timeout = new CancellationTokenSource(AnswerLimit, machine.Time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, ct);
        try
        {
            return await Kernel.Current.AskSocket(machine.Files.Locate(MasterSocket), command + "\n", limit.Token);
        }
        catch (Exception e) when (e is SocketException or IOException or OperationCanceledException && !ct.IsCancellationRequested)
        {
            return "";
        }
    }

    /// <param name="states">The answer to <see cref="ShowServers"/>, with a line for each server.</param>
    public static BalancedServer[] Servers(string states) =>
    [
        .. states.Split('\n')
            .Select(line => line.Split(' '))
            .Where(fields => fields.Length > 5)
            .Select(fields => new BalancedServer(fields[1], fields[3], IsDown: fields[5] == "0", Port: fields.ElementAtOrDefault(18))),
    ];

    /// <summary>The apiservers that get no clients. In Daytwo's backend "closed", those that work are down.</summary>
    public static string[] Unreached(string states) =>
        [.. Servers(states).Where(server => server is { IsDown: true, Port: "6443", Backend: not "closed" }).Select(down => down.Name).Distinct()];
}
