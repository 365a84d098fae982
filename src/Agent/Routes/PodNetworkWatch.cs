using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Routes;
using Daytwo.Agent.Reporting;
using Daytwo.AgentApi;
using Microsoft.Extensions.Logging;

namespace Daytwo.Agent.Routes;

/// <summary>Sets again what others remove from the kernel: routes to pods, their address translation, and rules for Services.</summary>
/// <param name="listTables">Asks nftables for its tables, as <c>nft list tables ip</c> prints them.</param>
/// <param name="report">Gets the state whenever it changes.</param>
internal sealed partial class PodNetworkWatch(
    Machine machine, Func<CancellationToken, Task<string>> listTables, Action<PodNetworkState> report, ILogger logger)
{
    private const string Forwarding = "net.ipv4.ip_forward";
    private const string BridgeTranslation = "net.bridge.bridge-nf-call-iptables";

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Between repairs that do not help. They come fast at first: a route cannot be set while the machine waits for its address.
    /// </summary>
    private static readonly TimeSpan LongestPause = TimeSpan.FromMinutes(5);

    private bool _hadProxyRules;
    private PodNetworkState? _state;

    /// <summary>Asks this machine's nftables.</summary>
    public static Task<string> ListTables(CancellationToken ct) => Command.Run("nft", ["list", "tables", "ip"], ct);

    /// <summary>Looks from time to time until cancelled.</summary>
    public async Task Run(CancellationToken ct)
    {
        var pause = PollInterval;
        while (true)
        {
            pause = await Look(ct) ? PollInterval : pause * 2 < LongestPause ? pause * 2 : LongestPause;
            await Task.Delay(pause, machine.Time, ct);
        }
    }

    /// <summary>Sets what is missing.</summary>
    /// <returns>Whether everything is there now.</returns>
    internal async Task<bool> Look(CancellationToken ct)
    {
        try
        {
            var missing = await Missing(ct);
            if (missing.Count == 0)
            {
                // That something was lost stays to be seen.
                Tell(_state is { IsComplete: true } ? _state : PodNetworkState.Complete);
                return true;
            }

            Lost(logger, Names(missing));
            foreach (var service in missing.Select(part => part.Service).Distinct())
            {
                await machine.Components[service].Restart(ct);
            }

            var left = await Missing(ct);
            Tell(left.Count == 0
                ? PodNetworkState.Restored(Names(missing), machine.Time.GetUtcNow())
                : PodNetworkState.Incomplete(Names(left)));
            return left.Count == 0;
        }
        catch (HostException e)
        {
            Tell(PodNetworkState.Broken(e.Message));
            return false;
        }
    }

    private async Task<IReadOnlyList<MissingPart>> Missing(CancellationToken ct)
    {
        if (machine.Files.Read(KernelRoutes.Path) is not { } routes)
        {
            return [];
        }

        var hasPods = machine.Files.Exists(RouteFile.Translation);
        string[] settings = hasPods ? [Forwarding, BridgeTranslation] : [Forwarding];
        var tables = hasPods ? TableNames(await listTables(ct)) : null;
        var hasProxyRules = tables?.Contains(PodNetworkDecisions.ProxyTable) == true;
        var seen = new PodNetworkSeen([.. RouteFile.Read(machine.Files.Read(RouteFile.Path) ?? "")], [.. KernelRoutes.Read(routes)])
        {
            Settings = settings.ToDictionary(name => name, name => machine.Files.Read("/proc/sys/" + name.Replace('.', '/'))?.Trim()),
            Tables = tables,
            HasLostProxyRules = _hadProxyRules && !hasProxyRules
                && (await machine.Components[PodNetworkDecisions.Proxy].ReadState(ct)).Active,
        };
        _hadProxyRules = hasProxyRules;
        return PodNetworkDecisions.Decide(seen);
    }

    /// <summary>The names in lines like <c>table ip kube-proxy</c>.</summary>
    private static string[] TableNames(string list) =>
        [.. list.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => line.Split(' ')[^1])];

    private static string Names(IEnumerable<MissingPart> parts) => string.Join(", ", parts.Select(part => part.Name));

    private void Tell(PodNetworkState state)
    {
        if (state != _state)
        {
            _state = state;
            report(state);
        }
    }

    [LoggerMessage(LogLevel.Warning, "The kernel lacks {Parts}; setting it again")]
    private static partial void Lost(ILogger logger, string parts);
}
