using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.Agent.Procedures.State;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Microsoft.Extensions.Logging;

namespace Daytwo.Agent.Upkeep;

/// <summary>Rolls back a change of configuration whose command was killed, or whose machine lost its power. It needs no API.</summary>
internal sealed partial class RollbackWatch(Machine machine, ILogger logger)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(5);

    public async Task Run(CancellationToken ct)
    {
        while (true)
        {
            await Look(ct);
            await Task.Delay(PollInterval, machine.Time, ct);
        }
    }

    internal async Task Look(CancellationToken ct)
    {
        try
        {
            if (SettingsChange.IsOpen(machine.Files) && !MachineLock.IsHeld(machine.Files))
            {
                await using var session = await HostSession.Here("this machine", machine, ct);
                await session.Ask(Verbs.FinishInterrupted, Nothing.Value, ct, step => Interrupted(logger, step));
            }
        }
        catch (Exception e) when (e is HostException or IOException)
        {
            Interrupted(logger, e.Message);
        }
    }

    [LoggerMessage(LogLevel.Warning, "'daytwo cluster apply' was interrupted: {Step}")]
    private static partial void Interrupted(ILogger logger, string step);
}
