using Daytwo.AgentApi.State;

namespace Daytwo.AgentApi.Probing;

/// <summary>What the running servers of a machine have answered. Null means that one was not asked, or did not say.</summary>
public sealed record MachineAnswers
{
    /// <summary>The certificates of the CAs that the machine knows, PEM.</summary>
    public IReadOnlyDictionary<Authority, string> Authorities { get => field ?? new Dictionary<Authority, string>(); init; }

    /// <summary>The address ranges that the kernel sends via other machines.</summary>
    public IReadOnlyList<string> Routes { get => field ?? []; init; }

    /// <summary>Whether <c>/readyz</c> needs no credentials.</summary>
    public bool? ApiAnswersAnyone { get; init; }

    /// <summary>Whether the port for logs and exec needs no credentials.</summary>
    public bool? KubeletAnswersAnyone { get; init; }

    /// <inheritdoc cref="ProbeAnswer.Folders"/>
    public IReadOnlyList<string> EtcdFolders { get => field ?? []; init; }

    /// <summary>Whether etcd's port with TLS needs no certificate.</summary>
    public bool? EtcdAnswersAnyone { get; init; }

    public bool? EtcdAnswersKubelets { get; init; }
}
