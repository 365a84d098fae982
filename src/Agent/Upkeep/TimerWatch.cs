using Daytwo.Agent.Machines;
using Daytwo.Agent.Procedures.Packages;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Upgrades;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Microsoft.Extensions.Logging;

namespace Daytwo.Agent.Upkeep;

/// <summary>Keeps the system's own updates off while a NodeUpgrade installs them, and no longer.</summary>
/// <param name="report">Gets whether the machine updates itself.</param>
internal sealed partial class TimerWatch(KubernetesClient client, Machine machine, string host, Action<bool> report, ILogger logger)
{
    /// <summary>An apiserver that is starting refuses everybody. For so many looks in a row it means that Daytwo is gone.</summary>
    private const int MostRefusals = 4;

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(30);

    private readonly UpdateTimer _timer = new(machine);
    private int _refusals;
    private string? _logged;

    public async Task Run(CancellationToken ct)
    {
        while (true)
        {
            await Look(ct);
            await Task.Delay(PollInterval, machine.Time, ct);
        }
    }

    /// <summary>While the API is down the timer stays as it is: an outage is the worst time for all machines to update.</summary>
    internal async Task Look(CancellationToken ct)
    {
        try
        {
            if (machine.Packages is not null && await IsCovered(ct))
            {
                _timer.Suspend();
                new KernelHistory(machine.Files).Note();
            }
            else
            {
                _timer.Resume();
            }

            report(await _timer.IsOn(ct));
            _logged = null;
        }
        catch (Exception e) when (e is ApiErrorException or IOException or HostException or UnauthorizedAccessException)
        {
            if (e.Message != _logged)
            {
                Unchanged(logger, _logged = e.Message);
            }
        }
    }

    private async Task<bool> IsCovered(CancellationToken ct)
    {
        var listed = await client.List(Kinds.NodeUpgrades, new ListRequest(), ct);
        _refusals = listed.Error is { Kind: ApiErrorKind.Forbidden or ApiErrorKind.NotFound } ? _refusals + 1 : 0;
        return _refusals < MostRefusals && listed.Required().RequireAll().Any(Covers);
    }

    private bool Covers(NodeUpgrade upgrade) =>
        upgrade is { Spec.System: not null, Metadata.DeletionTimestamp: null }
        && upgrade.Spec.Hosts?.Contains(host) != false
        // A machine that is left out would get no patches at all.
        && upgrade.Status.Held?.Any(held => held.Name == host) != true
        && !upgrade.IsOver();

    [LoggerMessage(LogLevel.Information, "The system's timer for updates stays as it is: {Fault}")]
    private static partial void Unchanged(ILogger logger, string fault);
}
