using Daytwo.Agent.Machines.Components;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Services;
using Daytwo.Agent.Machines.Units;
using Daytwo.Agent.Procedures.KeyRotation;

namespace Daytwo.Agent.Rehearsing;

/// <summary>The apiserver as an upgrade would start it. Its unit may have been edited months ago, without a restart.</summary>
/// <param name="EditedFile">Null when nothing that gives it flags has changed since its start.</param>
/// <param name="IsKnown">False when only a real start would show the new flags. The server then has those that it runs with.</param>
internal sealed record NextStart(ServiceProcess Server, string? EditedFile, bool IsKnown)
{
    public static NextStart Of(ServiceProcess running, IComponent component, DateTimeOffset? startedAt, MachineFiles files)
    {
        var command = component.NextCommand;
        var sources = component.Files.Append(UntriedSettings.ScriptOf(running, command)).OfType<string>();
        var edited = sources.FirstOrDefault(path => startedAt is { } started && StartFiles.IsNewer(path, started, files));
        if (edited is null && UntriedSettings.ChangedFlags(running, command, files).Length > 0)
        {
            // A drop-in was deleted, or the service was restarted without 'systemctl daemon-reload'.
            edited = running.Unit;
        }

        if (edited is null)
        {
            return new NextStart(running, null, IsKnown: true);
        }

        // Words are split at each space, and no shell has looked at them.
        var isPlain = command.Words.Concat(running.Arguments).All(word => UnitCommand.IsLiteral(word) && !word.Contains(' '));
        if (!isPlain || !command.Starts(running.Name))
        {
            return new NextStart(running, edited, IsKnown: false);
        }

        // The sandbox gets the keys of the running apiserver.
        var next = ServiceProcess.Of(running.Unit, command, files);
        var hasSameKeys = KeyFile(next) == KeyFile(running);
        return new NextStart(hasSameKeys ? next : running, edited, IsKnown: hasSameKeys);
    }

    private static string? KeyFile(ServiceProcess server) => server.Flags.GetValueOrDefault(ApiServerSetup.EncryptionFlag);
}
