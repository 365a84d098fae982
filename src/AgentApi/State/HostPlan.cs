using System.Text.Json.Serialization;

namespace Daytwo.AgentApi.State;

/// <summary>What a machine lacks, in the order in which it is done.</summary>
public sealed record HostPlan(string Host, IReadOnlyList<HostChange> Changes)
{
    /// <summary>Whether a service that runs now stops for a moment.</summary>
    [JsonIgnore]
    public bool Disrupts => Changes.Any(change => change.Kind == ChangeKind.RestartService);
}

/// <summary>One thing that is done to a machine.</summary>
/// <param name="Subject">The program, file or service.</param>
public sealed record HostChange(ChangeKind Kind, string Subject)
{
    /// <summary>The text of a file as it is; null when it does not exist.</summary>
    public string? Before { get; init; }

    /// <summary>The text that it gets.</summary>
    public string? After { get; init; }

    public override string ToString() => Kind switch
    {
        ChangeKind.StopService => $"stop {Subject}",
        ChangeKind.RemoveFile or ChangeKind.RemoveProgram => $"remove {Subject}",
        ChangeKind.InstallProgram => $"install {Subject}",
        ChangeKind.IssueCertificate => $"issue {Subject}",
        ChangeKind.WriteFile => (Before is null ? "create " : "change ") + Subject,
        ChangeKind.EnableService => $"enable {Subject}",
        ChangeKind.StartService => $"start {Subject}",
        ChangeKind.ReloadService => $"reload {Subject}",
        _ => $"restart {Subject}",
    };
}

public enum ChangeKind
{
    // Their order counts, and the values from InstallProgram on are public.
    StopService = -3,
    RemoveFile,
    RemoveProgram,
    InstallProgram,
    IssueCertificate,
    WriteFile,
    EnableService,
    StartService,
    ReloadService,
    RestartService,
}
