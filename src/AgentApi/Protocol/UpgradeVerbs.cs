using Daytwo.AgentApi.Kubeadm;
using Daytwo.AgentApi.Programs;
using Daytwo.AgentApi.Trials;

namespace Daytwo.AgentApi.Protocol;

/// <param name="Keeps">Whether the program stays on the machine, because its upgrade comes next.</param>
public sealed record SettingsQuestion(ReleasedProgram Program, bool Keeps);

/// <summary>What a minor upgrade needs besides new binaries.</summary>
public static class UpgradeVerbs
{
    private static readonly HostsJson Json = HostsJson.Default;

    public static Verb<Nothing, TrialAnswer> ReadTrial { get; } = new("read-trial", Json.Nothing, Json.TrialAnswer);

    public static Verb<TrialRequest, Nothing> BeginTrial { get; } = new("begin-trial", Json.TrialRequest, Json.Nothing);

    public static Verb<TrialRequest, Nothing> CommitTrial { get; } = new("commit-trial", Json.TrialRequest, Json.Nothing);

    /// <summary>Answers what does not work with the old release either.</summary>
    public static Verb<TrialRequest, string[]> UndoTrial { get; } = new("undo-trial", Json.TrialRequest, Json.StringArray);

    /// <summary>Answers what the program of another release objects to in the settings of the running one; empty for nothing.</summary>
    public static Verb<SettingsQuestion, string> TrySettings { get; } = new("try-settings", Json.SettingsQuestion, Json.String);

    /// <summary>Answers what would stop kubeadm on the way through these releases.</summary>
    public static Verb<string[], KubeadmFinding[]> CheckKubeadm { get; } = new("check-kubeadm", Json.StringArray, Json.KubeadmFindingArray);

    /// <summary>Lets kubeadm and apt upgrade kubelet, or the whole control plane of the machine.</summary>
    public static Verb<ReleasedProgram, Nothing> RunKubeadm { get; } = new("run-kubeadm", Json.ReleasedProgram, Json.Nothing);

    /// <summary>Stores objects in the version that the running release prefers. Answers how many have changed.</summary>
    public static Verb<Nothing, long> MigrateStorage { get; } = new("migrate-storage", Json.Nothing, Json.Int64);

    /// <summary>Gives the image of CoreDNS the tag of a release.</summary>
    public static Verb<string, Nothing> UpgradeCoreDns { get; } = new("upgrade-coredns", Json.String, Json.Nothing);
}
