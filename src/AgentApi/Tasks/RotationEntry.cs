using Daytwo.Crds;
using Daytwo.Crds.Hosts;

namespace Daytwo.AgentApi.Tasks;

/// <summary>An entry of <see cref="HostStatus.Rotations"/>.</summary>
public static class RotationEntry
{
    /// <summary>On tasks: the CertRotation that ordered them.</summary>
    public const string Label = "daytwo.dev/certrotation";

    /// <param name="subject">The name of the CA or key.</param>
    public static string Of(string? subject, string rotation) => $"{subject}/{rotation}";

    /// <returns>Null unless the task is a step of a CertRotation in replacing a CA or a key.</returns>
    public static string? Of(HostTask task) =>
        (task.Spec.Key?.Name.ToString() ?? task.Spec.Authority?.Name.ToString(), task.Metadata.Labels?.GetValueOrDefault(Label))
            is ({ } subject, { } rotation)
            ? Of(subject, rotation)
            : null;
}
