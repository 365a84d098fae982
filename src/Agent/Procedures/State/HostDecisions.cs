using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi.State;

namespace Daytwo.Agent.Procedures.State;

/// <summary>What of a wanted state a machine has.</summary>
/// <param name="Programs">The installed programs.</param>
/// <param name="Certificates">The paths of the certificates that exist.</param>
/// <param name="Files">The text of the files that exist.</param>
/// <param name="Restarts">Services that must restart because of an earlier change.</param>
/// <param name="Left">The files and programs of replaced parts that are still there.</param>
internal sealed record HostSeen(
    IReadOnlySet<string> Programs,
    IReadOnlySet<string> Certificates,
    IReadOnlyDictionary<string, string> Files,
    IReadOnlyDictionary<string, ServiceState> Services,
    IReadOnlySet<string> Restarts,
    IReadOnlySet<string> Left);

/// <summary>Decides what a machine lacks.</summary>
internal static class HostDecisions
{
    public static HostPlan Decide(HostState wanted, HostSeen seen)
    {
        HostChange[] installs =
        [
            .. wanted.Programs
                .Where(program => !seen.Programs.Contains(program.Name))
                .Select(program => new HostChange(ChangeKind.InstallProgram, program.Name)),
            .. wanted.Certificates
                .Where(certificate => !seen.Certificates.Contains(certificate.Path))
                .Select(certificate => new HostChange(ChangeKind.IssueCertificate, certificate.Path)),
            .. wanted.Files
                .Where(file => !file.Once || !seen.Files.ContainsKey(file.Path))
                .Select(file => new HostChange(ChangeKind.WriteFile, file.Path)
                {
                    Before = seen.Files.GetValueOrDefault(file.Path),
                    After = file.Content,
                })
                .Where(change => change.Before is null || (change.After is not null && change.After != change.Before)),
        ];
        HostChange[] removals = [.. wanted.Replaced.SelectMany(part => Decide(part, seen))];
        var changed = installs.Concat(removals).Select(change => change.Subject).ToHashSet(StringComparer.Ordinal);
        return new HostPlan(
            wanted.Host, [.. removals, .. installs, .. wanted.Services.SelectMany(service => Decide(service, changed, seen))]);
    }

    private static IEnumerable<HostChange> Decide(ReplacedPart part, HostSeen seen)
    {
        if (seen.Services.GetValueOrDefault(part.Service) is { Enabled: true } or { Active: true })
        {
            yield return new HostChange(ChangeKind.StopService, part.Service);
        }

        foreach (var path in part.Files.Where(seen.Left.Contains))
        {
            yield return new HostChange(ChangeKind.RemoveFile, path);
        }

        if (part.Program is { } program && seen.Left.Contains(program))
        {
            yield return new HostChange(ChangeKind.RemoveProgram, program);
        }
    }

    private static IEnumerable<HostChange> Decide(WantedService service, HashSet<string> changed, HostSeen seen)
    {
        var state = seen.Services.GetValueOrDefault(service.Name) ?? new ServiceState(false, false);
        if (!state.Enabled)
        {
            yield return new HostChange(ChangeKind.EnableService, service.Name);
        }

        if (!state.Active)
        {
            yield return new HostChange(ChangeKind.StartService, service.Name);
        }
        else if (seen.Restarts.Contains(service.Name) || service.RestartedFor.Any(changed.Contains))
        {
            yield return new HostChange(service.Reloads ? ChangeKind.ReloadService : ChangeKind.RestartService, service.Name);
        }
    }
}
