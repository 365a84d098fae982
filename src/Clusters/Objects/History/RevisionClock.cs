using System.Globalization;
using System.Text.Json.Nodes;

namespace Daytwo.Objects.History;

/// <summary>
/// Says when revisions were, which etcd does not note: components of the cluster renew their leases every few seconds, and write down when.
/// </summary>
/// <param name="renewals">In the order of their revisions.</param>
public sealed class RevisionClock(IReadOnlyList<LeaseRenewal> renewals)
{
    /// <summary>The time of the last renewal up to a revision; null when there is none.</summary>
    public DateTimeOffset? At(long revision)
    {
        var (low, high) = (0, renewals.Count);
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = renewals[middle].Revision <= revision ? (middle + 1, high) : (low, middle);
        }

        for (var i = low - 1; i >= 0; i--)
        {
            if (Time(renewals[i].RenewTime()) is { } time)
            {
                return time;
            }
        }

        return null;
    }

    /// <summary>A time in an object; null when there is none.</summary>
    internal static DateTimeOffset? Time(JsonNode? text) =>
        text is JsonValue value && value.TryGetValue<string>(out var written)
        && DateTimeOffset.TryParse(written, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time) ? time : null;
}

/// <summary>One renewal of a lease.</summary>
/// <param name="RenewTime">Reads the time that the lease got.</param>
public sealed record LeaseRenewal(long Revision, Func<JsonNode?> RenewTime);
