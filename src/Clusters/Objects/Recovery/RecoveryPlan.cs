using System.Text.Json.Nodes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;

namespace Daytwo.Objects.Recovery;

/// <summary>What a recovery does, and what it cannot bring back.</summary>
/// <param name="Steps">In the order in which they are tried.</param>
/// <param name="Releases">Volumes to free for the claims that had them.</param>
/// <param name="Uids">The uids of owners that exist, by those they had in the snapshot.</param>
public sealed record RecoveryPlan(
    IReadOnlyList<RecoveryStep> Steps, IReadOnlyList<VolumeRelease> Releases, IReadOnlyDictionary<string, string> Uids)
{
    /// <summary>Whether there is anything to do.</summary>
    public bool IsEmpty => !Steps.Any(step => step.IsDue);
}

/// <summary>What to do with one object of the snapshot.</summary>
/// <param name="Key">Where it will be.</param>
/// <param name="Notes">Why, and what will be different from what it was.</param>
public sealed record RecoveryStep(ObjectKey Key, RecoveryAction Action, IReadOnlyList<string> Notes)
{
    /// <summary>The version that the API serves; null when there is nothing to do.</summary>
    public ResourceType? Type { get; init; }

    /// <summary>What to send, still with the owners of the snapshot; null when there is nothing to do.</summary>
    public JsonObject? Body { get; init; }

    /// <summary>The uid that it had.</summary>
    public string FormerUid { get; init; } = "";

    /// <summary>Whether it replaces the object that a controller has made meanwhile, but only while nobody has changed that one.</summary>
    public bool ReplacesNew { get; init; }

    public bool IsDue => Action is RecoveryAction.Create or RecoveryAction.Replace or RecoveryAction.Finish;

    /// <summary>The object as the snapshot has it.</summary>
    public SavedObject? Saved { get; init; }

    /// <summary>What a person must do afterwards, as a sentence without its full stop; null for nothing.</summary>
    public string? FollowUp { get; init; }

    /// <summary>Whether it is a claim whose volume is gone, or belongs to another claim.</summary>
    public bool HasLostVolume { get; init; }

    /// <summary>Whether it is left out because a controller creates it again.</summary>
    public bool IsRecreated { get; init; }

    /// <summary>The differences that the notes tell of.</summary>
    internal IReadOnlyList<Announcement> Announced { get; init; } = [];

    /// <summary>What to write through the status subresource; null for nothing.</summary>
    internal JsonNode? Status { get; init; }

    /// <summary>Whether it is a Job that stays suspended until it has its status. Its controller would start work that is done.</summary>
    internal bool IsHeld => Status is not null && Key is { Group: "batch", Plural: "jobs" } && !Body.Map("spec").Flag("suspend");

    /// <summary>The volume that a claim gets back; null for none.</summary>
    internal string? PromisedVolume { get; init; }

    /// <summary>The workload for whose rollout it is recovered; null for none.</summary>
    internal ObjectKey? RolloutOwner { get; init; }

    /// <summary>Whether the notes say that its workload will replace this pod or revision with a newer one.</summary>
    internal bool AwaitsRollout { get; init; }

    /// <summary>Steps with the same number may be done side by side, after all that have a lower one.</summary>
    internal int Wave { get; init; }

    /// <summary>It is not created before these are there.</summary>
    internal IReadOnlyList<ObjectKey> Needs { get; init; } = [];

    /// <summary>Completes the step for a plan, whose notes also say what is left to a person.</summary>
    internal RecoveryStep Of(SavedObject saved) => this with { Saved = saved, Notes = FollowUp is null ? Notes : [.. Notes, FollowUp] };
}

/// <summary>What to do with an object.</summary>
public enum RecoveryAction
{
    Create,

    /// <summary>Make an object that exists what it was.</summary>
    Replace,

    /// <summary>It exists and stays as it is.</summary>
    Keep,

    /// <summary>Something else creates it again, or nothing needs it.</summary>
    LeaveOut,

    /// <summary>It cannot be recovered.</summary>
    Impossible,

    /// <summary>An earlier recovery created it, and it still lacks its owners, status, field managers or volume.</summary>
    Finish,
}

/// <summary>
/// A volume whose claim was deleted. It is bound again to a claim of the same name once it no longer asks for the old uid.
/// </summary>
/// <param name="Uid">Of the old claim.</param>
public sealed record VolumeRelease(string Volume, string Uid, bool HasResourceVersion);
