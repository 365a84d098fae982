using Daytwo.AgentApi.Joining;
using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Operator.CertificateRequests;

/// <summary>Everything that a decision about a request depends on.</summary>
/// <param name="JudgesKubelets">Whether someone wants the operator to judge what kubelets ask for themselves.</param>
internal sealed record RequestSeen(CertificateSigningRequest Request, bool JudgesKubelets)
{
    /// <summary>Of what kubelets ask for to serve with. Kubernetes itself approves the certificates by which they log in.</summary>
    public const string KubeletServers = "kubernetes.io/kubelet-serving";

    /// <summary>What is known about the machine, and not from it.</summary>
    public MachineStanding Standing { get; init; } = new();

    /// <summary>Null when a machine asks that is in the cluster already.</summary>
    public JoiningMachine? Joining { get; init; }

    /// <summary>Whether someone has to decide about the request, and it is the operator.</summary>
    public bool IsOpen => Verdict is null && (JoiningMachine.Asks(Request.Spec) || IsOfMachine);

    /// <summary>
    /// The claim of a machine whose token two have used. One of them has certificates, and may be the wrong one, so the instance ends.
    /// Without its Host the agent's certificate is not renewed. That of the kubelet is, by Kubernetes, until the cluster gets a new CA.
    /// </summary>
    public NodeClaim? Betrayed =>
        Verdict?.Reason == CertificateRequestDecisions.SecondKey
        && Joining is { Claim: { } claim, IsExpected: true }
        && claim.Metadata.CreationTimestamp <= Request.Metadata.CreationTimestamp
            ? claim
            : null;

    private Condition? Verdict => Request.Status?.Conditions?.FirstOrDefault(condition => condition.Type is "Approved" or "Denied");

    private bool IsOfMachine => Request.Spec is { Username: { } user, Groups: { } groups } && Request.Spec.SignerName switch
    {
        Kinds.Signer => MachineCertificates.IsAgent(user, groups),
        KubeletServers => JudgesKubelets && user.StartsWith("system:node:", StringComparison.Ordinal) && groups.Contains("system:nodes"),
        _ => false,
    };
}

/// <summary>Something to do because of a request.</summary>
internal abstract record RequestEffect
{
    /// <summary>Gives up a machine, whose instance ends then.</summary>
    public sealed record EndMachine(NodeClaim Claim) : RequestEffect;
}
