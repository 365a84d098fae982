using Daytwo.Crds;
using Daytwo.Operator.MachineCopies;

namespace Daytwo.Status;

/// <summary>Says when an adopted cluster would not survive the loss of its control plane.</summary>
/// <remarks>A kit that has stopped working is a concern, because its owner relies on it. One that was never made is a notice.</remarks>
internal static class KitConcerns
{
    private const string Command = "daytwo backup setup --spec cluster.yaml --store s3://BUCKET/PREFIX --kit DIR";

    /// <summary>Machines report every minute, and the operator then stores their copies.</summary>
    private static readonly TimeSpan StoreDelay = TimeSpan.FromMinutes(2);

    /// <returns>At most one of the two; none when all current files of all machines are stored, or the cluster was not adopted.</returns>
    public static (Concern? Concern, Concern? Notice) Of(ClusterObjects seen, DateTimeOffset now)
    {
        if (seen.Description is not { IsAdopted: true } cluster || seen.Hosts.Items.Count == 0)
        {
            return (null, null);
        }

        var hosts = seen.Hosts.Items.ToDictionary(host => host.Metadata.Name);
        Host[] machines =
            [.. cluster.Sealing.Select(one => hosts.GetValueOrDefault(one.Name) ?? new Host { Metadata = new() { Name = one.Name } })];
        if (KitFault.Of(machines, seen.EtcdBackups.Items) is not { } fault)
        {
            return (null, LeftOut(machines));
        }

        return HasStopped(fault, machines, seen, now) ? (About(fault), null) : (null, About(fault));
    }

    /// <summary>Whether a cluster was adopted, and none of its machines seals its files.</summary>
    public static bool IsNotMade(ClusterObjects seen) => seen is { Description.IsAdopted: true, Hosts.Items.Count: > 0 }
        && seen.Hosts.Items.All(host => host.Status.SealedFiles is null);

    /// <summary>A notice, because the setup has shown these files to a person, and no command adds them.</summary>
    private static Concern? LeftOut(Host[] machines)
    {
        string[] gaps =
        [
            .. from host in machines
               where host.Status.SealedFiles?.LeftOut is not null
               select $"{host.Metadata.Name} ({host.Status.SealedFiles!.LeftOut})",
        ];
        var finding = $"A rebuild would not bring back all files of {string.Join(", ", gaps)}. "
            + "Keep those that a service needs with the kit. This lists what the sealed copies have:";
        return gaps.Length == 0 ? null : new(Concern.Cluster, "kit", finding, "daytwo cluster check restore -o json")
        {
            Reason = ConcernReasons.Kit,
        };
    }

    private static bool HasStopped(KitFault fault, Host[] machines, ClusterObjects seen, DateTimeOffset now)
    {
        var isNew = machines.Any(host => (now - host.Status.SealedFiles?.SealedAt)?.Duration() < StoreDelay);
        // A machine that is half rebuilt or has never reported is a concern of its own, and so is the lack of a schedule.
        return fault.Reason switch
        {
            KitReason.NotMade or KitReason.NoSchedule => false,
            KitReason.CannotSeal => machines.Any(host => host.Status.SealedFiles is { Problem: not null, RebuildUnfinished: not true }),
            KitReason.Incomplete => !isNew && machines.Any(host => host.Status is { SealedFiles: null, ReportedAt: not null }),
            KitReason.NotStoredYet => !isNew && seen.EtcdBackups.IsRead,
            _ => true,
        };
    }

    private static Concern About(KitFault fault)
    {
        var (remedy, command) = fault.Reason switch
        {
            KitReason.CannotSeal or KitReason.StoreFails => ("Once that is corrected, this shows that it works:", Command),
            KitReason.LeftOut => ("Make them smaller. Or keep those that a service needs with the kit, and accept the gap:", Command),
            KitReason.Outdated => ("This makes a kit that fits, in a new folder:", Command + " --new-kit"),
            _ => ("This stores them:", Command),
        };
        var finding = $"The cluster would not survive the loss of its control plane, because {fault.Cause}. {remedy}";
        return new(Concern.Cluster, "kit", finding, command) { Reason = ConcernReasons.Kit };
    }
}
