using Daytwo.Agent.Procedures.Facts;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Trials;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Objects;
using Daytwo.Runtime.Conditions;

namespace Daytwo.Agent.Reporting;

/// <summary>What the checkups of a machine have found.</summary>
/// <param name="IsChanging">Whether a command or a task is changing the machine.</param>
public sealed record Findings(IReadOnlyList<HostFault> Faults, bool IsChanging);

/// <summary>Describes a machine for its Host object.</summary>
public static class HostReport
{
    private const long DiskStep = 256L << 20;
    private static readonly TimeSpan DeprecationMemory = TimeSpan.FromDays(30);

    /// <param name="epoch">The machine's restore epoch.</param>
    /// <param name="host">The object as it is.</param>
    /// <param name="pods">Null on machines whose routes to pods are not Daytwo's.</param>
    public static HostStatus Of(
        Host host,
        HostProfile profile,
        HostFacts facts,
        HostDescription found,
        long epoch,
        string agentVersion,
        PodNetworkState? pods = null,
        Findings? findings = null)
    {
        var conditions = new ConditionList(
            [.. (host.Status.Conditions ?? []).Where(
                condition => condition.Type == ConditionTypes.Ready || (condition.Type == ConditionTypes.PodNetwork && pods is not null)
                    || (condition.Type == ConditionTypes.EtcdHealthy && found.Etcd is not null))],
            host.Metadata.Generation,
            facts.Time);
        if (Fault(profile, facts, found, findings?.Faults ?? []) is { } fault)
        {
            var isPlanned = findings is { IsChanging: true } && findings.Faults.All(known => known.Folder is not null);
            conditions.False(ConditionTypes.Ready, isPlanned ? HostReadyReasons.Changing : HostReadyReasons.Fault, fault);
        }
        else
        {
            conditions.True(ConditionTypes.Ready, HostReadyReasons.Running, "All of the cluster's services run");
        }

        if (pods is not null)
        {
            var status = pods.IsComplete ? ConditionStatus.True : ConditionStatus.False;
            conditions.Set(ConditionTypes.PodNetwork, status, pods.Reason, pods.Message);
        }

        var etcd = EtcdMemberReport.Of(host.Status.Etcd, found.Etcd, facts.Time);
        if (found.Etcd is { Id.Length: > 0 } member)
        {
            _ = EtcdMemberReport.Concern(profile.Name, member, etcd!) is { } concern
                ? conditions.False(ConditionTypes.EtcdHealthy, concern.Reason!, concern.Message)
                : conditions.True(ConditionTypes.EtcdHealthy, "Healthy", "The database has space, and the disk is fast enough");
        }

        var version = (Program(found, "kube-apiserver") ?? Program(found, "kubelet"))?.Version;
        return new HostStatus
        {
            ObservedGeneration = host.Metadata.Generation,
            Conditions = conditions.ToList(),
            Role = RoleOf(profile, found),
            KubernetesVersion = version is { Length: > 0 } ? "v" + version : null,
            CertificatesExpireAt = found.Certificates.Count == 0 ? null : found.Certificates.Min(certificate => certificate.NotAfter),
            ReportedAt = ApiTime.Of(facts.Time),
            AgentVersion = agentVersion,
            RestoreEpoch = epoch,
            MachineID = facts.MachineId,
            BootID = facts.BootId.Length > 0 ? facts.BootId : null,
            RebootRequired = facts.RebootRequired ? true : null,
            UnfinishedPackages = facts.UnfinishedPackages is [] ? null : facts.UnfinishedPackages,
            MissingFixes = facts.MissingFixes is [] ? null : facts.MissingFixes,
            OperatingSystem = facts.OperatingSystem,
            KernelVersion = facts.Kernel,
            CgroupVersion = facts.Cgroups,
            FreeDiskBytes = facts.FreeBytes / DiskStep * DiskStep,
            FreeProgramDiskBytes = facts.FreeBytesIn(FreeSpace.Programs) / DiskStep * DiskStep,
            Programs = [.. found.Programs.Select(program => new HostProgram
            {
                // Every job that finds a kubelet expects a Node.
                Name = program.IsStandalone ? "standalone-kubelet" : program.Name,
                Unit = program.Unit.Length > 0 ? program.Unit : null,
                Version = program.Version.Length > 0 ? program.Version : null,
                Flags = program.Flags,
                Fixed = program.Fixed,
                Edited = program.Edited,
                Emulates = program.Emulates,
                Alpha = program.Alpha,
            })],
            Trial = found.Trial is { } trial ? Of(trial) : null,
            ApiServer = found.Programs.FirstOrDefault(program => program.Name == "kubelet")?.Flags.GetValueOrDefault("kubeconfig") is { } kubeconfig
                // The API would refuse all of the report for an odd one.
                ? found.Kubeconfigs.FirstOrDefault(config => config.Path == kubeconfig && ApiAddress.IsValid(config.Server))?.Server
                : null,
            Certificates = [.. found.Certificates.Select(certificate => new HostCertificate
            {
                Path = certificate.Path,
                Subject = certificate.Subject,
                Issuer = certificate.Issuer,
                SignedBy = certificate.SignedBy.Length > 0 ? certificate.SignedBy : null,
                SerialNumber = certificate.SerialNumber,
                Fingerprint = certificate.Fingerprint.Length > 0 ? certificate.Fingerprint : null,
                ValidFrom = certificate.NotBefore,
                ExpiresAt = certificate.NotAfter,
                // The agent renews its own.
                Renewable = certificate.Key is not null && !certificate.Programs.Contains("daytwo"),
                SelfRenewing = certificate.RotatedKey is null ? null : true,
                Served = certificate.Served,
            })],
            Clients = found.Clients.Count == 0 ? null : [.. found.Clients.Take(HostClient.Most).Select(client => new HostClient
            {
                User = client.User,
                Certificate = client.Certificate,
            })],
            DeprecatedApis = DeprecatedApis(host.Status.DeprecatedApis ?? [], found.DeprecatedApis ?? [], facts.Time),
            Authorities = found.Authorities.Count == 0 ? null : [.. found.Authorities.Select(authority => new HostAuthority
            {
                Name = Enum.Parse<AuthorityName>(authority.Authority.ToString()),
                Certificates = authority.Certificates,
                Signer = authority.Signer,
                Issued = authority.Issued,
                Successor = authority.Successor is { } next
                    ? new HostAuthoritySuccessor { Certificate = next.Certificate, Cross = next.Cross }
                    : null,
            })],
            Etcd = etcd,
        };
    }

    private static HostRole RoleOf(HostProfile profile, HostDescription found)
    {
        if (Runs(profile, "kube-apiserver"))
        {
            return HostRole.Controller;
        }

        if (Runs(profile, "kubelet") && !found.Programs.Concat(found.Stopped).Any(program => program.IsStandalone))
        {
            return HostRole.Worker;
        }

        return Runs(profile, "etcd") ? HostRole.Etcd : HostRole.Balancer;
    }

    private static HostTrial Of(TrialRecord trial) => new()
    {
        Id = trial.Id,
        From = trial.From,
        To = trial.To,
        State = Enum.Parse<HostTrialState>(trial.State.ToString()),
        Programs = trial.Programs.Length > 0 ? [.. trial.Programs.Select(program => program.Name)] : null,
        Fault = trial.Fault,
    };

    /// <summary>A kube-apiserver forgets what it reported when it restarts, so what others saw lately stays.</summary>
    private static IReadOnlyList<HostDeprecatedApi>? DeprecatedApis(
        IReadOnlyList<HostDeprecatedApi> before, IReadOnlyList<DeprecatedApi> found, DateTimeOffset now)
    {
        var today = new DateTimeOffset(now.UtcDateTime.Date, TimeSpan.Zero);
        HostDeprecatedApi[] all =
        [
            .. found.Select(api => new HostDeprecatedApi
            {
                Name = api.Name,
                RemovedIn = api.RemovedIn,
                Callers = api.Callers.Count > 0 ? api.Callers : before.FirstOrDefault(known => known.Name == api.Name)?.Callers,
                SeenAt = today,
            }),
            .. before.Where(known => known.SeenAt + DeprecationMemory > now && found.All(api => api.Name != known.Name)),
        ];
        return all.Length == 0 ? null : [.. all.OrderBy(api => api.Name, StringComparer.Ordinal).Take(HostDeprecatedApi.Most)];
    }

    private static string? Fault(HostProfile profile, HostFacts facts, HostDescription found, IReadOnlyList<HostFault> faults)
    {
        var stopped = profile.Components.Select(component => component.Unit).Except(facts.Services).ToArray();
        if (stopped.Length > 0)
        {
            var verb = stopped.Length == 1 ? "is" : "are";
            return $"{string.Join(", ", stopped)} {verb} not running; '{ComponentCommands.Of(stopped[0]).Log}' on {profile.Name} shows why";
        }

        if (found.Etcd?.Fault is { } fault)
        {
            return "etcd: " + fault;
        }

        if (found.Certificates.FirstOrDefault(certificate => certificate.NotAfter <= facts.Time) is { } expired)
        {
            return $"{expired.Path} expired at {expired.NotAfter:u}";
        }

        // A disk that fills up stops no work as long as the services run.
        if (faults.FirstOrDefault(known => known.Folder is null) is { } service)
        {
            var log = service.Reason == HostFaultReasons.DamagedFile ? "" : $"; '{ComponentCommands.Of(service.Unit ?? service.Program).Log}' on {profile.Name} shows more";
            return HostFaultText.Of(service) + log;
        }

        return found.Damaged is [var damaged, ..] ? damaged : null;
    }

    private static FoundProgram? Program(HostDescription found, string name) =>
        found.Programs.FirstOrDefault(program => program.Name == name && !program.IsStandalone);

    private static bool Runs(HostProfile profile, string program) => profile.Components.Any(component => component.Program == program);
}
