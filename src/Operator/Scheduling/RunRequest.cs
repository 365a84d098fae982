using System.Globalization;
using Daytwo.Crds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Operator.Scheduling;

/// <summary>A run that somebody has asked for with <see cref="Kinds.RunAnnotation"/>.</summary>
internal static class RunRequest
{
    public const int LongestNote = 200;

    /// <returns>Null when there is no such annotation, or it is no time.</returns>
    public static DateTimeOffset? TimeOf(ObjectMeta backup)
    {
        var text = backup.Annotations?.GetValueOrDefault(Kinds.RunAnnotation);
        return DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var at) ? at : null;
    }

    /// <summary>The value of <see cref="Kinds.NoteAnnotation"/>. It names its request, because a later one may leave it in place.</summary>
    public static string Annotate(string requestedAt, string note) => $"{requestedAt} {note}";

    /// <returns>Null when the present request has no note.</returns>
    public static string? NoteOf(ObjectMeta backup)
    {
        var annotations = backup.Annotations ?? new Dictionary<string, string>();
        return annotations.GetValueOrDefault(Kinds.NoteAnnotation)?.Split(' ', 2) is [var time, { Length: <= LongestNote } note]
            && time == annotations.GetValueOrDefault(Kinds.RunAnnotation)
            ? note
            : null;
    }
}
