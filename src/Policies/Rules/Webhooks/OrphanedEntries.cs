using System.Text.Json.Nodes;
using Daytwo.Rules.Comparing;
using Daytwo.Rules.Rendering;

namespace Daytwo.Rules.Webhooks;

/// <summary>
/// Entries of a webhook configuration that no replica is alive to write. Rules that were deleted or taken out of mode Enforce since must
/// not refuse requests through them.
/// </summary>
public static class OrphanedEntries
{
    /// <summary>
    /// What the configuration must say: the entries that the rules ask for now, called as before.
    /// Those of a failure policy that has no entry yet wait for a replica, which alone has a certificate.
    /// </summary>
    /// <param name="live">The entries as they are.</param>
    /// <param name="closed">Whether entries that are to fail closed may do so.</param>
    /// <returns>Null when they say so already.</returns>
    public static JsonArray? Mend(AdmissionPhase phase, EntryPlan plan, JsonArray live, bool closed)
    {
        var there = live.OfType<JsonObject>().ToLookup(entry => WebhookEntry.OfName((string?)entry["name"] ?? "")?.FailurePolicy);
        var wanted = new List<JsonObject>();
        foreach (var (planned, entry) in EntryRendering.Ordered(phase, plan).Zip(EntryRendering.Entries(phase, plan, closed)))
        {
            if (there[planned.Entry.FailurePolicy].FirstOrDefault()?["clientConfig"] is JsonObject address)
            {
                entry["clientConfig"] = WebhookTarget.WithPath(address, planned.Entry.Path);
                wanted.Add(entry);
            }
        }

        if (wanted.Count > 0)
        {
            // The canary: a replica that comes back writes it again, like everything else.
            wanted.AddRange(there[null].Select(entry => (JsonObject)entry.DeepClone()));
        }

        var mended = Json.Array(wanted);
        return Shown.Same(live, mended) ? null : mended;
    }
}
