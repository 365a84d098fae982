using System.Text.Json.Nodes;

namespace Daytwo.Objects.Recovery;

/// <summary>Decides what a recovered object gets back of its status: all that is a controller's only record of something.</summary>
internal static class SavedStatus
{
    private static readonly string[] OfCronJob = ["lastScheduleTime", "lastSuccessfulTime", "active"];

    public static IEnumerable<string> BalancerIps(JsonObject? service) =>
        service.Map("status").Map("loadBalancer").Items("ingress").Select(entry => entry.Text("ip")).Where(ip => ip.Length > 0);

    /// <summary>Kubernetes works out most of the status of its own kinds again.</summary>
    /// <param name="exists">Null when the object is still to be created.</param>
    /// <returns>What to write through the status subresource; null for nothing.</returns>
    public static JsonObject? OfBuiltIn(ObjectDraft draft, bool isCopy, JsonObject? exists, LiveState live)
    {
        draft.Body.Drop("status");
        if (isCopy || draft.Former.Map("status") is not { } status || (exists is not null && !FieldManagers.IsUnfinished(exists)))
        {
            return null;
        }

        // An interrupted recovery may have left it, and its controller may have gone on since.
        return draft.Body.Kind() switch
        {
            ("batch", "Job") when exists is null || exists.Map("spec").Flag("suspend") => OfJob(draft, status),
            ("batch", "CronJob") when exists.Map("status")?["lastScheduleTime"] is null => Part(status, OfCronJob),
            ("", "Service") when !BalancerIps(exists).Any() => OfService(draft, status, live),
            _ => null,
        };
    }

    /// <summary>Nobody knows what a custom resource's status records, so it gets all of it back.</summary>
    /// <param name="hasSubresource">Otherwise the status is sent with the object.</param>
    /// <inheritdoc cref="OfBuiltIn"/>
    public static JsonNode? OfCustom(ObjectDraft draft, bool isCopy, JsonObject? exists, bool hasSubresource)
    {
        var status = draft.Body["status"];
        if (isCopy)
        {
            draft.Body.Drop("status");
            draft.Say("it gets no status, which may name things of the original; its controller may still act on the same ones", "status");
            return null;
        }

        // The new object begins with the first generation, and its controller has not seen that.
        (status as JsonObject).Drop("observedGeneration");
        if (!hasSubresource)
        {
            return null;
        }

        draft.Body.Drop("status");
        if (status is null || exists.Map("metadata").Text("uid") == draft.Former.Map("metadata").Text("uid"))
        {
            draft.Say("its controller writes its status", "status");
            return null;
        }

        draft.Say("it gets its status back, which its controller may change", "status");
        return status;
    }

    /// <summary>The controller counts each pod once and then forgets it. Pods that it was about to count are gone.</summary>
    private static JsonObject? OfJob(ObjectDraft draft, JsonObject status)
    {
        var progress = Part(status, ["completedIndexes", "failedIndexes"]) ?? [];
        var uncounted = status.Map("uncountedTerminatedPods");
        var succeeded = (status.Number("succeeded") ?? 0) + uncounted.Texts("succeeded").Count();
        var failed = (status.Number("failed") ?? 0) + uncounted.Texts("failed").Count();
        // A work queue gets no further pod once one has succeeded.
        if (succeeded > 0 && draft.Spec.Number("completions") is null)
        {
            draft.Say($"all its workers start again: with the {succeeded} that had succeeded, it would count as complete at once");
            succeeded = 0;
        }

        if (succeeded + failed == 0)
        {
            return null;
        }

        (progress["succeeded"], progress["failed"]) = (succeeded, failed);
        draft.Say($"it goes on after {succeeded} succeeded and {failed} failed pods");
        return progress;
    }

    /// <summary>MetalLB and its like note only here which address they gave. A cloud's balancer went with the Service.</summary>
    private static JsonObject? OfService(ObjectDraft draft, JsonObject status, LiveState live)
    {
        string[] addresses = [.. BalancerIps(draft.Former)];
        if (addresses.Length == 0)
        {
            return null;
        }

        if (addresses.FirstOrDefault(live.BalancerIps.Contains) is { } taken)
        {
            draft.Say($"its load balancer may get another address, since another Service has {taken}");
            return null;
        }

        draft.Say($"it gets the address {addresses[0]} of its load balancer back, which that controller may change");
        return Part(status, ["loadBalancer"]);
    }

    /// <returns>Null when the status has none of the fields.</returns>
    private static JsonObject? Part(JsonObject status, string[] fields)
    {
        var part = new JsonObject(
            status.Where(field => fields.Contains(field.Key)).Select(field => KeyValuePair.Create(field.Key, field.Value?.DeepClone())));
        return part.Count == 0 ? null : part;
    }
}
