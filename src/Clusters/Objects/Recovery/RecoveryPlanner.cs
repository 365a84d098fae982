using System.Text.Json.Nodes;
using Daytwo.Blockers;
using Daytwo.Objects.Helm;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;

namespace Daytwo.Objects.Recovery;

/// <summary>Decides what to do with each object that is to be recovered.</summary>
public sealed class RecoveryPlanner
{
    private readonly RecoveryRequest _request;
    private readonly LiveState _live;
    private readonly LeftOut _leftOut;
    private readonly Rollouts _rollouts;
    private readonly StoppedWorkloads _stopped;

    /// <summary>By the uids that they had.</summary>
    private readonly Dictionary<string, SavedObject> _saved;
    private readonly StepWriter _writer;
    private readonly HelmHistory _helm;

    private RecoveryPlanner(RecoveryRequest request, LiveState live)
    {
        (_request, _live) = (request, live);
        _leftOut = LeftOut.Among(request.Objects);
        JsonObject[] readable = [.. request.Objects.Select(saved => saved.Json).OfType<JsonObject>()];
        (_rollouts, _stopped) = (new Rollouts(readable), new StoppedWorkloads(readable));
        _saved = request.Objects.Where(saved => UidOf(saved).Length > 0).DistinctBy(UidOf).ToDictionary(UidOf);
        _writer = new StepWriter(request, live, ComesBack);
        _helm = new HelmHistory(request, live);
    }

    public static RecoveryPlan Plan(RecoveryRequest request, LiveState live)
    {
        var planner = new RecoveryPlanner(request, live);
        var steps =
            RecoveryOrder.Sort([.. request.Objects.Where(planner.IsNeeded).Select(saved => planner.Step(saved).Of(saved))]);
        return new RecoveryPlan(steps, planner._writer.Releases, planner._writer.Uids);
    }

    /// <summary>Where an object will be.</summary>
    public static ObjectKey Target(ObjectKey key, string? into)
    {
        if (into is null)
        {
            return key;
        }

        if (key.IsNamespace)
        {
            return key with { Name = into };
        }

        return key.Namespace is null ? key : key with { Namespace = into };
    }

    private static string UidOf(SavedObject saved) => saved.Json.Map("metadata").Text("uid");

    private bool IsNeeded(SavedObject saved)
    {
        var key = Target(saved.Key, _request.Into);
        return !_request.Attendants.TryGetValue(saved.Key, out var other)
            || FieldManagers.IsUnfinished(_live.Contents.GetValueOrDefault(key))
            || !(_live.Objects.ContainsKey(key) || _live.Objects.ContainsKey(Target(other, _request.Into)));
    }

    private RecoveryStep Step(SavedObject saved)
    {
        var key = Target(saved.Key, _request.Into);
        if (saved.Json is not { } former)
        {
            return _live.Objects.GetValueOrDefault(key) is { DeletionTimestamp: null } && !_request.Overwrite
                ? StepWriter.Keep(key, $"it exists, and is not compared, because the saved one is {saved.Obstacle}")
                : new RecoveryStep(key, RecoveryAction.Impossible, [$"it is {saved.Obstacle}"]);
        }

        var rolloutOwner = RolloutOwner(former);
        if (rolloutOwner is null && WhyLeftOut(saved.Key, former) is { } why)
        {
            return OrphanOfJob(key, former)
                ?? new RecoveryStep(key, RecoveryAction.LeaveOut, [why.Message]) { IsRecreated = why.Reason == LeftOut.Recreated };
        }

        if (Obstacle(saved.Key, former) is { } obstacle)
        {
            return new RecoveryStep(key, RecoveryAction.Impossible, [obstacle]);
        }

        var step = _writer.Step(saved, rolloutOwner);
        if (rolloutOwner is not null && _rollouts.WillReplace(ControllerOf(former)!.Json!, former))
        {
            return step with { AwaitsRollout = true, Notes = [.. step.Notes, "the rollout goes on, and replaces it in its turn"] };
        }

        return step.IsDue ? step with { FollowUp = _helm.FollowUp(saved) } : step;
    }

    /// <summary>Other workloads adopt their pods again. A new Job selects only pods with its own uid.</summary>
    /// <returns>Null when the object is no pod that still runs without its Job.</returns>
    private RecoveryStep? OrphanOfJob(ObjectKey key, JsonObject former)
    {
        if (ControllerOf(former) is not { Key: { Group: "batch", Plural: "jobs" } } job || !_leftOut.Keeps(job)
            || _live.Objects.ContainsKey(job.Key) || job.Json.Map("spec").Flag("manualSelector")
            || _live.Contents.GetValueOrDefault(key) is not { } pod || pod.Controller() is not null
            || pod.Map("status").Text("phase") is "Succeeded" or "Failed")
        {
            return null;
        }

        var followUp = $"Job {job.Key.Name} does not adopt its pod {key.Name}, and starts another for the same work: delete one of them";
        return StepWriter.Keep(key, "it has outlived its Job") with { FollowUp = followUp };
    }

    private SavedObject? ControllerOf(JsonObject json) => _saved.GetValueOrDefault(json.Controller().Text("uid"));

    /// <summary>Also one that is impossible now: what it owned stays unfinished, until a later run has brought it back.</summary>
    private bool ComesBack(string uid) => _saved.GetValueOrDefault(uid) is { Json: { } json } saved
        && (WhyLeftOut(saved.Key, json) is null || RolloutOwner(json) is not null);

    private Blocker? WhyLeftOut(ObjectKey key, JsonObject json)
    {
        if (Rollouts.IsHistory(json) && ControllerOf(json) is { Json: { } workload } && !_rollouts.Needs(workload, json))
        {
            return new("beyond the revisionHistoryLimit of its workload");
        }

        if (_helm.WouldMix(key))
        {
            return new(
                "its release was installed again, and Helm would take this record for the current one", "--overwrite resets the release");
        }

        var isOfCopy = _request.Into is { } into && into != key.Namespace;
        var notCopied = isOfCopy ? ObjectCopy.LeftOut(json) ?? ToolRecords.LeftOut(key, json) : null;
        return _leftOut.Why(json) ?? ((notCopied ?? WhyStopped(key, json)) is { } why ? new Blocker(why) : null);
    }

    private string? WhyStopped(ObjectKey key, JsonObject json) =>
        !_request.Start && Target(key, _request.Into) != key ? _stopped.LeftOut(key, json) : null;

    /// <summary>Where the workload will be whose rollout needs this object; null when there is none.</summary>
    private ObjectKey? RolloutOwner(JsonObject json)
    {
        if (ControllerOf(json) is not { Json: { } workload } owner
            || !_rollouts.Needs(workload, json)
            || _leftOut.Why(workload) is not null
            || (WhyStopped(owner.Key, workload) ?? WhyStopped(owner.Key, json)) is not null
            || Obstacle(owner.Key, workload) is not null)
        {
            return null;
        }

        // A workload that exists has a history of its own, unless a recovery was interrupted between the two.
        var target = Target(owner.Key, _request.Into);
        var type = _live.Served(json.Text("apiVersion"), json.Text("kind"));
        var own = type is null ? null : ObjectKey.Of(type, target.Namespace, json.Map("metadata").Text("name"));
        var isUnfinished = own is not null && FieldManagers.IsUnfinished(_live.Contents.GetValueOrDefault(own));
        return isUnfinished || !_live.Objects.ContainsKey(target) ? target : null;
    }

    /// <returns>Why an object cannot be recovered; null when it can.</returns>
    private string? Obstacle(ObjectKey source, JsonObject former)
    {
        var key = Target(source, _request.Into);
        if (!IsNamedBy(source, former))
        {
            return AnotherObject(former);
        }

        if (key.Namespace is { } ns && _live.Objects.GetValueOrDefault(ObjectKey.OfNamespace(ns)) is { DeletionTimestamp: not null })
        {
            return "its namespace is still being deleted: wait until it is gone, or recover into another";
        }

        if (_live.Objects.GetValueOrDefault(key) is { DeletionTimestamp: not null } going)
        {
            var waits = going.Finalizers is [_, ..] finalizers ? $", and waits for {string.Join(", ", finalizers)}" : "";
            return "it is still being deleted" + waits;
        }

        if (_live.Unread.TryGetValue(key, out var refusal))
        {
            return $"the API does not tell whether it exists: {refusal}";
        }

        if (_live.Served(former.Text("apiVersion"), former.Text("kind")) is not null)
        {
            return null;
        }

        var unknown = _live.Catalog.Problems.FirstOrDefault(one => one.Subject?.Split('/') is [var group, _] && group == key.Group);
        return unknown is not null
            ? $"the cluster does not say whether it serves {key.Resource}: {unknown}"
            : $"the cluster does not serve {key.Resource}: recover its CustomResourceDefinition, too, with crd/{key.Resource}";
    }

    /// <summary>A plan shows keys, and objects are created from values. kube-apiserver never stores a value under another key.</summary>
    private bool IsNamedBy(ObjectKey key, JsonObject value)
    {
        var metadata = value.Map("metadata");
        var ns = metadata.Text("namespace");
        if (metadata.Text("name") != key.Name || (ns.Length > 0 && ns != key.Namespace))
        {
            return false;
        }

        // A kind that the cluster does not serve is impossible for that reason.
        var type = _live.Served(value.Text("apiVersion"), value.Text("kind"));
        return type is null || (key.IsOf(type) && type.Namespaced == (key.Namespace is not null));
    }

    private static string AnotherObject(JsonObject value)
    {
        var metadata = value.Map("metadata");
        var place = metadata.Text("namespace") is { Length: > 0 } ns ? $" in the namespace {ns}" : "";
        return $"its stored value is another object, {value.Text("kind")} {metadata.Text("name")}{place}: "
            + "the snapshot is damaged or forged, so use another one";
    }
}
