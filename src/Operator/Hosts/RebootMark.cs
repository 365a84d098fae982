using System.Globalization;
using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Operator.Hosts;

/// <summary>The annotation that tells the cordon of 'daytwo reboot' from that of a person.</summary>
public static class RebootMark
{
    /// <param name="end">The time by which the command has ended.</param>
    public static Dictionary<string, string> Until(DateTimeOffset end) =>
        new() { [Kinds.RebootAnnotation] = end.UtcDateTime.ToString("s", CultureInfo.InvariantCulture) + "Z" };

    public static bool IsCordoned(Node node) => node.Spec?.Unschedulable == true && Of(node) is not null;

    /// <summary>Whether the command has failed or was killed, so that only a person will uncordon the Node.</summary>
    public static bool IsLeftCordoned(Node node, DateTimeOffset now) =>
        IsCordoned(node) && !(DateTimeOffset.TryParse(Of(node), CultureInfo.InvariantCulture, out var end) && now < end);

    /// <summary>'kubectl uncordon' leaves the annotation, and a person's next cordon would then pass for that of a reboot.</summary>
    public static bool IsObsolete(Node node) => node.Spec?.Unschedulable != true && Of(node) is not null;

    private static string? Of(Node node) => node.Metadata.Annotations?.GetValueOrDefault(Kinds.RebootAnnotation);
}
