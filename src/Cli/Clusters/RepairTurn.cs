using System.CommandLine;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Objects;
using Daytwo.Bootstrap.Spec;
using Daytwo.Bootstrap.Upkeep;
using Daytwo.Cli.CommandLine;
using Daytwo.Kubernetes.Transport;
using Daytwo.Waiting;

namespace Daytwo.Cli.Clusters;

/// <summary>Takes the <see cref="ControlPlaneTurn"/> for a command that can repair a cluster over ssh while its API is down.</summary>
/// <remarks>
/// Guarantee: it continues without the Lease only when the machines show that no Lease can be stored, or the user says that the API is
/// down; and it says so. A refusal (401, 403, 429) is never a reason.
/// </remarks>
/// <param name="command">Such as <c>daytwo cluster apply</c>.</param>
/// <param name="apiDown">The value of <see cref="Option"/>.</param>
internal sealed class RepairTurn(Surroundings around, ClusterSpec spec, IMachines machines, string command, bool apiDown)
{
    private const string OptionName = "--api-down";

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    /// <summary>A balancer or an apiserver that was just started answers by then.</summary>
    private static readonly TimeSpan StartLimit = TimeSpan.FromSeconds(30);

    /// <summary>Whether the command can do its work although no kube-apiserver runs.</summary>
    public bool WorksWithoutApi { get; init; }

    /// <summary>The machine that the command removes; null when there is none.</summary>
    public LeavingMachine? Leaving { get; init; }

    /// <summary>Whether the last <see cref="Take"/> continued without the Lease.</summary>
    public bool IsWaived { get; private set; }

    public static Option<bool> Option() =>
        new(OptionName) { Description = "Continue without the control plane's Lease if the API does not answer" };

    /// <exception cref="CliException">Something else has the Lease, or the API does not answer.</exception>
    public async Task<ControlPlaneTurn> Take(IApiTransport api, CancellationToken ct)
    {
        IsWaived = false;
        if (await WriteStop.IsOn(spec, machines.Open, ct))
        {
            return Waive("an alarm keeps etcd from taking writes");
        }

        try
        {
            return await TakeNow(api, ct);
        }
        catch (Exception e) when (ApiOutage.Is(e))
        {
            if (apiDown)
            {
                return Waive($"{OptionName} was given, and the API does not answer ({e.Message})");
            }

            if (WorksWithoutApi && await NoApiServerRuns(ct))
            {
                return Waive("no control plane machine runs kube-apiserver");
            }

            around.Error.WriteLine($"waiting for the API: {e.Message}");
            return await TakeLater(api, ct);
        }
    }

    /// <summary>Continues without the Lease, and tells the user why.</summary>
    public ControlPlaneTurn Waive(string reason)
    {
        IsWaived = true;
        ClusterCommand.Warn(
            around, $"{reason}: continuing without the Lease {ControlPlaneTurn.LeaseName}. Each machine still takes one change at a time");
        return ControlPlaneTurn.None;
    }

    private Task<ControlPlaneTurn> TakeNow(IApiTransport api, CancellationToken ct) =>
        ControlPlaneTurn.Take(api, ControlPlaneTurn.Identity(command), around, ct, Leaving);

    private async Task<ControlPlaneTurn> TakeLater(IApiTransport api, CancellationToken ct)
    {
        try
        {
            return await new Poll(around.Time, PollInterval, StartLimit).Retry(() => TakeNow(api, ct), ApiOutage.Is, ct);
        }
        catch (Exception e) when (ApiOutage.Is(e))
        {
            throw new CliException(
                $"cannot take the Lease {ControlPlaneTurn.LeaseName}: {e.Message}. Check the kubeconfig. If the API is down and this "
                + $"command is to repair it, add {OptionName}",
                ExitCode.Failed,
                e);
        }
    }

    private async Task<bool> NoApiServerRuns(CancellationToken ct) =>
        (await Task.WhenAll(spec.Controllers.Select(controller => MayRunApiServer(controller, ct)))).All(mayRun => !mayRun);

    private async Task<bool> MayRunApiServer(MachineSpec controller, CancellationToken ct)
    {
        try
        {
            await using var session = await machines.Open(controller, ct);
            var facts = await session.Ask(Verbs.Facts, Nothing.Value, ct);
            if (facts.Profile is { } profile)
            {
                return facts.Services.Contains(profile.UnitOf("kube-apiserver"));
            }

            // Its unit may have any name on a machine that Daytwo did not set up.
            return spec.Adopted;
        }
        catch (HostException)
        {
            return true;
        }
    }
}
