using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Packages;
using Daytwo.AgentApi.Protocol;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;

namespace Daytwo.Agent.Tasks;

/// <summary>The steps of a task in updating the operating system.</summary>
/// <param name="done">Makes the result of a task that has succeeded just now.</param>
internal sealed class SystemSteps(HostSession session, TimeProvider time, Func<string, TaskResult> done)
{
    /// <summary>Times in the API are whole seconds, and a report from the task's last one must know whether a reboot is needed.</summary>
    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(2);

    public async Task<TaskResult> Do(SystemOrder order, CancellationToken ct)
    {
        var versions = order.Packages?.ToDictionary() ?? [];
        var result = order.Step switch
        {
            SystemStep.Check => await Check(order, versions, ct),
            SystemStep.Update => await Update(order, versions, ct),
            _ => done("has passed its test"),
        };
        if (result.Succeeded && (order.Test is not null || order.Step == SystemStep.Test))
        {
            await session.Ask(SystemVerbs.Test, new TestOrder(order.Test?.ApiService, order.Test?.Dns == true), ct);
        }

        return result with { At = time.GetUtcNow() };
    }

    private async Task<TaskResult> Check(SystemOrder order, Dictionary<string, string> versions, CancellationToken ct)
    {
        if (order.Reboots == true)
        {
            await session.Ask(SystemVerbs.CheckReboot, Nothing.Value, ct);
        }

        if (order.Updates is not { } updates)
        {
            // With updates, the run finishes dpkg's work before its reboot.
            if (order.Reboots == true)
            {
                await session.Ask(SystemVerbs.CheckPackages, Nothing.Value, ct);
            }

            return done("has passed its check");
        }

        var found = await session.Ask(SystemVerbs.FindUpdates, new UpdateSearch(updates == SystemUpdates.Security, versions), ct);
        if (found.Packages.Count > SystemOrder.MaxPackages)
        {
            throw new HostException($"has {found.Packages.Count} updates, and a run takes {SystemOrder.MaxPackages}: install some by hand");
        }

        return done($"packages to install: {found.Packages.Count}") with
        {
            System = new SystemResult { Packages = found.Packages, Outdated = found.IsOutdated, Note = found.Note },
        };
    }

    private async Task<TaskResult> Update(SystemOrder order, Dictionary<string, string> versions, CancellationToken ct)
    {
        var installed = await session.Ask(SystemVerbs.InstallUpdates, versions, ct);
        if (installed.Refusal is { } refusal)
        {
            var refused = new SystemResult { Refused = true, NeedsCheck = installed.NeedsCheck ? true : null };
            return done($"no package was changed: {refusal}") with { Succeeded = false, System = refused };
        }

        if (order.Reboots == true)
        {
            await CheckStarts(ct);
        }

        await Task.Delay(Tick, time, ct);
        return done("its packages are updated") with { System = new SystemResult { Note = installed.Note } };
    }

    /// <summary>A package may have disabled a service, or brought a release that refuses its configuration.</summary>
    private async Task CheckStarts(CancellationToken ct)
    {
        try
        {
            await session.Ask(SystemVerbs.CheckReboot, Nothing.Value, ct);
        }
        catch (HostException e)
        {
            throw new HostException($"its packages are updated, and it must not reboot now: {e.Message}", e);
        }
    }
}
