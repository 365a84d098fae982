using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Services;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Trials;

namespace Daytwo.Agent.Machines.Components;

/// <summary>Finds edits that a running service has never started with. A mistake in one would also fail a rollback.</summary>
internal static class UntriedSettings
{
    /// <summary>Files that people edit, and that a program reads only when it starts.</summary>
    private static readonly string[] SettingsFlags =
    [
        "config", "config-file", "audit-policy-file", "audit-webhook-config-file", "admission-control-config-file",
        "egress-selector-config-file", "token-auth-file",
    ];

    /// <summary>HAProxy gives itself these at a reload.</summary>
    private static readonly string[] ReloadFlags = ["sf", "st", "x"];

    /// <returns>The first edit, with the unit as it is on disk; null when there is none.</returns>
    public static string? First(ServiceProcess service, IComponents components, MachineFiles files) =>
        Of(service, components[service.Unit].NextCommand, files).FirstOrDefault();

    /// <param name="next">The command of its next start.</param>
    /// <returns>Cause and remedy of each.</returns>
    public static IEnumerable<string> Of(ServiceProcess service, UnitCommand next, MachineFiles files)
    {
        if (service.StartedAt is not { } started)
        {
            yield break;
        }

        var remedy = $"run '{ComponentCommands.Of(service.Unit).Restart}' while you can watch it, on one machine at a time";
        if (ChangedFlags(service, next, files) is [_, ..] flags)
        {
            yield return $"{service.Unit} has other flags than {service.Name} runs with ({string.Join(", ", flags)}), so it is unknown "
                + $"whether it starts with them: after 'systemctl daemon-reload', {remedy}";
        }

        if (ScriptOf(service, next) is { } script && IsEdited(script))
        {
            yield return $"{script} was changed after it had started {service.Name}, so it is unknown whether it still does: {remedy}";
        }

        foreach (var settings in SettingsFlags.Select(Edited).OfType<string>())
        {
            yield return $"{settings} was changed after {service.Name} had read it, so it is unknown whether it starts with that: {remedy}";
        }

        var reloadsKeys = service.Flags.GetValueOrDefault("encryption-provider-config-automatic-reload") == "true";
        if (!reloadsKeys && Edited("encryption-provider-config") is { } keys)
        {
            yield return $"{keys} was changed after {service.Name} had read it, and a key that it has lost is gone with the next restart: "
                + $"make sure that it still has all keys unchanged, then {remedy}";
        }

        string? Edited(string flag) => service.Flags.GetValueOrDefault(flag) is ['/', ..] path && IsEdited(path) ? path : null;

        bool IsEdited(string path) => StartFiles.IsNewer(path, started, files);
    }

    /// <summary>The owner's script between the unit and its program; null when there is none.</summary>
    public static string? ScriptOf(ServiceProcess service, UnitCommand next)
    {
        var file = next.Words.FirstOrDefault(word => word.StartsWith('/') && Path.GetFileName(word) is not ("sh" or "bash" or "env"));
        return file is null || file.Contains(' ', StringComparison.Ordinal) || Path.GetFileName(file) == service.Name ? null : file;
    }

    /// <returns>The names of those that are new, gone or different. A value may be a secret.</returns>
    public static string[] ChangedFlags(ServiceProcess service, UnitCommand next, MachineFiles files)
    {
        if (!next.Starts(service.Name))
        {
            return [];
        }

        var wanted = ServiceProcess.Of(service.Unit, next, files).Settings();
        var removed = Comparable(service.Arguments).Except(Comparable(next.Words.Skip(1)))
            .Where(flag => service.Name != "haproxy" || !ReloadFlags.Contains(flag.Name));
        if (!wanted.Concat(next.Words).All(UnitCommand.IsLiteral))
        {
            // A shell may add any flag.
            wanted = CertainWords(wanted);
            removed = [];
        }

        var changed = Comparable(wanted).Except(Comparable(service.Settings())).Concat(removed);
        return [.. changed.Select(flag => flag.Name).Except([TrialRecord.Flag, TrialRecord.ForwardFlag]).Select(name => "--" + name)];
    }

    /// <summary>From the first word that a shell would change, a flag may be another command's: <c>$(hostname -i)</c>.</summary>
    private static string[] CertainWords(string[] words)
    {
        var plain = words.TakeWhile(UnitCommand.IsLiteral).ToArray();
        if (plain is [.. var before, ['-', ..]])
        {
            // The next word may be its value.
            plain = before;
        }

        var whole = words[plain.Length..].Where(word => word is ['-', '-', ..] && word.Contains('=') && UnitCommand.IsLiteral(word));
        return [.. plain, .. whole];
    }

    /// <summary>The words of a unit are split at each space, and may have lost their quotation marks.</summary>
    private static IEnumerable<(string Name, string Value)> Comparable(IEnumerable<string> words)
    {
        var unquoted = words.Select(word => string.Concat(word.Split('"', '\'')));
        var split = unquoted.SelectMany(word => word.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        return ProgramFlags.Each([.. split]);
    }
}
