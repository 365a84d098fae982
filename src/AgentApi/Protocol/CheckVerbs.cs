using Daytwo.AgentApi.Probing;
using Daytwo.AgentApi.State;

namespace Daytwo.AgentApi.Protocol;

/// <summary>Questions about what would work. They change nothing and take no lock, and no task asks them.</summary>
public static class CheckVerbs
{
    private static readonly HostsJson Json = HostsJson.Default;

    /// <summary>What would stop a job, by its name, on this machine.</summary>
    public static Verb<string, string[]> CheckJob { get; } = new("check-job", Json.String, Json.StringArray);

    /// <summary>A sentence for each file of settings that has changed since its service started.</summary>
    public static Verb<Nothing, string[]> EditedFiles { get; } = new("edited-files", Json.Nothing, Json.StringArray);

    /// <inheritdoc cref="MachineAnswers.Authorities"/>
    public static Verb<Nothing, IReadOnlyDictionary<Authority, string>> ReadAuthorities { get; } =
        new("read-authorities", Json.Nothing, Json.IReadOnlyDictionaryAuthorityString);

    public static Verb<Nothing, MachineAnswers> ProbeMachine { get; } = new("probe-machine", Json.Nothing, Json.MachineAnswers);

    public static Verb<HttpProbe, ProbeAnswer> ProbeHttp { get; } = new("probe-http", Json.HttpProbe, Json.ProbeAnswer);

    public static Verb<EtcdProbe, ProbeAnswer> ProbeEtcd { get; } = new("probe-etcd", Json.EtcdProbe, Json.ProbeAnswer);

    public static Verb<EtcdProbe, ProbeAnswer> ProbeEtcdAsKubelet { get; } = new("probe-etcd-as-kubelet", Json.EtcdProbe, Json.ProbeAnswer);
}
