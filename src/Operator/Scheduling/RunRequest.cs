using System.Globalization;
using System.Text.Json.Nodes;
using Daytwo.Crds;
using Daytwo.Display;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;

namespace Daytwo.Operator.Scheduling;

/// <summary>A run that somebody has asked for with <see cref="Kinds.RunAnnotation"/>.</summary>
public static class RunRequest
{
    public const int LongestNote = 200;

    /// <returns>Null when there is no such annotation, or it is no time.</returns>
    public static DateTimeOffset? TimeOf(ObjectMeta backup)
    {
        var text = backup.Annotations?.GetValueOrDefault(Kinds.RunAnnotation);
        return DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var at) ? at : null;
    }

    /// <summary>A note names the time of its request, because a later request may leave it in place.</summary>
    /// <returns>Null when the present request has none.</returns>
    public static string? NoteOf(ObjectMeta backup)
    {
        var annotations = backup.Annotations ?? new Dictionary<string, string>();
        return annotations.GetValueOrDefault(Kinds.NoteAnnotation)?.Split(' ', 2) is [var time, { Length: <= LongestNote } note]
            && time == annotations.GetValueOrDefault(Kinds.RunAnnotation)
            ? note
            : null;
    }

    /// <param name="note">For the snapshot; null for none.</param>
    /// <param name="manager">Who asks, as the field manager.</param>
    public static ValueTask<ApiResult<EtcdBackup>> Send(
        KubernetesClient client, EtcdBackup backup, DateTimeOffset at, string? note, string manager, CancellationToken ct)
    {
        var time = LocalTime.Word(at);
        var annotations = new JsonObject { [Kinds.RunAnnotation] = time };
        if (note is not null)
        {
            annotations[Kinds.NoteAnnotation] = $"{time} {note}";
        }

        return BackupAnnotations.Apply(client, backup, annotations, manager, ct);
    }
}
