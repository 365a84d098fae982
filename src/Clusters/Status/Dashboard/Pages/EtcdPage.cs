using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Display;
using Daytwo.Operator.Health;
using Daytwo.Status.Dashboard.Rendering;

namespace Daytwo.Status.Dashboard.Pages;

/// <summary>etcd's members: how near each is to its quota, and how fast its disk is.</summary>
internal static class EtcdPage
{
    public static Html Of(ClusterView view)
    {
        if (ClusterSection.Lack(view, "the quota and latency of etcd") is { } lack)
        {
            return lack;
        }

        var etcd = view.Report.Etcd;
        var facts = Parts.Facts(
            ("Members", Working(etcd)),
            ("Needed for a quorum", Show.Number((etcd?.Members / 2) + 1)),
            ("Leader", etcd?.Leader is { } leader ? view.MachineLink(leader) : null),
            ("Version", etcd?.Version));
        var summary = etcd is null
            ? Parts.Calm("It is unknown whether etcd has a quorum, because no agent has a current list of its members.")
            : Html.From($"<article id=\"about\">{facts}</article>");
        return summary
            .Section("members", "Members", Members(view, view.Machines) ?? Parts.Empty("No machine reports a member."))
            .Section("upkeep", "Defragmentation", Defragmentations(view))
            .Commands(("Ask the members now", "daytwo etcd status --spec cluster.yaml"), ("Defragment them", "daytwo etcd defragment --spec cluster.yaml"));
    }

    public static string Working(EtcdState? etcd) => etcd is null ? "Unknown" : $"{Math.Min(etcd.Working, etcd.Members)} of {etcd.Members} working";

    public static Html? Members(ClusterView view, IEnumerable<MachineHealth> machines)
    {
        var table = new Table("members", "Member", "State", "Database", "In use", "Quota used", "Disk latency, p99", "Leader changes", "Alarms");
        foreach (var machine in machines.Where(machine => IsMember(view, machine)))
        {
            var member = machine.Host!.Status.Etcd ?? new HostEtcdMember();
            var fault = Fault(machine, member);
            var role = machine.Hearing == Hearing.Heard && member.Role is { } known ? Show.Good(known) : Show.Neutral("Unknown");
            table.Row(
                fault is not null,
                view.MachineLink(machine.Name),
                fault is null ? role : Show.Bad(fault),
                Show.Bytes(member.DatabaseBytes),
                Show.Bytes(member.InUseBytes),
                Show.Share(member.DatabaseBytes, member.QuotaBytes),
                member.DiskMilliseconds is { } latency ? $"{latency} ms" : "not measured",
                Show.Number(member.LeaderChanges),
                Show.List(member.Alarms));
        }

        return table.ToHtml();
    }

    /// <summary>A member that is down reports no figures, and must not vanish from the table.</summary>
    private static bool IsMember(ClusterView view, MachineHealth machine) =>
        machine.Host!.Status.Etcd is not null
        || machine.Checkup?.Faults?.Any(fault => fault.Program == "etcd") == true
        || view.Objects.DescribedEtcd?.Any(described => described.Name == machine.Name) == true;

    private static string? Fault(MachineHealth machine, HostEtcdMember member)
    {
        if (machine.Hearing != Hearing.Heard)
        {
            return null;
        }

        if (machine.Checkup?.Faults?.FirstOrDefault(fault => fault.Program == "etcd") is { } found)
        {
            return found.Reason;
        }

        var health = machine.Host!.Status.Conditions?.FirstOrDefault(known => known is { Type: ConditionTypes.EtcdHealthy, Status: "False" });
        return member.Fault is null ? health?.Reason : HostFaultReasons.Unhealthy;
    }

    private static Html? Defragmentations(ClusterView view)
    {
        var table = new Table("upkeep", "Member", "Would free", "Last run", "Result", "Waits for", "Window");
        foreach (var host in view.Machines.Select(machine => machine.Host!).Where(host => host.Status.Etcd is not null))
        {
            var last = host.Status.Defragmentation;
            table.Row(
                last?.Failed == true,
                view.MachineLink(host.Metadata.Name),
                Show.Bytes(host.Status.Etcd!.DatabaseBytes - host.Status.Etcd.InUseBytes),
                Show.Relative(last?.CompletedAt) ?? "none yet",
                last?.Message,
                last?.Waiting,
                Show.Window(host.Spec.Window, view.Now));
        }

        return table.ToHtml();
    }
}
