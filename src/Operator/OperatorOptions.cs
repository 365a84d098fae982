using System.Net;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Operator;

/// <summary>How the operator runs.</summary>
public sealed record OperatorOptions
{
    /// <summary>The operator's own namespace, with its Lease and all Secrets that specs can name.</summary>
    public string Namespace { get; init; } = Daytwo.Crds.Kinds.SecretsNamespace;

    /// <summary>The kinds to look after. No other kind of Daytwo needs to be installed, nor the rights to work on it.</summary>
    public KindSelection Kinds { get; init; } = KindSelection.All;

    /// <summary>Whether replicas elect a leader. Without this there must be only one replica.</summary>
    public bool LeaderElect { get; init; } = true;

    /// <summary>The name of the Lease.</summary>
    public string LeaseName { get; init; } = Crds.Kinds.OperatorName;

    /// <summary>Names this process in the Lease and in events. It must be unique, also across restarts.</summary>
    public required string Identity { get; init; }

    /// <summary>
    /// What the identities of operators begin with that ended before this one started; see
    /// <see cref="Runtime.Election.LeaseReference.Predecessors"/>.
    /// </summary>
    public string? Predecessors { get; init; }

    /// <summary>Where metrics and probes are served; null disables both.</summary>
    public IPEndPoint? ProbeAddress { get; init; }

    /// <summary>Where probes are served once more, without metrics and files, for kubelet; null for nowhere.</summary>
    public IPEndPoint? HealthAddress { get; init; }

    /// <summary>
    /// Connects to one API server by its own address, such as https://10.0.0.10:6443, until the operator ends. Null if there is only the
    /// given transport.
    /// </summary>
    public Func<Uri, IApiTransport>? ConnectTo { get; init; }

    /// <summary>
    /// Connects to where clients reach the API, as the spec of the cluster says, until the operator ends. Only a server that has the API's
    /// own names may be accepted there. Null if upgrades should not count failed requests.
    /// </summary>
    public Func<Uri, IApiTransport>? ConnectToApi { get; init; }

    /// <summary>How many objects of a kind are reconciled at the same time.</summary>
    public int Workers { get; init; } = 2;

    /// <summary>The folder for temporary files, which need the space of the largest compressed snapshot; null for the system's.</summary>
    public string? SpoolDirectory { get; init; }

    /// <summary>Further work that runs while this process leads, with the operator's connection; null for none.</summary>
    public Func<KubernetesClient, CancellationToken, Task>? LeaderWork { get; init; }
}
