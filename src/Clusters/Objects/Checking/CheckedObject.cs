using System.Text.Json.Nodes;
using Daytwo.Objects.Comparison;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Recovery;

namespace Daytwo.Objects.Checking;

/// <summary>What is found of an object after a recovery.</summary>
public enum Verdict
{
    Same,
    Different,
    LeftOut,
    Missing,

    /// <summary>The API did not show it.</summary>
    Unknown,
}

/// <summary>A field that is not as it was saved.</summary>
/// <param name="IsAnnounced">Whether the plan had said so.</param>
public sealed record CheckedField(FieldChange Change, string Reason, bool IsAnnounced);

/// <summary>An object as it was read back.</summary>
/// <param name="Reason">Why it is missing, left out or unknown, or what went wrong with it; null when there is nothing to say.</param>
public sealed record CheckedObject(ObjectKey Key, Verdict Verdict, string? Reason, IReadOnlyList<CheckedField> Fields)
{
    /// <summary>Whether it is not what the plan had promised.</summary>
    public bool IsFailure { get; init; }

    /// <param name="result">Null when nothing was written.</param>
    /// <param name="found">Null when it does not exist.</param>
    /// <param name="uids">The uids that objects have now, by those that they had.</param>
    public static CheckedObject Of(RecoveryStep step, RecoveryResult? result, JsonObject? found, IReadOnlyDictionary<string, string> uids)
    {
        if (step.Action == RecoveryAction.LeaveOut)
        {
            return new CheckedObject(step.Key, Verdict.LeftOut, step.Notes[0], []);
        }

        var refusal = step.Action == RecoveryAction.Impossible ? step.Notes[0] : result?.Why;
        var isGone = found is null || found.Map("metadata")?["deletionTimestamp"] is not null;
        if (step.AwaitsRollout && refusal is null && (isGone || Rollouts.RevisionOf(found) != Rollouts.RevisionOf(step.Saved?.Json)))
        {
            return new CheckedObject(step.Key, Verdict.LeftOut, "the rollout of its workload has reached it since", []);
        }

        if (found is null || isGone)
        {
            return new CheckedObject(step.Key, Verdict.Missing, refusal ?? "somebody has deleted it again", []) { IsFailure = true };
        }

        if (step.Saved is not { Json: { } saved })
        {
            return new CheckedObject(step.Key, Verdict.Unknown, step.Notes[0], []) { IsFailure = step.Action != RecoveryAction.Keep };
        }

        var changes = SavedComparison.Differences(step.Saved, found, uids).ToList();
        var isWritten = result?.Outcome is RecoveryOutcome.Created or RecoveryOutcome.Replaced or RecoveryOutcome.Finished;
        // Whoever changes a field becomes its manager.
        if (isWritten && (changes.Count == 0 || FieldManagers.IsUnfinished(found))
            && SavedComparison.OfManagers(saved, found) is { } managers)
        {
            changes.Add(managers);
        }

        if (step.PromisedVolume is { } volume && !IsBound(found, volume))
        {
            changes.Add(new FieldChange("status.phase", $"Bound to {volume}", found.Map("status").Text("phase")));
        }

        var trouble = result?.Outcome == RecoveryOutcome.Existed ? "somebody else created it first" : refusal ?? result?.Problem;
        // What the plan said was about the object that it would have written.
        var announced = isWritten || result is null ? step.Announced : [];
        CheckedField[] fields = [.. changes.Select(change => Judge(change, announced, trouble))];
        var isFailure = fields.Any(field => !field.IsAnnounced) || result?.Problem is not null || step.Action == RecoveryAction.Impossible;
        var verdict = isFailure || fields.Length > 0 ? Verdict.Different : Verdict.Same;
        return new CheckedObject(step.Key, verdict, isFailure ? trouble : null, fields) { IsFailure = isFailure };
    }

    public static bool IsBound(JsonObject? claim, string volume) =>
        claim.Map("status").Text("phase") == "Bound" && claim.Map("spec").Text("volumeName") == volume;

    private static CheckedField Judge(FieldChange change, IReadOnlyList<Announcement> announced, string? trouble)
    {
        if (announced.FirstOrDefault(announcement => announcement.Covers(change)) is { } said)
        {
            return new CheckedField(change, said.Reason, IsAnnounced: true);
        }

        var reason = change switch
        {
            { Path: "status.phase" } => "it has not got its volume; 'kubectl describe' shows why",
            { After: null } => "the API, a webhook or a controller dropped it",
            { Before: null } => "the API, a webhook or a controller added it",
            _ => "the API, a webhook or a controller changed it",
        };
        return new CheckedField(change, trouble ?? reason, IsAnnounced: false);
    }
}
