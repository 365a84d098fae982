using System.Text.Json.Nodes;

namespace Daytwo.Objects.Recovery;

/// <summary>Decides whether a recovered claim gets its old volume back.</summary>
internal static class ClaimedVolume
{
    private const string NoBackup = "data in volumes is in no backup of etcd";
    private const string VolumeField = "spec.volumeName";

    private static readonly string[] Bound =
    [
        "pv.kubernetes.io/bind-completed", "pv.kubernetes.io/bound-by-controller", "volume.kubernetes.io/selected-node",
    ];

    /// <summary>Takes from a claim what its binding has written, and gives the name of its volume, or an empty text.</summary>
    public static string Unbind(ObjectDraft claim)
    {
        claim.Metadata.Map("annotations").Drop(Bound);
        return claim.Spec.Text("volumeName");
    }

    /// <summary>Of a claim, or of a template for claims. In Kubernetes, the old annotation overrules the field.</summary>
    /// <returns>Null if the API would give it the default class.</returns>
    public static string? ClassOf(JsonObject claim)
    {
        if (claim.Annotation("volume.beta.kubernetes.io/storage-class") is { Length: > 0 } annotated)
        {
            return annotated;
        }

        return claim.Map("spec")?["storageClassName"] is null ? null : claim.Map("spec").Text("storageClassName");
    }

    /// <summary>A provisioner would wait for a source that may be long gone, or fill the new volume with its old data.</summary>
    public static void DropSource(ObjectDraft claim)
    {
        var source = claim.Spec.Map("dataSourceRef") ?? claim.Spec.Map("dataSource");
        if (claim.Spec.Drop("dataSource", "dataSourceRef"))
        {
            claim.Say($"it is not filled from {source.Text("kind")} {source.Text("name")} again", "spec.dataSource", "spec.dataSourceRef");
        }
    }

    /// <summary>Prepares a claim that is created in its own namespace.</summary>
    /// <returns>The volume that it gets back; null when it gets none.</returns>
    public static JsonObject? Decide(ObjectDraft claim, LiveState live)
    {
        var name = Unbind(claim);
        if (name.Length == 0)
        {
            claim.Say("it had no volume yet", VolumeField);
            return null;
        }

        var volume = live.Volumes.GetValueOrDefault(name);
        if (volume is null && claim.Former.Map("status") is { } status && status.Text("phase") is "" or "Pending")
        {
            claim.Say($"it waits for the volume {name}, as it did");
            return null;
        }

        if (Loss(name, volume, claim.Former) is { } loss)
        {
            claim.Spec.Drop("volumeName");
            claim.HasLostVolume = true;
            claim.Say($"LOST: {loss}, so it gets a new, empty one; {NoBackup}", VolumeField);
            DropSource(claim);
            return null;
        }

        // Otherwise it would get a default class that came since, which is not that of its volume.
        if (live.DefaultClass is not null && ClassOf(claim.Former) is null)
        {
            claim.Spec?["storageClassName"] = "";
        }

        claim.Say($"it gets its volume {name} back");
        return volume;
    }

    /// <param name="exists">The claim that it is for; null when that is still to be created.</param>
    /// <returns>Null when the volume does not ask for the uid of a deleted claim.</returns>
    public static VolumeRelease? Release(JsonObject volume, JsonObject? exists)
    {
        var reference = volume.Map("spec").Map("claimRef");
        return reference.Text("uid") is { Length: > 0 } uid && uid != exists.Map("metadata").Text("uid")
            ? new VolumeRelease(volume.Map("metadata").Text("name"), uid, reference.Text("resourceVersion").Length > 0)
            : null;
    }

    /// <summary>Prepares a claim that exists. Nobody can give it another volume.</summary>
    /// <param name="revision">At which the saved claim was whole.</param>
    /// <returns>Its former volume, if it asks for that and is not bound to it yet; otherwise null.</returns>
    public static JsonObject? Continue(ObjectDraft claim, JsonObject exists, long revision, LiveState live)
    {
        var (former, present) = (Unbind(claim), exists.Map("spec").Text("volumeName"));
        if (exists.Map("spec") is { } spec && spec["dataSource"] is null && spec["dataSourceRef"] is null)
        {
            DropSource(claim);
        }

        foreach (var (annotation, value) in exists.Map("metadata").Map("annotations") ?? [])
        {
            if (Bound.Contains(annotation))
            {
                claim.Metadata.MapToFill("annotations")[annotation] = value?.DeepClone();
            }
        }

        if (former.Length == 0 || present.Length == 0 || former == present)
        {
            var waits =
                former == present && claim.Former.Map("status").Text("phase") == "Bound" && exists.Map("status").Text("phase") == "Pending";
            var volume = live.Volumes.GetValueOrDefault(former);
            return waits && Loss(former, volume, claim.Former) is null ? volume : null;
        }

        var loss = Loss(former, live.Volumes.GetValueOrDefault(former), claim.Former);
        claim.HasLostVolume = loss is not null;
        var way = loss is not null
            ? $"LOST: {loss}"
            : $"its data is in the volume {former}: to get that, delete the claim, and recover it with --at {revision}";
        claim.Say($"it has the volume {present} now, and keeps it; {way}", VolumeField);
        return null;
    }

    /// <returns>Why the claim cannot have the volume; null when it can.</returns>
    private static string? Loss(string name, JsonObject? volume, JsonObject former)
    {
        if (volume is null || volume.Map("metadata").Text("deletionTimestamp").Length > 0)
        {
            return $"its volume {name} is gone";
        }

        var (reference, metadata) = (volume.Map("spec").Map("claimRef"), former.Map("metadata"));
        var (ns, claim) = (reference.Text("namespace"), reference.Text("name"));
        return reference is null || (ns, claim) == (metadata.Text("namespace"), metadata.Text("name"))
            ? null
            : $"its volume {name} belongs to the claim {ns}/{claim} now";
    }
}
