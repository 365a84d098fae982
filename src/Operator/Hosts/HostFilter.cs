using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.AgentApi.Authorities;
using Daytwo.AgentApi.Joining;
using Daytwo.AgentApi.State;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Pki.Issuing;
using Daytwo.Releases;

namespace Daytwo.Operator.Hosts;

/// <summary>
/// Removes from the reports of machines what they may not decide. What a worker says about itself stays, and may still be untrue.
/// </summary>
/// <remarks>
/// Guarantees: the role of a machine is the one that the administrator described. Only the machines that are described as control plane or
/// etcd say anything about the cluster as a whole: which CA signs, which keys are in use, what etcd and the apiservers do, and whether
/// it was restored.
/// </remarks>
public static class HostFilter
{
    private const string Remedy = "run 'daytwo install --spec cluster.yaml'";

    /// <param name="cluster">Null when nobody has described the cluster.</param>
    public static FilteredHosts Apply(IReadOnlyList<Host> reported, RecordedCluster? cluster)
    {
        if (cluster is null)
        {
            return new FilteredHosts(
                [.. reported.Select(host => AboutItself(host, role: null))],
                $"the cluster is not described, so it is unknown which machines belong to the control plane: {Remedy}");
        }

        var controlPlane = cluster.Controllers.Concat(cluster.Etcd ?? []).Select(machine => machine.Name).ToHashSet(StringComparer.Ordinal);
        var believed = reported.Where(host => controlPlane.Contains(host.Metadata.Name)).ToArray();
        var unlisted = reported.Where(host => !controlPlane.Contains(host.Metadata.Name) && ProvesToBeController(host, believed)).ToArray();
        var roles = Roles(cluster);
        string[] balancers = [.. (cluster.OtherBalancers ?? []).Prepend(cluster.Balancer).Select(machine => machine.Name)];
        return new FilteredHosts([.. reported.Select(Filter)], Disagreement(controlPlane, believed, unlisted))
        {
            Balancers = balancers,
            DescribedEtcdMembers = EtcdMachines(cluster, believed).Count,
            UnlistedEtcd = [.. reported.Where(RunsEtcd).Except(believed).Select(host => host.Metadata.Name).Order(StringComparer.Ordinal)],
        };

        Host Filter(Host host)
        {
            // The machines of node pools are not described.
            var role = roles.GetValueOrDefault(host.Metadata.Name, HostRole.Worker);
            if (controlPlane.Contains(host.Metadata.Name))
            {
                return host with { Status = host.Status with { Role = role } };
            }

            var own = unlisted.Contains(host) ? AboutItself(host, role: null) : AsResumed(AboutItself(host, role));
            return balancers.Contains(host.Metadata.Name)
                ? own with { Status = own.Status with { SealedFiles = host.Status.SealedFiles } }
                : own;
        }
    }

    /// <summary>Where etcd has machines of its own, a controller may have a member as well.</summary>
    public static IReadOnlyList<RecordedMachine> EtcdMachines(RecordedCluster cluster, IReadOnlyList<Host> hosts)
    {
        if (cluster.Etcd is not { Count: > 0 } own)
        {
            return cluster.Controllers;
        }

        var withEtcd = hosts.Where(RunsEtcd).Select(host => host.Metadata.Name);
        var controllers = cluster.Controllers.IntersectBy(withEtcd, controller => controller.Name);
        return [.. own.UnionBy(controllers, machine => machine.Name)];
    }

    /// <summary>Whether a filtered Host is known to be a worker or the load balancer.</summary>
    public static bool IsOutsideControlPlane(Host filtered) => filtered.Status.Role is HostRole.Worker or HostRole.Balancer;

    private static bool RunsEtcd(Host host) => host.Status.Programs?.Any(program => program.Name == "etcd") == true;

    /// <summary>
    /// A restore that the machine reports then holds no work; its own agent still waits. The epoch in its status stays, for its tasks.
    /// </summary>
    private static Host AsResumed(Host host) =>
        RestoreHold.Waits(host) ? host with { Spec = host.Spec with { RestoreEpoch = host.Status.RestoreEpoch!.Value } } : host;

    /// <summary>A machine with several parts has the first of these roles: stopping its etcd needs the Lease, also on a worker.</summary>
    private static Dictionary<string, HostRole> Roles(RecordedCluster cluster)
    {
        var roles = new Dictionary<string, HostRole>(StringComparer.Ordinal);
        Add(cluster.Controllers, HostRole.Controller);
        Add(cluster.Etcd ?? [], HostRole.Etcd);
        Add(cluster.Workers, HostRole.Worker);
        Add([cluster.Balancer, .. cluster.OtherBalancers ?? []], HostRole.Balancer);
        return roles;

        void Add(IEnumerable<RecordedMachine> machines, HostRole role)
        {
            foreach (var machine in machines)
            {
                roles.TryAdd(machine.Name, role);
            }
        }
    }

    /// <summary>Copies what any machine may report, so that a new field stays out until it is listed here.</summary>
    /// <param name="role">Null when it is unknown.</param>
    private static Host AboutItself(Host host, HostRole? role)
    {
        var status = host.Status;
        return host with
        {
            Status = new HostStatus
            {
                Role = role,
                Conditions = status.Conditions,
                Health = status.Health is { } health ? OnlyOwnParts(health, role) : null,
                Obstacles = status.Obstacles,
                Repair = status.Repair,
                KubernetesVersion = status.KubernetesVersion,
                CertificatesExpireAt = status.CertificatesExpireAt,
                MinCertificateValidity = status.MinCertificateValidity,
                ReportedAt = status.ReportedAt,
                AgentVersion = status.AgentVersion,
                RestoreEpoch = status.RestoreEpoch,
                MachineID = status.MachineID,
                BootID = status.BootID,
                TakenBackAt = status.TakenBackAt,
                Resources = status.Resources,
                RebootRequired = status.RebootRequired,
                UnfinishedPackages = status.UnfinishedPackages,
                MissingFixes = status.MissingFixes,
                Gaps = status.Gaps,
                UpdatesItself = status.UpdatesItself,
                OperatingSystem = status.OperatingSystem,
                KernelVersion = status.KernelVersion,
                CgroupVersion = status.CgroupVersion,
                FreeDiskBytes = status.FreeDiskBytes,
                FreeProgramDiskBytes = status.FreeProgramDiskBytes,
                MirroredReleases = status.MirroredReleases,
                ObservedGeneration = status.ObservedGeneration,
                ApiServer = status.ApiServer,
                Certificates = status.Certificates,
                Programs = status.Programs?.Where(program => !ComponentPrograms.OfControlPlane.Contains(program.Name)).ToArray(),
                Authorities = status.Authorities?.Select(OnlyTrust).ToArray(),
                Keys = status.Keys?.Select(OnlyHolders).ToArray(),
            },
        };
    }

    private static HostHealth OnlyOwnParts(HostHealth health, HostRole? role) => new()
    {
        ChangedAt = health.ChangedAt,
        UnreachedApiServers = role == HostRole.Balancer ? health.UnreachedApiServers : null,
        Faults = health.Faults?.Where(fault => !ComponentPrograms.OfControlPlane.Contains(fault.Program)).ToArray(),
    };

    private static HostAuthority OnlyTrust(HostAuthority authority) =>
        new() { Name = authority.Name, Certificates = authority.Certificates, Issued = authority.Issued };

    private static HostKey OnlyHolders(HostKey key) => new() { Name = key.Name, Obstacle = key.Obstacle, Holders = key.Holders };

    /// <summary>A plan that left out a real apiserver would take away the keys that it needs.</summary>
    /// <returns>Null when the description and the Hosts name the same control plane.</returns>
    private static string? Disagreement(HashSet<string> controlPlane, Host[] believed, Host[] unlisted)
    {
        if (unlisted.Select(host => host.Metadata.Name).Min(StringComparer.Ordinal) is { } extra)
        {
            return $"{extra} has the certificate of a control plane machine, but cluster.yaml does not list it under controllers: "
                + $"add it there and {Remedy}. If it has left the cluster, run 'kubectl delete host {extra}'";
        }

        if (believed.Select(host => host.Metadata.Unreadable).Min(StringComparer.Ordinal) is { } unreadable)
        {
            return unreadable + "; 'daytwo status' says what to do";
        }

        if (controlPlane.Except(believed.Select(host => host.Metadata.Name)).Min(StringComparer.Ordinal) is { } missing)
        {
            return $"cluster.yaml lists {missing} as a part of the control plane, but it has no Host yet: the operator creates it within seconds, "
                + "unless it waits for 'daytwo resume' after a restore";
        }

        return null;
    }

    /// <summary>No worker can get a certificate that the cluster's CA has issued for a control plane machine of its name.</summary>
    private static bool ProvesToBeController(Host host, Host[] believed)
    {
        if (host.Status.AgentCertificate is not { } pem)
        {
            return false;
        }

        var authorities = believed
            .SelectMany(controller => controller.Status.Authorities ?? [])
            .Where(authority => authority.Name == AuthorityName.Cluster)
            .SelectMany(authority => authority.Certificates ?? []);
        try
        {
            using var certificate = X509Certificate2.CreateFromPem(pem);
            return new TrustedAuthorities(Authority.Cluster, [.. authorities]).SignerOf(certificate) is not null
                && MachineCertificates.IsForController(RequestedCertificate.Of(certificate), host.Metadata.Name);
        }
        catch (CryptographicException)
        {
            // What is no certificate proves nothing.
            return false;
        }
    }
}

/// <summary>The machines of a cluster, with only what each may report.</summary>
/// <param name="ClusterUnknown">
/// Why it is not known which machines make up the control plane, and what to do; null when it is known. Work on all of them waits for that.
/// </param>
public sealed record FilteredHosts(IReadOnlyList<Host> All, string? ClusterUnknown)
{
    /// <summary>The machines outside the described control plane that say they run an etcd. Only a person can tell whose it is.</summary>
    public IReadOnlyList<string> UnlistedEtcd { get; init; } = [];

    /// <summary>The names of the load balancers, also of those that have another role.</summary>
    public IReadOnlyList<string> Balancers { get; init; } = [];

    /// <summary>Null when the cluster is not described.</summary>
    public int? DescribedEtcdMembers { get; init; }
}
