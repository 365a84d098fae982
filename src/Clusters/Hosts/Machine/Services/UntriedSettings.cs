using Daytwo.Hosts.Description;
using Daytwo.Hosts.Files;
using Daytwo.Hosts.Trials;

namespace Daytwo.Hosts.Services;

/// <summary>Finds edits that a running service has never started with. A mistake in one would also fail a rollback.</summary>
internal static class UntriedSettings
{
    /// <param name="next">The command of its next start.</param>
    /// <returns>Cause and remedy of each.</returns>
    public static IEnumerable<string> Of(ServiceProcess service, UnitCommand next, MachineFiles files)
    {
        if (service.StartedAt is not { } started)
        {
            yield break;
        }

        var remedy = $"run 'systemctl restart {service.Unit}' while you can watch it, on one machine at a time";
        if (ChangedFlags(service, next, files) is [_, ..] flags)
        {
            yield return $"{service.Unit} has other flags than {service.Name} runs with ({string.Join(", ", flags)}), so it is unknown "
                + $"whether it starts with them: after 'systemctl daemon-reload', {remedy}";
        }

        if (ScriptOf(service, next) is { } script && IsEdited(script))
        {
            yield return $"{script} was changed after it had started {service.Name}, so it is unknown whether it still does: {remedy}";
        }

        if (Edited(service.Name == "etcd" ? "config-file" : "config") is { } settings)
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
        var removed = Comparable(service.Arguments).Except(Comparable(next.Words.Skip(1)));
        if (!wanted.Concat(next.Words).All(UnitCommand.IsLiteral))
        {
            // A shell may add any flag, and other commands have flags, too: $(hostname -i).
            wanted = [.. wanted.Where(word => word is ['-', '-', ..] && word.Contains('=') && UnitCommand.IsLiteral(word))];
            removed = [];
        }

        var changed = Comparable(wanted).Except(Comparable(service.Settings())).Concat(removed);
        return [.. changed.Select(flag => flag.Name).Except([TrialRecord.Flag, TrialRecord.ForwardFlag]).Select(name => "--" + name)];
    }

    /// <summary>The words of a unit are split at each space, and may have lost their quotation marks.</summary>
    private static IEnumerable<(string Name, string Value)> Comparable(IEnumerable<string> words)
    {
        var unquoted = words.Select(word => string.Concat(word.Split('"', '\'')));
        var split = unquoted.SelectMany(word => word.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        return ProgramFlags.Each([.. split]);
    }
}
