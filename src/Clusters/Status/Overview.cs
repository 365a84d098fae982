using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts.Gating;
using LongOperation = Daytwo.Operator.Hosts.Gating.Operation;

namespace Daytwo.Status;

/// <summary>The certificate on the machines that expires first.</summary>
public sealed record NextCertificate(string Host, string Path, DateTimeOffset ExpiresAt);

/// <summary>A long operation that is not finished, or a planned restart.</summary>
/// <param name="Running">False while it waits: for a person, a time, a machine or the operator.</param>
public sealed record WorkState(string Name, bool Running, string Detail);

/// <summary>What is worth knowing about a cluster, also while all is well.</summary>
internal static class Overview
{
    /// <summary>How many machines run each release of Kubernetes.</summary>
    public static IReadOnlyDictionary<string, int> Versions(IEnumerable<Host> hosts) => new SortedDictionary<string, int>(
        hosts.Select(host => host.Status.KubernetesVersion).OfType<string>().CountBy(version => version).ToDictionary(),
        StringComparer.Ordinal);

    public static NextCertificate? Certificate(IEnumerable<Host> hosts) => hosts
        .SelectMany(host => (host.Status.Certificates ?? [])
            .Where(certificate => certificate.ExpiresAt is not null)
            .Select(certificate => new NextCertificate(host.Metadata.Name, certificate.Path, certificate.ExpiresAt!.Value)))
        .MinBy(certificate => certificate.ExpiresAt);

    public static IReadOnlyList<WorkState> UnderWay(
        ClusterObjects seen, IReadOnlyList<MachineHealth> machines, OperatorState @operator, DateTimeOffset now)
    {
        var operations = new Operations
        {
            Upgrades = seen.NodeUpgrades.Items,
            Rotations = seen.CertRotations.Items,
            Backups = seen.EtcdBackups.Items,
            Hosts = seen.Hosts.Items,
            Tasks = seen.HostTasks.Items,
            Lease = seen.ControlPlaneLease,
        };
        return [.. operations.UnderWay(now).Select(Of), .. machines.SelectMany(Restarts)];

        WorkState Of(LongOperation operation) => operation.IsCommand || @operator.State != OperatorPresence.Absent
            ? new WorkState(operation.Name, operation.IsRunning, operation.Detail)
            : new WorkState(operation.Name, false, "no operator runs");

        static IEnumerable<WorkState> Restarts(MachineHealth machine) => machine.Faults
            .Where(part => part.State == PartState.Planned)
            .Select(part => new WorkState($"a change of {machine.Name}", true, HostFaultText.Of(part.Fault!)));
    }
}
