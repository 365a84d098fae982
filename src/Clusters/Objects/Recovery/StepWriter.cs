using System.Text.Json.Nodes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Objects.Checking;
using Daytwo.Objects.Comparison;
using Daytwo.Objects.Helm;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;

namespace Daytwo.Objects.Recovery;

/// <summary>Works out the step for an object that can be recovered: what is sent, and what will be different.</summary>
/// <param name="comesBack">Whether the object that had a uid is meant to be recovered.</param>
internal sealed class StepWriter(RecoveryRequest request, LiveState live, Func<string, bool> comesBack)
{
    private const int FieldsInNote = 3;

    public List<VolumeRelease> Releases { get; } = [];

    /// <summary>The uids of owners that exist, by those that they had.</summary>
    public Dictionary<string, string> Uids { get; } = [];

    public static RecoveryStep Keep(ObjectKey key, params IReadOnlyList<string> notes) =>
        new(key, RecoveryAction.Keep, notes) { Announced = [new Announcement("", "it existed, and stays as it is")] };

    /// <param name="rolloutOwner">The workload that it is recovered for; null when it is for its own sake.</param>
    public RecoveryStep Step(SavedObject saved, ObjectKey? rolloutOwner)
    {
        var (key, former) = (RecoveryPlanner.Target(saved.Key, request.Into), saved.Json!);
        var (type, uid) = (live.Served(former.Text("apiVersion"), former.Text("kind"))!, former.Map("metadata").Text("uid"));
        var exists = live.Contents.GetValueOrDefault(key);
        var draft = new ObjectDraft(former);
        if (rolloutOwner is not null)
        {
            Rollouts.Explain(draft);
        }

        FormerLife.End(draft);
        Version(draft, type);
        var volume = Place(draft, saved, key, exists);
        var status = Status(draft, saved.Key, type, key != saved.Key, exists);
        Owners(draft, key.Namespace);
        if (rolloutOwner is null)
        {
            ClusterReference.Warn(draft, live);
        }

        SayWhatTeardownDid(draft, saved);
        var step = new RecoveryStep(key, RecoveryAction.Create, draft.Notes)
        {
            Type = type,
            Body = draft.Body,
            FormerUid = uid,
            // A controller gives every new namespace this account, and may be faster.
            ReplacesNew = DefaultAccount.Is(key),
            Announced = draft.Announced,
            Status = status,
            PromisedVolume = volume,
            HasLostVolume = draft.HasLostVolume,
            RolloutOwner = rolloutOwner,
        };
        if (!live.Objects.TryGetValue(key, out var there))
        {
            return step;
        }

        Uids[uid] = there.Uid;
        return exists is null ? Keep(key, "it exists") : Existing(step, draft, saved, exists);
    }

    /// <summary>An object that has no fields but its owners gets no manager, so only their absence shows that it is unfinished.</summary>
    private static bool IsUnfinished(RecoveryStep step, JsonObject exists, bool isSameLife)
    {
        var metadata = exists.Map("metadata");
        var lacksOwners = step.Body.Map("metadata").Items("ownerReferences").Any() && !metadata.Items("ownerReferences").Any();
        return FieldManagers.IsUnfinished(exists) || (!isSameLife && lacksOwners && !metadata.Items("managedFields").Any());
    }

    /// <summary>The type of a Secret never changes, also without the flag.</summary>
    private static bool IsImmutable(JsonObject exists, FieldChange[] changes) =>
        exists.Kind() is ("", "ConfigMap" or "Secret")
        && changes.Any(change => change.Path == "type" || (exists.Flag("immutable") && !FieldPath.IsBelow(change.Path, "metadata")));

    private long MomentOf(SavedObject saved) => request.Moments.GetValueOrDefault(saved.Key, saved.Revision);

    private static string Fields(IReadOnlyCollection<FieldChange> changes)
    {
        var more = changes.Count > FieldsInNote ? $" and {changes.Count - FieldsInNote} more" : "";
        return string.Join(", ", changes.Take(FieldsInNote).Select(change => change.Path)) + more;
    }

    private RecoveryStep Existing(RecoveryStep step, ObjectDraft draft, SavedObject saved, JsonObject exists)
    {
        var isSameLife = exists.Map("metadata").Text("uid") == step.FormerUid;
        var all = SavedComparison.Differences(saved, exists);
        FieldChange[] unplanned = [.. all.Where(change => !draft.Announced.Any(announced => announced.Covers(change)))];
        // A copy leaves alone what belongs to the whole cluster.
        var mayReplace = !step.Key.IsNamespace && (request.Into is null || step.Key.Namespace is not null);
        var isPlaceholder = DefaultAccount.Is(step.Key) && !isSameLife && DefaultAccount.IsUntouched(exists);
        // An uninstall that keeps the history, or was interrupted, marks the record that it would otherwise have deleted.
        var isUninstalled = isSameLife && HelmRelease.HasEnded(step.Key, exists) && !HelmRelease.HasEnded(step.Key, saved.Json);
        if (unplanned.Length > 0 && mayReplace && (request.Overwrite || isPlaceholder || isUninstalled))
        {
            if (IsImmutable(exists, unplanned))
            {
                var note = $"it differs in {Fields(unplanned)}, and is immutable: delete it, and recover it with --at {MomentOf(saved)}";
                return new RecoveryStep(step.Key, RecoveryAction.Impossible, [note]);
            }

            return step with
            {
                Action = RecoveryAction.Replace,
                Notes = [isUninstalled ? "it becomes what it was before 'helm uninstall'" : $"it differs in {Fields(unplanned)}", .. draft.Notes],
                ReplacesNew = isPlaceholder && !request.Overwrite,
            };
        }

        if (step.PromisedVolume is not null || IsUnfinished(step, exists, isSameLife))
        {
            var others = unplanned.Where(change => !FieldPath.IsBelow(change.Path, "metadata.ownerReferences"));
            draft.Say(step.PromisedVolume is { } name ? $"it still waits for its volume {name}" : "an earlier recovery created it");
            if (others.ToArray() is { Length: > 0 } changed)
            {
                draft.Say($"it differs in {Fields(changed)}", changed.Select(change => change.Path));
            }

            return step with { Action = RecoveryAction.Finish };
        }

        if (all.Count == 0)
        {
            return Keep(step.Key, "it exists, and is the same");
        }

        var effect = step.Key == saved.Key ? "makes it what it was" : $"would replace it with a copy from {saved.Key.Namespace}";
        var advice = unplanned.Length > 0 && mayReplace ? $": --overwrite {effect}" : "";
        // Only the claim's note applies to an object that is not written.
        var volume = draft.Announced.Where(announced => announced.Field == "spec.volumeName" && all.Any(announced.Covers)).Take(1);
        var kept = Keep(step.Key, [$"it exists, and differs in {Fields(all)}{advice}", .. volume.Select(announced => announced.Reason)]);
        return kept with { HasLostVolume = step.HasLostVolume && volume.Any() };
    }

    /// <summary>Nothing proves that a change during a teardown was its work, and not a person's.</summary>
    private void SayWhatTeardownDid(ObjectDraft draft, SavedObject saved)
    {
        if (HelmRelease.HasEnded(saved.Key, draft.Former))
        {
            draft.Say("the backup has this revision only as 'helm uninstall' left it; 'helm rollback' installs it again");
        }
        else if (request.PassedOver.GetValueOrDefault(saved.Key) is { Json: { } json } later && !HelmRelease.HasEnded(saved.Key, json)
            && FieldChanges.Between(draft.Former, json, withStatus: false).Where(IsOfContent).ToArray() is [_, ..] changes)
        {
            draft.Say($"it is as before its teardown changed {Fields(changes)}; --at {later.Revision} has that change");
        }

        static bool IsOfContent(FieldChange change) => !FieldPath.IsBelow(change.Path, "metadata");
    }

    private static void Version(ObjectDraft draft, ResourceType type)
    {
        if (draft.Body.Text("apiVersion") is var stored && stored != type.ApiVersion)
        {
            draft.Say($"as {type.ApiVersion}, since the API no longer serves {stored}", "apiVersion");
            draft.Body["apiVersion"] = type.ApiVersion;
        }
    }

    /// <summary>Decides about what objects hold outside of themselves: addresses, ports and volumes.</summary>
    /// <returns>The volume that a claim gets back; null for none.</returns>
    private string? Place(ObjectDraft draft, SavedObject saved, ObjectKey key, JsonObject? exists)
    {
        var isCopy = key != saved.Key;
        if (isCopy)
        {
            new ObjectCopy(request.Into!, live).Prepare(draft, key);
            if (key.IsNamespace && request.CopyOf is { } original)
            {
                draft.Metadata.MapToFill("annotations")[CopyTarget.Annotation] = original;
            }

            if (!request.Start)
            {
                StoppedWorkloads.Stop(draft);
            }
        }

        JsonObject? volume = null;
        switch (draft.Body.Kind())
        {
            case ("", "Namespace") when request.Marks.TryGetValue(key.Name, out var mark):
                draft.Metadata.MapToFill("annotations")[RecoveryMark.Annotation] = mark;
                break;
            case ("", "PersistentVolume") when request.Attendants.TryGetValue(key, out var claim):
                draft.Say($"it had the data of {claim}, which is still there unless somebody has removed the disk", "spec.claimRef");
                break;
            case ("", "Service"):
                ServiceAddresses.Decide(draft, exists, live);
                break;
            case ("", "PersistentVolumeClaim") when exists is not null:
                volume = ClaimedVolume.Continue(draft, exists, MomentOf(saved), live);
                break;
            case ("", "PersistentVolumeClaim") when !isCopy:
                volume = ClaimedVolume.Decide(draft, live);
                break;
            case ("certificates.k8s.io", "CertificateSigningRequest") when exists is null:
                draft.Say("it must be approved and signed again");
                break;
        }

        Rollouts.Warn(draft);
        if (exists is not null)
        {
            ExistingLife.Continue(draft, exists);
        }

        if (volume is not null && ClaimedVolume.Release(volume, exists) is { } release)
        {
            Releases.Add(release);
        }

        return volume?.Map("metadata").Text("name");
    }

    /// <returns>What to write through the status subresource; null for nothing.</returns>
    private JsonNode? Status(ObjectDraft draft, ObjectKey key, ResourceType type, bool isCopy, JsonObject? exists)
    {
        if (SavedCluster.IsBuiltIn(key))
        {
            return SavedStatus.OfBuiltIn(draft, isCopy, exists, live);
        }

        var hasSubresource = live.Catalog.FindByKind(type.ApiVersion, type.Kind)?.Subresources.Contains("status") == true;
        return SavedStatus.OfCustom(draft, isCopy, exists, hasSubresource);
    }

    /// <summary>An owner that neither exists nor comes back must go, or the garbage collector deletes the object.</summary>
    private void Owners(ObjectDraft draft, string? ns)
    {
        if (draft.Metadata?["ownerReferences"] is not JsonArray owners)
        {
            return;
        }

        foreach (var owner in owners.OfType<JsonObject>().ToArray())
        {
            var key = live.KeyOf(owner, ns);
            if (key is not null && live.Objects.GetValueOrDefault(key) is { DeletionTimestamp: null } exists)
            {
                Uids[owner.Text("uid")] = exists.Uid;
            }
            else if (!comesBack(owner.Text("uid")))
            {
                owners.Remove(owner);
                var fate = key is not null && live.Unread.ContainsKey(key) ? "cannot be read" : "is gone";
                draft.Say($"its owner {owner.Text("kind")} {owner.Text("name")} {fate}, and it stays without", "metadata.ownerReferences");
            }
        }
    }
}
