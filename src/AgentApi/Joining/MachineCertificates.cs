using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.State;
using Daytwo.Pki;
using Daytwo.Pki.Issuing;

namespace Daytwo.AgentApi.Joining;

/// <summary>
/// The certificates that a machine gets through the API: the operator approves only these, and controllers sign only these, whatever was
/// approved. So a stolen credential, a machine's or the operator's, cannot obtain another machine's identity.
/// </summary>
public static class MachineCertificates
{
    /// <summary>A machine that joins the cluster logs in as a ServiceAccount with its own name, which follows.</summary>
    public const string JoiningUser = "system:serviceaccount:" + JoinOrder.Namespace + ":";

    private const string JoiningGroup = "system:serviceaccounts:" + JoinOrder.Namespace;
    private const string AgentUser = "daytwo:host:";
    private const string AgentGroup = "daytwo:hosts";
    public const string ControllerGroup = "daytwo:controllers";
    public const string NodeUser = "system:node:";
    public const string NodeGroup = "system:nodes";
    public const string ProxyUser = "system:kube-proxy";
    public const string ProxyGroup = "system:node-proxier";

    /// <summary>Judges what an agent or a machine that joins asks of controllers, by what others than the machine know about it.</summary>
    /// <param name="user">Who asks; the name in the API ends with that of the machine.</param>
    /// <param name="groups">The groups of that user.</param>
    public static CertificateVerdict Judge(
        string user, IReadOnlyCollection<string> groups, RequestedCertificate wanted, MachineStanding standing)
    {
        var objection = Objection(user, groups, wanted, wanted.Uses)
            ?? (IsJoining(user, groups) ? JoiningObjection(MachineOf(user), standing)
                : IsAgent(user, groups) ? AgentObjection(user, wanted, standing)
                : $"{user} is not a machine of this cluster");
        return objection is null ? JudgeNames(MachineOf(user), wanted, standing) : CertificateVerdict.Denied(objection);
    }

    /// <summary>Judges what a kubelet asks of Kubernetes for its server.</summary>
    /// <param name="uses">What the certificate will be for, as <see cref="KeyUses"/> has it.</param>
    public static CertificateVerdict JudgeKubelet(
        string user,
        IReadOnlyCollection<string> groups,
        RequestedCertificate wanted,
        IReadOnlyCollection<string> uses,
        MachineStanding standing) =>
        Objection(user, groups, wanted, uses) is { } objection
            ? CertificateVerdict.Denied(objection)
            : JudgeNames(MachineOf(user), wanted, standing);

    /// <summary>
    /// Judges what a machine without the cluster's keys has renewed over ssh. An attacker on it could ask for an administrator's
    /// certificate there.
    /// </summary>
    /// <returns>Why it is not signed; null when it is.</returns>
    public static string? RenewalObjection(RecordedMachine machine, SigningRequest asked, RecordedCluster cluster) =>
        RenewalObjection(machine, asked.Signer, RequestedCertificate.Read(asked.Request), cluster);

    /// <summary>What the operator and the signer will say when a CertRotation lets the agent of a worker ask.</summary>
    /// <returns>Why it is not signed; null when it is.</returns>
    public static string? RotationObjection(string machine, RequestedCertificate wanted, RecordedCluster cluster)
    {
        var standing = new MachineStanding { Cluster = cluster, HasHost = true, HasNode = true, IsRenewing = true };
        var verdict = Judge(AgentUser + machine, [AgentGroup], wanted, standing);
        return verdict.Fate == CertificateFate.Allowed ? null : verdict.Reason;
    }

    public static string? RenewalObjection(
        RecordedMachine machine, Authority signer, RequestedCertificate wanted, RecordedCluster cluster)
    {
        // A server's certificate made by hand often allows both uses. Its name alone gives a client no rights.
        var isPlainServers = wanted.CommonName == machine.Name
            && wanted is { HasPlainSubject: true, IsAuthority: false, Organizations: [] };
        return signer != Authority.Cluster ? $"only control plane machines get certificates of the CA of {signer}"
            : (isPlainServers ? null : Objection(AgentUser + machine.Name, [AgentGroup], wanted, wanted.Uses))
                ?? new MachineNames(machine, cluster).Trespass(wanted);
    }

    /// <param name="user">Who asks: an agent, a kubelet or a machine that joins, whose name in the API ends with that of its machine.</param>
    /// <param name="groups">The groups of that user.</param>
    /// <param name="uses">What the certificate will be for, as <see cref="KeyUses"/> has it.</param>
    /// <returns>Why the machine does not get it; null when it does, as far as subject and uses go.</returns>
    public static string? Objection(
        string user, IReadOnlyCollection<string> groups, RequestedCertificate wanted, IReadOnlyCollection<string> uses)
    {
        var machine = MachineOf(user);
        if (uses.Count == 0 || uses.Except([KeyUses.Client, KeyUses.Server]).Any())
        {
            return $"a certificate of {machine} is for servers or clients, and says so";
        }

        if (wanted.HasOtherNames)
        {
            return $"{machine} asks for names that are neither DNS names nor IP addresses, such as URIs, which the API gives to no machine";
        }

        var client = uses.Contains(KeyUses.Client);
        var isItsOwn = wanted.HasPlainSubject && !wanted.IsAuthority && (wanted.CommonName switch
        {
            var name when IsJoining(user) && name == AgentUser + machine => wanted.Organizations is [AgentGroup],
            var name when !IsJoining(user) && name == user => wanted.Organizations.Count > 0 && wanted.Organizations.All(groups.Contains),
            var name when name == NodeUser + machine => wanted.Organizations is [NodeGroup],
            var name when name == machine => !client && wanted.Organizations is [],
            // Certificates made by hand often allow both uses, whatever they are for.
            ProxyUser => client && wanted.Organizations is [] or [ProxyGroup],
            _ => false,
        });
        if (!isItsOwn && wanted.CommonName == ProxyUser && wanted.Organizations.Except([ProxyGroup]).Any())
        {
            return $"{machine} does not get a certificate for '{wanted.Subject}': kube-proxy may have no organization but {ProxyGroup}. "
                + "Current agents leave others out: run 'daytwo install --spec cluster.yaml'";
        }

        return isItsOwn ? null : $"{machine} does not get a certificate for '{wanted.Subject}': only for its agent, kubelet and kube-proxy";
    }

    /// <summary>Whether a certificate is for the agent of that controller. No other machine may get the cluster's keys.</summary>
    public static bool IsForController(RequestedCertificate certificate, string machine) =>
        certificate.CommonName == AgentUser + machine && certificate.Organizations.Contains(ControllerGroup);

    /// <summary>Whether a user is a machine that has no certificate yet.</summary>
    public static bool IsJoining(string user) => user.StartsWith(JoiningUser, StringComparison.Ordinal);

    /// <inheritdoc cref="IsJoining(string)"/>
    public static bool IsJoining(string user, IReadOnlyCollection<string> groups) => IsJoining(user) && groups.Contains(JoiningGroup);

    /// <summary>Whether a user is the agent of a machine.</summary>
    public static bool IsAgent(string user, IReadOnlyCollection<string> groups) =>
        user == AgentUser + MachineOf(user) && groups.Contains(AgentGroup);

    /// <summary>The machine of a user.</summary>
    public static string MachineOf(string user) => user[(user.LastIndexOf(':') + 1)..];

    private static string? JoiningObjection(string machine, MachineStanding standing) =>
        standing.Claimed is null ? $"no machine is expected under the name {machine}"
        : standing.HasHost || standing.Cluster?.Machine(machine) is not null
            ? $"there is a machine {machine} already, which asks for its certificates itself"
        : null;

    private static string? AgentObjection(string user, RequestedCertificate wanted, MachineStanding standing)
    {
        var machine = MachineOf(user);
        return !standing.HasHost ? $"there is no Host {machine}: it was removed, or 'daytwo install --spec cluster.yaml' has yet to add it"
            : wanted.CommonName == user ? null
            : !standing.HasNode ? $"{machine} has no Node, and gets certificates for its agent only"
            : !standing.IsRenewing ? $"{machine} gets this certificate only while a HostTask renews certificates there, as a CertRotation orders it"
            : null;
    }

    private static CertificateVerdict JudgeNames(string machine, RequestedCertificate wanted, MachineStanding standing)
    {
        if (wanted.DnsNames.Count + wanted.Addresses.Count == 0)
        {
            return CertificateVerdict.Allowed;
        }

        if (standing.Cluster is not { } cluster || (cluster.Machine(machine) ?? standing.Claimed) is not { } own)
        {
            return CertificateVerdict.Undecided(
                $"the names and addresses of {machine} are not known: run 'daytwo install --spec cluster.yaml' with a file that lists it");
        }

        return new MachineNames(own, cluster).Objection(wanted) is { } foreign
            ? CertificateVerdict.Denied(foreign)
            : CertificateVerdict.Allowed;
    }
}
