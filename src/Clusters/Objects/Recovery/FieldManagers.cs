using System.Text.Json.Nodes;

namespace Daytwo.Objects.Recovery;

/// <summary>Who owns the fields of an object, which server-side apply goes by.</summary>
/// <remarks>
/// The API gives all fields of a new object to the manager that creates it. The saved managers are written last, and replace that one.
/// So an object that still has <see cref="Recovery"/> shows that its recovery was interrupted.
/// </remarks>
internal static class FieldManagers
{
    public const string Recovery = "daytwo-recover";

    public static IEnumerable<string> Names(JsonObject? json) => Entries(json).Select(entry => entry.Text("manager"));

    public static bool IsUnfinished(JsonObject? json) => Names(json).Contains(Recovery);

    /// <summary>
    /// The API notes no manager for an update of an object that has none, such as a new default account, unless the update brings one.
    /// </summary>
    public static void StartTracking(JsonObject replacement, JsonObject exists)
    {
        if (Entries(exists).Any())
        {
            return;
        }

        replacement.MapToFill("metadata")["managedFields"] = new JsonArray(new JsonObject
        {
            ["manager"] = Recovery,
            ["operation"] = "Update",
            ["apiVersion"] = replacement.Text("apiVersion"),
            ["fieldsType"] = "FieldsV1",
            ["fieldsV1"] = new JsonObject(),
        });
    }

    /// <summary>The one manager that had written all of an object. Creating it under that name needs no second write.</summary>
    public static string? Only(JsonObject saved) =>
        Entries(saved).ToArray() is [var only] && only.Text("operation") == "Update" && only.Text("subresource").Length == 0
        && only.Text("manager") is { Length: > 0 } name
            ? name
            : null;

    /// <summary>The saved entries, with the new uids of the owners that they name, and without those that are gone.</summary>
    public static JsonArray Renewed(JsonObject saved, IReadOnlyDictionary<string, string> uids)
    {
        var entries =
            new JsonArray([.. Entries(saved).Where(entry => entry.Text("manager") != Recovery).Select(entry => entry.DeepClone())]);
        foreach (var owners in entries.Select(entry => entry.Map("fieldsV1").Map("f:metadata").Map("f:ownerReferences")).OfType<JsonObject>())
        {
            foreach (var former in saved.Map("metadata").Items("ownerReferences").Select(owner => owner.Text("uid")))
            {
                if (uids.TryGetValue(former, out var uid) && owners[OwnerKey(former)] is { } fields && owners.Remove(OwnerKey(former)))
                {
                    owners[OwnerKey(uid)] = fields;
                }
            }
        }

        var gone = saved.Map("metadata").Items("ownerReferences").Select(owner => owner.Text("uid")).Where(uid => !uids.ContainsKey(uid));
        foreach (var uid in gone)
        {
            foreach (var entry in entries)
            {
                ForgetOwner(entry.Map("fieldsV1"), uid);
            }
        }

        entries.RemoveAll(entry => entry.Map("fieldsV1") is { Count: 0 });

        // The API ignores an empty list, and takes a list of one empty entry as the order to forget all.
        return entries.Count > 0 ? entries : new JsonArray(new JsonObject());
    }

    /// <summary>An empty map would mean that the manager has set that field itself.</summary>
    private static void ForgetOwner(JsonObject? fields, string uid)
    {
        var metadata = fields.Map("f:metadata");
        if (metadata.Map("f:ownerReferences") is { } owners && owners.Remove(OwnerKey(uid)) && owners.All(field => field.Key == "."))
        {
            metadata.Drop("f:ownerReferences");
            if (metadata is { Count: 0 })
            {
                fields.Drop("f:metadata");
            }
        }
    }

    private static string OwnerKey(string uid) => $"k:{{\"uid\":\"{uid}\"}}";

    private static IEnumerable<JsonObject> Entries(JsonObject? json) => json.Map("metadata").Items("managedFields");
}
