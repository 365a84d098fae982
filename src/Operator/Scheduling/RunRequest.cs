using System.Globalization;
using Daytwo.Crds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Operator.Scheduling;

/// <summary>A run that somebody has asked for with <see cref="Kinds.RunAnnotation"/>.</summary>
internal static class RunRequest
{
    /// <returns>Null when there is no such annotation, or it is no time.</returns>
    public static DateTimeOffset? TimeOf(ObjectMeta backup)
    {
        var text = backup.Annotations?.GetValueOrDefault(Kinds.RunAnnotation);
        return DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var at) ? at : null;
    }
}
