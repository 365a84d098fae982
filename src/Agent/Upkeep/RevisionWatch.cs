using System.Globalization;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Protocol;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Releases;
using Microsoft.Extensions.Logging;

namespace Daytwo.Agent.Upkeep;

/// <summary>Restarts kubelet and kube-proxy on a pool's worker after <c>restore undo</c>, which reaches only the spec's machines.</summary>
/// <remarks>They would go on watching from a revision that no longer exists: the Node stays Ready, and starts no pod.</remarks>
/// <param name="seen">The last revision that the agent has seen; empty before the first.</param>
internal sealed partial class RevisionWatch(
    KubernetesClient client, Machine machine, HostProfile profile, Func<string> seen, ILogger logger)
{
    /// <summary>A recent revision, so that an agent that restarts during the undo notices it, too.</summary>
    private const string Path = MachineFiles.Own + "revision";

    /// <summary>Far less than the billion that a restore adds, and far more than an apiserver lags behind another.</summary>
    private const long Leap = 1_000_000;

    /// <summary>A restart also fails while another command changes the machine. The checkup reports a unit that stays broken.</summary>
    private const int Tries = 10;

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(30);

    /// <summary>By unit, for the present undo. One that cannot restart must not make the other one restart with each try.</summary>
    private readonly Dictionary<string, int> _triesLeft = [];

    private long? _noted;

    public async Task Run(CancellationToken ct)
    {
        while (true)
        {
            await Task.Delay(await Look(ct) ? PollInterval : RetryDelay, machine.Time, ct);
        }
    }

    /// <returns>False when it has failed.</returns>
    internal async Task<bool> Look(CancellationToken ct)
    {
        try
        {
            if (Parse(seen()) is not { } revision)
            {
                return true;
            }

            _noted ??= Parse(machine.Files.Read(Path)).GetValueOrDefault();
            var change = revision - _noted.Value;
            if (change <= -Leap && await IsOfPool(ct) && !await RestartClients(ct))
            {
                return false;
            }

            if (Math.Abs(change) >= Leap)
            {
                machine.Files.Write(Path, revision.ToString(CultureInfo.InvariantCulture) + "\n", MachineFiles.Private);
                _noted = revision;
                _triesLeft.Clear();
            }

            return true;
        }
        catch (Exception e) when (e is ApiErrorException or IOException or HostException or UnauthorizedAccessException)
        {
            Failed(logger, e.Message);
            return false;
        }
    }

    private static long? Parse(string? text) => long.TryParse(text, CultureInfo.InvariantCulture, out var revision) ? revision : null;

    private async Task<bool> IsOfPool(CancellationToken ct)
    {
        var claims = await client.List(Kinds.NodeClaims, new ListRequest { FieldSelector = "metadata.name=" + profile.Name }, ct);
        return claims.Required().All.Count > 0;
    }

    /// <returns>False when one needs another try.</returns>
    private async Task<bool> RestartClients(CancellationToken ct)
    {
        await using var session = await HostSession.Here(profile.Name, machine, ct);
        var units = profile.Components.Where(one => ComponentPrograms.KubernetesWorker.Contains(one.Program)).Select(found => found.Unit);
        foreach (var unit in units)
        {
            _triesLeft.TryAdd(unit, Tries);
            if (_triesLeft[unit] == 0)
            {
                continue;
            }

            try
            {
                Restarting(logger, unit);
                await session.Ask(Verbs.Restart, unit, ct);
                _triesLeft[unit] = 0;
            }
            catch (HostException e)
            {
                Failed(logger, e.Message);
                _triesLeft[unit]--;
            }
        }

        return _triesLeft.Values.All(left => left == 0);
    }

    [LoggerMessage(LogLevel.Warning, "Restarting {Unit}, because etcd's revision has gone back")]
    private static partial void Restarting(ILogger logger, string unit);

    [LoggerMessage(LogLevel.Warning, "Could not follow a jump of etcd's revision: {Fault}")]
    private static partial void Failed(ILogger logger, string fault);
}
