using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Recovery;
using Daytwo.Waiting;

namespace Daytwo.Objects.Writing;

/// <summary>Writes one object: first itself and its status, and once its owners are there, these and its field managers.</summary>
internal sealed class ObjectWriter(KubernetesClient client, TimeProvider time, RecoveryPlan plan)
{
    private const int TriesForAnAddress = 20;

    /// <summary>The uids that objects have now, by those that they had.</summary>
    private readonly ConcurrentDictionary<string, string> _uids = new(plan.Uids);

    /// <summary>They keep the recovery's field manager, so that the next run writes their status.</summary>
    private readonly ConcurrentDictionary<ObjectKey, bool> _withoutStatus = new();

    /// <summary>The API showed them with all their owners, so these need no write of their own.</summary>
    private readonly ConcurrentDictionary<ObjectKey, bool> _withOwners = new();

    private readonly KubernetesClient _patcher = new WriteOptions(client.Transport, FieldManagers.Recovery).Client;
    private readonly Poll _patience = new(time, TimeSpan.FromMilliseconds(500), TimeSpan.FromSeconds(10));

    /// <summary>The addresses of the originals of a copy. While those are deleted, the API hands them out to anybody.</summary>
    private readonly HashSet<string> _ofOriginals =
    [
        .. plan.Steps.Where(step => step.Key is { Group: "", Plural: "services" } && step.Saved?.Key.Namespace != step.Key.Namespace)
            .SelectMany(step => ServiceAddresses.Addresses(step.Saved?.Json)),
    ];

    public static bool NeedsFinish(RecoveryStep step) =>
        step.Action != RecoveryAction.Create || ManagerOf(step) == FieldManagers.Recovery;

    public bool KnowsOwners(RecoveryStep step) => Owners(step).All(owner => _uids.ContainsKey(owner.Text("uid")));

    /// <returns>The refusal that creating it would get; null when there is none.</returns>
    public async Task<RecoveryResult?> Trial(RecoveryStep step, CancellationToken ct)
    {
        var body = Body(step);
        var answer = await Writer(step, body).CreateDryRun(Resource(step), step.Key.Namespace, body, KubernetesJson.Default.JsonObject, ct);
        return answer.Error is null or { Kind: ApiErrorKind.AlreadyExists } ? null : Refused(step, answer.Error);
    }

    public async Task<RecoveryResult> Write(RecoveryStep step, CancellationToken ct)
    {
        var (answer, outcome, problem) = step.Action switch
        {
            RecoveryAction.Replace => await WriteOverExisting(step, RecoveryOutcome.Replaced, ct),
            RecoveryAction.Finish => (await Get(step, ct), RecoveryOutcome.Finished, null),
            _ => await Create(step, ct),
        };
        if (!answer.Succeeded(out var there))
        {
            return Refused(step, answer.Error);
        }

        _uids[step.FormerUid] = there.Metadata.Uid;
        if (KnowsOwners(step) && JsonNode.DeepEquals(there.Json.Map("metadata")?["ownerReferences"], RenewedOwners(step)))
        {
            _withOwners[step.Key] = true;
        }

        // At once: a controller that finds no status may make anew what it names.
        var result = new RecoveryResult(step.Key, outcome, null) { IsFinal = true, Warnings = answer.Warnings, Problem = problem };
        if (step.Status is not { } status || outcome == RecoveryOutcome.Existed)
        {
            return result;
        }

        return SavedCluster.IsBuiltIn(step.Key)
            ? await WriteProgress(step, status, result, ct)
            : result with { Problem = await WriteStatus(step, status, ct) };
    }

    /// <returns>What went wrong; null when nothing did.</returns>
    public async Task<string?> Finish(RecoveryStep step, CancellationToken ct)
    {
        var lacksOwners = Owners(step).Any() && !_withOwners.ContainsKey(step.Key);
        if (lacksOwners && await Patch(step, "/metadata/ownerReferences", RenewedOwners(step), null, ct) is { } refusal)
        {
            return $"its owners were not written: {refusal}";
        }

        if (step.Saved?.Json is not { } saved || _withoutStatus.ContainsKey(step.Key))
        {
            return null;
        }

        if (step.Action != RecoveryAction.Replace && Rollouts.HeldRevision(saved) is { } revision && !await Hold(step, revision, ct))
        {
            return $"it was not seen to keep {revision} as its current revision, so pods that have it may be updated when replaced";
        }

        foreach (var label in FormerLife.UidLabels(saved))
        {
            var path = "/metadata/labels/" + label.Replace("/", "~1", StringComparison.Ordinal);
            if (await Patch(step, path, _uids[step.FormerUid], null, ct) is { } fault)
            {
                return $"its label {label} was not written: {fault}";
            }
        }

        // In a write of its own: the API takes from these managers whatever else the same write changes.
        var managers = FieldManagers.Renewed(saved, _uids);
        return await Patch(step, "/metadata/managedFields", managers, null, ct) is { } why
            ? $"its field managers were not written: {why}"
            : null;
    }

    private static Resource<DynamicObject> Resource(RecoveryStep step) => DynamicObject.Resource(step.Type!);

    private static IEnumerable<JsonObject> Owners(RecoveryStep step) => step.Body.Map("metadata").Items("ownerReferences");

    /// <summary>An admission policy also answers "invalid", but names no field, and may wait for an object that comes later.</summary>
    private static RecoveryResult Refused(RecoveryStep step, ApiError error) => new(step.Key, RecoveryOutcome.Refused, error.Message)
    {
        IsFinal = error.Kind == ApiErrorKind.Invalid && (error.Causes.Count == 0 || error.Causes.Any(cause => cause.Field.Length > 0)),
    };

    private static string ManagerOf(RecoveryStep step)
    {
        // The API fills nothing into these two kinds, so their creator gets the very fields that it had.
        var isOneWrite = step is { Action: RecoveryAction.Create, Key: { Group: "", Plural: "configmaps" or "secrets" } }
            && !Owners(step).Any();
        return isOneWrite && step.Saved?.Json is { } saved && FieldManagers.Only(saved) is { } only ? only : FieldManagers.Recovery;
    }

    private KubernetesClient Writer(RecoveryStep step, JsonObject body) => new WriteOptions(client.Transport, ManagerOf(step))
    {
        // Nobody has converted it, so a field that the new version lacks would be lost.
        IsStrict = step.Saved?.Json is { } saved && saved.Text("apiVersion") != step.Type!.ApiVersion,
        Exact = body.Kind() is ("apps", "ControllerRevision") ? body : null,
    }.Client;

    private JsonArray RenewedOwners(RecoveryStep step)
    {
        var owners = new JsonArray([.. Owners(step).Select(owner => owner.DeepClone())]);
        foreach (var owner in owners.OfType<JsonObject>())
        {
            owner["uid"] = _uids[owner.Text("uid")];
        }

        return owners;
    }

    private JsonObject Body(RecoveryStep step)
    {
        var body = (JsonObject)step.Body!.DeepClone();
        body.Map("metadata").Drop("ownerReferences");
        if (step.IsHeld)
        {
            body.Map("spec")!["suspend"] = true;
        }

        if (Owners(step).Any() && KnowsOwners(step))
        {
            body.Map("metadata")!["ownerReferences"] = RenewedOwners(step);
        }

        return body;
    }

    private async Task<ApiResult<DynamicObject>> Get(RecoveryStep step, CancellationToken ct) =>
        await client.Get(Resource(step), step.Key.Namespace, step.Key.Name, ct);

    private async Task<(ApiResult<DynamicObject> Answer, RecoveryOutcome Outcome, string? Problem)> Create(
        RecoveryStep step, CancellationToken ct)
    {
        var (answer, problem) = await Post(step, Body(step), ct);
        if (answer.Error is not { Kind: ApiErrorKind.AlreadyExists })
        {
            return (answer, RecoveryOutcome.Created, problem);
        }

        return await WriteOverExisting(step, RecoveryOutcome.Created, ct);
    }

    /// <summary>Replaces the object that is there now, if the plan allows that.</summary>
    private async Task<(ApiResult<DynamicObject> Answer, RecoveryOutcome Outcome, string? Problem)> WriteOverExisting(
        RecoveryStep step, RecoveryOutcome written, CancellationToken ct)
    {
        var found = await Get(step, ct);
        if (!found.Succeeded(out var exists))
        {
            return (found, RecoveryOutcome.Refused, null);
        }

        var mayReplace = step.ReplacesNew ? DefaultAccount.IsUntouched(exists.Json) : step.Action == RecoveryAction.Replace;
        if (mayReplace)
        {
            return (await Replace(step, exists, ct), written, null);
        }

        // An earlier try may have succeeded without an answer.
        return (found, FieldManagers.IsUnfinished(exists.Json) ? written : RecoveryOutcome.Existed, null);
    }

    private async Task<(ApiResult<DynamicObject> Answer, string? Problem)> Post(RecoveryStep step, JsonObject body, CancellationToken ct)
    {
        string? problem = null;
        for (var tries = 1; ; tries++)
        {
            var answer = await Writer(step, body).Create(Resource(step), step.Key.Namespace, body, KubernetesJson.Default.JsonObject, ct);
            if (body.Kind() is not ("", "Service"))
            {
                return (answer, null);
            }

            if (!answer.Succeeded(out var service))
            {
                if (!GiveUpRefusedPlace(body, answer.Error))
                {
                    return (answer, null);
                }

                problem = $"the API chose an address or port instead of the saved one: {answer.Error.Message}";
            }
            else if (!ServiceAddresses.Addresses(service.Json).Any(_ofOriginals.Contains))
            {
                return (answer, problem);
            }
            else if (tries >= TriesForAnAddress || !await Delete(step, service, ct))
            {
                return (answer, "the API gave it the address of an original: delete it before you recover the original");
            }
        }
    }

    /// <summary>A Service with another address is better than none. The check reports it.</summary>
    private static bool GiveUpRefusedPlace(JsonObject service, ApiError refusal)
    {
        return (Names("clusterIP") && ServiceAddresses.DropAddresses(service))
            || (Names("nodePort") && ServiceAddresses.DropNodePorts(service));

        bool Names(string field) => refusal.Causes.Any(cause => cause.Field.Contains(field, StringComparison.OrdinalIgnoreCase));
    }

    private async Task<bool> Delete(RecoveryStep step, DynamicObject created, CancellationToken ct)
    {
        var answer = await client.Delete(step.Type!, step.Key.Namespace, step.Key.Name, new Precondition(created.Metadata.Uid), ct);
        return answer.Succeeded(out var outcome) && outcome == DeleteOutcome.Deleted;
    }

    /// <summary>The API refuses when the object has changed since it was read.</summary>
    private async Task<ApiResult<DynamicObject>> Replace(RecoveryStep step, DynamicObject exists, CancellationToken ct)
    {
        var body = Body(step);
        (body.Map("metadata")!["uid"], body.Map("metadata")!["resourceVersion"]) = (exists.Metadata.Uid, exists.Metadata.ResourceVersion);
        FieldManagers.StartTracking(body, exists.Json);
        return await Writer(step, body).Replace(
            Resource(step), step.Key.Namespace, step.Key.Name, body, KubernetesJson.Default.JsonObject, ct);
    }

    /// <summary>The roles that Kubernetes offers for a namespace may not write any status, so a refusal is only a warning.</summary>
    private async Task<RecoveryResult> WriteProgress(RecoveryStep step, JsonNode saved, RecoveryResult result, CancellationToken ct)
    {
        var status = saved.DeepClone();
        // The running Jobs of a CronJob have new uids.
        (status["active"] as JsonArray)?.RemoveAll(job => !_uids.ContainsKey(job.Text("uid")));
        foreach (var job in status.Items("active"))
        {
            job["uid"] = _uids[job.Text("uid")];
            job.Drop("resourceVersion");
        }

        if (await Patch(step, "/status", status, "status", ct) is { } refusal)
        {
            result = result with { Warnings = [.. result.Warnings, $"its controller starts anew, since its status was not written: {refusal}"] };
        }

        if (step.IsHeld && await Patch(step, "/spec/suspend", false, null, ct) is { } fault)
        {
            _withoutStatus[step.Key] = true;
            return result with { Problem = $"it is still suspended: {fault}" };
        }

        return result;
    }

    /// <summary>The check cannot tell a status that the API has cut from one that a controller has changed since. This can.</summary>
    private async Task<string?> WriteStatus(RecoveryStep step, JsonNode status, CancellationToken ct)
    {
        var strict = new WriteOptions(client.Transport, FieldManagers.Recovery) { IsStrict = true }.Client;
        if (await Patch(step, "/status", status, "status", ct, strict) is not { } refusal)
        {
            return null;
        }

        if (await Patch(step, "/status", status, "status", ct) is null)
        {
            return $"the API dropped a part of its status: {refusal}";
        }

        _withoutStatus[step.Key] = true;
        return $"its status was not written: {refusal}";
    }

    /// <summary>The controller of a new StatefulSet takes the newest revision for the current one, and keeps what it finds later.</summary>
    private async Task<bool> Hold(RecoveryStep step, string revision, CancellationToken ct)
    {
        var timesSeen = 0;
        return await _patience.Until(
            async () =>
            {
                timesSeen = await CurrentRevision(step, ct) == revision ? timesSeen + 1 : 0;
                if (timesSeen == 0)
                {
                    await Patch(step, "/status/currentRevision", revision, "status", ct);
                }

                return timesSeen > 2;
            },
            ct);
    }

    /// <returns>Null when the API does not show the StatefulSet.</returns>
    private async Task<string?> CurrentRevision(RecoveryStep step, CancellationToken ct)
    {
        try
        {
            return (await Get(step, ct)).Succeeded(out var there) ? there.Json.Map("status").Text("currentRevision") : null;
        }
        catch (ApiUnreachableException)
        {
            return null;
        }
    }

    /// <returns>The API's refusal; null when there is none.</returns>
    private async Task<string?> Patch(
        RecoveryStep step, string field, JsonNode value, string? subresource, CancellationToken ct, KubernetesClient? through = null)
    {
        JsonPatchOperation[] patch = [JsonPatchOperation.Add(field, value)];
        try
        {
            var answer = await _patience.Run(
                async () =>
                    await (through ?? _patcher).JsonPatch(Resource(step), step.Key.Namespace, step.Key.Name, patch, subresource, ct),
                answer => answer.Error is not ({ Retryable: true } or { Kind: ApiErrorKind.Conflict }),
                failure => failure is ApiUnreachableException,
                ct);
            return answer.Error?.Message;
        }
        catch (ApiUnreachableException e)
        {
            return e.Message;
        }
    }
}
