using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Display;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts;
using Daytwo.Status;

namespace Daytwo.Cli.Etcd;

/// <summary>The members of etcd as their agents last reported them.</summary>
internal static class ReportedMembers
{
    /// <exception cref="CliException">No agent reports one.</exception>
    public static EtcdReport Of(DescribedHosts hosts, DateTimeOffset now)
    {
        var described = hosts.Cluster is { } cluster ? HostFilter.EtcdMachines(cluster, hosts.All) : [];
        var reporting = hosts.All.Where(host => host.Status.Etcd is not null).Select(host => host.Metadata.Name).ToArray();
        if (reporting.Length == 0)
        {
            throw new CliException("no agent reports an etcd member", ExitCode.Usage);
        }

        var names = reporting.Union(described.Select(machine => machine.Name)).Order(StringComparer.Ordinal).ToArray();
        var rows = Array.ConvertAll(
            names, name => Row(name, hosts.All.FirstOrDefault(host => host.Metadata.Name == name), names.Length, now));
        return new EtcdReport(rows.All(row => row.Problem is null), rows);
    }

    private static EtcdMemberRow Row(string name, Host? host, int machines, DateTimeOffset now)
    {
        if (host is null || host.Health(now).IsSilent)
        {
            return EtcdMemberRow.Silent(name, "its agent does not report; --spec cluster.yaml asks the machine over ssh");
        }

        if (host.Status.Etcd is not { Role: not null } member)
        {
            return EtcdMemberRow.Silent(name, host.Status.Etcd?.Fault ?? "etcd does not run");
        }

        return new EtcdMemberRow(
            name,
            member.MemberID,
            member.Role,
            host.Program("etcd")?.Version,
            Revision: null,
            member.DatabaseBytes,
            member.InUseBytes,
            member.QuotaBytes,
            member.Alarms ?? [],
            member.LeaderChanges,
            member.DiskMilliseconds / 1000.0,
            Problem(host.Status, machines));
    }

    private static string? Problem(HostStatus status, int machines)
    {
        if (status.Health?.Faults?.FirstOrDefault(fault => fault.Program == "etcd") is { } fault)
        {
            return $"{fault.Reason}; 'daytwo status' says more";
        }

        if (status.Health?.EtcdMembers is { Count: var members } && members != machines)
        {
            return $"it counts {Human.Count(members, "member")}, and there should be {machines}; 'daytwo status' says more";
        }

        var unhealthy = status.Conditions?.FirstOrDefault(condition => condition is { Type: ConditionTypes.EtcdHealthy, Status: "False" });
        return unhealthy?.Message ?? status.Etcd!.Fault;
    }
}
