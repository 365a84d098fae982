namespace Daytwo.AgentApi.State;

/// <summary>The way back from a change of configuration. It is on the disk until all services have worked with their new files.</summary>
/// <param name="Affected">The services that need a restart only because of this change.</param>
/// <param name="Restarted">Those that may have read the new files, in the order of their restarts.</param>
public sealed record ConfigurationIntent(
    IReadOnlyList<FormerFile> Files, IReadOnlyList<string> Affected, IReadOnlyList<HostChange> Restarted)
{
    /// <summary>The services that worked before the change. Null when an earlier release wrote the file.</summary>
    public IReadOnlyList<FormerProcess>? Processes { get; init; }
}

/// <param name="Restart">What makes the service read its files.</param>
/// <param name="Identity">Differs for each start of the service, also after a reboot.</param>
public sealed record FormerProcess(HostChange Restart, string Identity);

public sealed record FormerFile(string Path, string Content, DateTime ChangedAt);
