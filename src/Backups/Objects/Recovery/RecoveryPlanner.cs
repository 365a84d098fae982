using System.Text.Json.Nodes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;

namespace Daytwo.Objects.Recovery;

/// <summary>Decides what to do with each object that is to be recovered.</summary>
public sealed class RecoveryPlanner
{
    private readonly RecoveryRequest _request;
    private readonly LiveState _live;
    private readonly LeftOut _leftOut;
    private readonly HashSet<string> _recovered;
    private readonly Dictionary<string, string> _uids = [];
    private readonly List<VolumeRelease> _releases = [];

    private RecoveryPlanner(RecoveryRequest request, LiveState live)
    {
        (_request, _live) = (request, live);
        JsonObject[] all = [.. request.Objects.Select(saved => saved.Json).OfType<JsonObject>()];
        _leftOut = new LeftOut(all);
        _recovered = [.. all.Where(json => _leftOut.Reason(json) is null).Select(json => json.Map("metadata").Text("uid"))];
    }

    public static RecoveryPlan Plan(RecoveryRequest request, LiveState live)
    {
        var planner = new RecoveryPlanner(request, live);
        RecoveryStep[] steps = [.. request.Objects.Select(planner.Step).OrderBy(step => RecoveryOrder.Rank(step.Key.Plural))];
        return new RecoveryPlan(steps, planner._releases, planner._uids);
    }

    /// <summary>Where an object will be.</summary>
    public static ObjectKey Target(ObjectKey key, string? into) =>
        into is null ? key
        : key is { Group: "", Plural: "namespaces" } ? key with { Name = into }
        : key.Namespace is null ? key
        : key with { Namespace = into };

    private RecoveryStep Step(SavedObject saved)
    {
        var key = Target(saved.Key, _request.Into);
        if (saved.Json is not { } former)
        {
            return new RecoveryStep(key, RecoveryAction.Impossible, [$"it is {saved.Obstacle}"]);
        }

        if (_leftOut.Reason(former) is { } reason)
        {
            return new RecoveryStep(key, RecoveryAction.LeaveOut, [reason]);
        }

        if (!IsNamedBy(saved.Key, former))
        {
            return new RecoveryStep(key, RecoveryAction.Impossible, [AnotherObject(former)]);
        }

        var uid = former.Map("metadata").Text("uid");
        var exists = _live.Objects.GetValueOrDefault(key);
        if (exists is not null)
        {
            _uids[uid] = exists.Uid;
        }

        return exists switch
        {
            _ when Namespace(key) is { DeletionTimestamp: not null } => new RecoveryStep(
                key, RecoveryAction.Impossible, ["its namespace is still being deleted: wait until it is gone, or recover into another"]),
            { DeletionTimestamp: not null } => new RecoveryStep(key, RecoveryAction.Impossible, ["it is still being deleted"]),
            not null when !_request.Overwrite || key.Plural == "namespaces" => new RecoveryStep(key, RecoveryAction.Keep, ["it exists"]),
            _ when _live.Served(former.Text("apiVersion"), former.Text("kind")) is { } type => Due(key, former, type, exists is not null),
            _ => new RecoveryStep(
                key, RecoveryAction.Impossible, [$"the cluster does not serve {key.Resource}: recover its CustomResourceDefinition first"]),
        };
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

    private ObjectMeta? Namespace(ObjectKey key) =>
        key.Namespace is { } name ? _live.Objects.GetValueOrDefault(new ObjectKey("", "namespaces", null, name)) : null;

    private RecoveryStep Due(ObjectKey key, JsonObject former, ResourceType type, bool replaces)
    {
        var body = (JsonObject)former.DeepClone();
        var notes = new List<string>(FormerLife.End(body, _live));
        if (_request.Into is { } into)
        {
            Move(body, key, former.Map("metadata").Text("namespace"), into);
        }

        if (body.Text("apiVersion") != type.ApiVersion)
        {
            notes.Add($"as {type.ApiVersion}, since the API no longer serves {body.Text("apiVersion")}");
            body["apiVersion"] = type.ApiVersion;
        }

        if (body.Text("kind") == "PersistentVolumeClaim" && !replaces)
        {
            var (note, release) = ClaimedVolume.Decide(body, former, moves: _request.Into is not null, _live);
            notes.AddRange(note is null ? [] : [note]);
            _releases.AddRange(release is null ? [] : [release]);
        }

        notes.AddRange(Owners(body, key.Namespace));
        return new RecoveryStep(key, replaces ? RecoveryAction.Replace : RecoveryAction.Create, notes)
        {
            Type = type,
            Body = body,
            FormerUid = former.Map("metadata").Text("uid"),
            // A controller gives every new namespace this account, and may be faster.
            ReplacesNew = key is { Group: "", Plural: "serviceaccounts", Name: "default" }
                && Namespace(key) is null,
        };
    }

    private static void Move(JsonObject body, ObjectKey key, string from, string into)
    {
        var metadata = body.Map("metadata")!;
        if (key.Namespace is not null)
        {
            metadata["namespace"] = into;
        }
        else if (key.Plural == "namespaces")
        {
            metadata["name"] = into;
            metadata.Map("labels").Drop("kubernetes.io/metadata.name");
        }

        foreach (var subject in body.Items("subjects").Where(subject => subject.Text("namespace") == from && from.Length > 0))
        {
            subject["namespace"] = into;
        }
    }

    /// <summary>An owner that neither exists nor comes back must go, or the garbage collector deletes the object.</summary>
    private IEnumerable<string> Owners(JsonObject body, string? ns)
    {
        if (body.Map("metadata")?["ownerReferences"] is not JsonArray owners)
        {
            yield break;
        }

        foreach (var owner in owners.OfType<JsonObject>().ToArray())
        {
            var uid = owner.Text("uid");
            var type = _live.Served(owner.Text("apiVersion"), owner.Text("kind"));
            if (type is not null && _live.Objects.GetValueOrDefault(ObjectKey.Of(type, type.Namespaced ? ns : null, owner.Text("name"))) is { } exists)
            {
                _uids[uid] = exists.Uid;
            }
            else if (!_recovered.Contains(uid))
            {
                owners.Remove(owner);
                yield return $"its owner {owner.Text("kind")} {owner.Text("name")} is gone, and it stays without";
            }
        }
    }
}
