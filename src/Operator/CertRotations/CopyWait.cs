using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Operator.KeyCopies;
using Daytwo.Operator.MachineCopies;

namespace Daytwo.Operator.CertRotations;

/// <summary>Holds a step after which the stored copy of the cluster's keys, or that of its kit, would no longer bring it back.</summary>
/// <remarks>A cluster that has never had a sealed copy waits for none.</remarks>
internal static class CopyWait
{
    /// <returns>What the step waits for; null when the keys are stored as the machines have them now.</returns>
    public static string? Of(RotationSeen seen)
    {
        Host[] controllers = [.. seen.Hosts.Where(host => host.Status.Role == HostRole.Controller)];
        if (controllers.All(host => host.Status is { SealedFiles: null, KeyCopy: null }))
        {
            return null;
        }

        if (seen.Task is { } task)
        {
            return Waiting($"{task.Metadata.Name} is still being changed");
        }

        var cause = controllers.Any(host => host.Status.SealedFiles is not null) ? OfKit(seen, controllers) : OfKeys(seen, controllers);
        return cause is null ? null : Waiting(cause);
    }

    /// <summary>The condition Ready while a plan waits. A task that runs shows for itself.</summary>
    public static (string Reason, string Message)? Fault(RotationSeen seen, string? waiting) =>
        waiting is null || seen.Task is not null ? null : (RotationDecisions.Waiting, waiting);

    private static string Waiting(string cause) =>
        $"Waits until a sealed copy with the new key is stored: {cause}. If this lasts, 'daytwo status' shows what to do";

    private static string? OfKit(RotationSeen seen, Host[] controllers)
    {
        // During a task a machine reports the copy from before, and times have whole seconds.
        if (seen.Rotation.Status.LastRenewal is { } last
            && controllers.Any(host => host.Metadata.Name == last.Host && host.Status.ReportedAt <= last.CompletedAt))
        {
            return $"{last.Host} has not reported since its task";
        }

        if (KitFault.Of(controllers, seen.Backups) is { } fault)
        {
            return fault.Cause;
        }

        // A rebuild would pass such a copy over.
        return controllers.FirstOrDefault(host => host.Status.SealedFiles!.HasRun != true) is { } untried
            ? $"not all services of {untried.Metadata.Name} have run with their files as they are: repair or restart them"
            : null;
    }

    private static string? OfKeys(RotationSeen seen, Host[] controllers)
    {
        if (ReportedCopies.Newest(controllers) is not { } newest)
        {
            return "no control plane machine can seal the cluster's keys";
        }

        return ReportedCopies.IsStored(newest, controllers, seen.Backups)
            ? null
            : "an EtcdBackup with a schedule stores it, and so does 'daytwo cluster keys backup'";
    }
}
