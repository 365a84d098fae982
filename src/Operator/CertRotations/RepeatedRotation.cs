using Daytwo.AgentApi.Tasks;
using Daytwo.Crds;

namespace Daytwo.Operator.CertRotations;

/// <summary>Keeps a finished replacement from running once more when GitOps or a restore brings its CertRotation back.</summary>
/// <remarks>The machines remember the names, because a restore takes back all that the API knows.</remarks>
internal static class RepeatedRotation
{
    public const string Reason = "AlreadyDone";

    /// <returns>Null when the rotation may begin, or go on with what an object of its name has left unfinished.</returns>
    public static string? Refusal(RotationSeen seen)
    {
        var (name, spec, status) = (seen.Rotation.Metadata.Name, seen.Rotation.Spec, seen.Rotation.Status);
        if (seen.Task is not null || status.LastRenewal is not null || status.Authority?.Signer is not null)
        {
            return null;
        }

        var subject = spec.Key?.ToString() ?? spec.Authority.ToString();
        var entry = RotationEntry.Of(subject, name);
        var witnesses = seen.Hosts.Where(host => host.Status.Rotations?.Contains(entry) == true).ToArray();
        // A machine may report the new key of a later rotation before the name of that one.
        var wasRefused = status.Conditions?.Any(condition => condition.Reason == Reason) == true;
        if (!wasRefused && (witnesses.Length == 0 || witnesses.Any(IsAtIt)))
        {
            return null;
        }

        return $"A CertRotation named {name} has already worked on the {subject} {(spec.Key is null ? "CA" : "key")}, so this one "
            + "replaces nothing. Delete it, also from Git. For another replacement, use a new name";

        bool IsAtIt(Host host) =>
            host.Status.Rotations!.Last(one => one.StartsWith(RotationEntry.Of(subject, ""), StringComparison.Ordinal)) == entry
            && (host.Status.Keys?.Any(key => key.Name == spec.Key && key.Next is not null) == true
                || host.Status.Authorities?.Any(one => one.Name == spec.Authority && one.Successor is not null) == true);
    }
}
