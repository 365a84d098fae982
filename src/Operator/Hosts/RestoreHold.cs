using Daytwo.Crds;
using Daytwo.Crds.Hosts;

namespace Daytwo.Operator.Hosts;

/// <summary>
/// After a restore from a backup, the API believes what was true then: machines, certificates and snapshots that came later are unknown to
/// it. So nothing is changed for its sake until a person has looked.
/// </summary>
public static class RestoreHold
{
    /// <summary>How often held work looks again. No event says that the cluster's description has become readable.</summary>
    internal static readonly TimeSpan PollInterval = TimeSpan.FromMinutes(1);

    private static readonly long MaxEpoch = DateTimeOffset.MaxValue.ToUnixTimeSeconds();

    /// <param name="hosts">Each of them counts, unless <see cref="HostFilter"/> has found that it is outside the control plane.</param>
    /// <returns>Why nothing may be changed; null when it may.</returns>
    public static string? Of(IEnumerable<Host> hosts)
    {
        Host[] all = [.. hosts];
        var unreadable = all.Where(host => !HostFilter.IsOutsideControlPlane(host)).Min(host => host.Metadata.Unreadable);
        return Reported(all) ?? Unfinished(all) ?? (unreadable is null ? null : $"it is unknown whether the cluster was restored: {unreadable}");
    }

    /// <summary>Only for a restore that is known.</summary>
    /// <inheritdoc cref="Of"/>
    public static string? Reported(IEnumerable<Host> hosts) => hosts.Any(Waits)
        ? "the cluster was restored from a backup: 'daytwo resume' shows what differs, and lets the operator continue"
        : null;

    /// <summary>Whether a machine reports a restore that no person has looked at. An epoch that is no date is ignored.</summary>
    public static bool Waits(Host host) => host.Status.RestoreEpoch > host.Spec.RestoreEpoch && host.Status.RestoreEpoch <= MaxEpoch;

    /// <summary>A person may resume too early. Retention would then delete the only snapshot with which the restore can end.</summary>
    private static string? Unfinished(IEnumerable<Host> hosts) =>
        hosts.Where(host => host.Status is { Role: HostRole.Controller or HostRole.Etcd, Health.RestoreStepAt: not null })
            .Min(host => host.Metadata.Name) is { } machine
            ? $"a restore is not finished on {machine}: repeat 'daytwo restore apply', or go back with 'daytwo restore undo'"
            : null;
}
