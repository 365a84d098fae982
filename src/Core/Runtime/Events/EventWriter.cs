using System.Globalization;
using System.Text.Json.Nodes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;

namespace Daytwo.Runtime.Events;

/// <summary>Writes Event objects. Its requests are repeatable: an event's name follows from its first occurrence.</summary>
internal sealed class EventWriter(KubernetesClient client, string controller, string instance)
{
    /// <summary>Events of cluster-scoped objects live where kubectl looks for them.</summary>
    private const string ClusterScopedNamespace = "default";

    /// <summary>The same objects in the core group, where alone the API lets an event's text change.</summary>
    private static readonly Resource<Event> Core = new(
        new ResourceType("", "v1", "events", "Event", Namespaced: true), KubernetesJson.Default.Event);

    /// <summary>The refusal, or null.</summary>
    public async ValueTask<ApiError?> Write(SeriesOutput output, CancellationToken ct)
    {
        if (output.Count > 1)
        {
            var updated = await Update(output, ct).ConfigureAwait(false);
            if (updated is not { Kind: ApiErrorKind.NotFound })
            {
                return updated;
            }
        }

        var created = await Create(output, ct).ConfigureAwait(false);
        return created is { Kind: ApiErrorKind.AlreadyExists } ? null : created;
    }

    private static string Namespace(EventOccurrence occurrence) =>
        string.IsNullOrEmpty(occurrence.Regarding.Namespace) ? ClusterScopedNamespace : occurrence.Regarding.Namespace;

    private static string Name(EventOccurrence first)
    {
        var suffix = first.At.UtcTicks.ToString("x", CultureInfo.InvariantCulture);
        var name = first.Regarding.Name ?? "unknown";
        return $"{name[..Math.Min(name.Length, 200)].TrimEnd('.', '-')}.{suffix}";
    }

    private async ValueTask<ApiError?> Create(SeriesOutput output, CancellationToken ct)
    {
        var first = output.First;
        var body = new EventWrite
        {
            Metadata = new ObjectMetaWrite { Name = Name(first), Namespace = Namespace(first) },
            EventTime = first.At,
            ReportingController = controller,
            ReportingInstance = EventText.Fit(instance, EventText.LongestWord),
            Action = EventText.Fit(first.Notice.Action, EventText.LongestWord),
            Reason = EventText.Fit(first.Notice.Reason, EventText.LongestWord),
            Note = EventText.Fit(output.Latest.Notice.Note, EventText.LongestNote),
            Type = first.Notice.Level.ToString(),
            Regarding = first.Regarding,
            Series = output.Count == 1 ? null : new EventSeries { Count = output.Count, LastObservedTime = output.Latest.At },
        };
        var type = KubernetesJson.Default.EventWrite;
        return (await client.Create(Event.Resource, Namespace(first), body, type, ct).ConfigureAwait(false)).Error;
    }

    private async ValueTask<ApiError?> Update(SeriesOutput output, CancellationToken ct)
    {
        var series = new JsonObject
        {
            ["count"] = output.Count,
            ["lastObservedTime"] = output.Latest.At.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ss.ffffffZ", CultureInfo.InvariantCulture),
        };
        var repeats = JsonPatchOperation.Add("/series", series);
        if (!output.Reworded)
        {
            return await Patch(Event.Resource, output, [repeats], ct).ConfigureAwait(false);
        }

        var text = JsonPatchOperation.Add("/message", EventText.Fit(output.Latest.Notice.Note, EventText.LongestNote));
        return await Patch(Core, output, [repeats, text], ct).ConfigureAwait(false);
    }

    private async ValueTask<ApiError?> Patch(
        Resource<Event> resource, SeriesOutput output, JsonPatchOperation[] patch, CancellationToken ct) =>
        (await client.JsonPatch(resource, Namespace(output.First), Name(output.First), patch, null, ct).ConfigureAwait(false)).Error;
}
