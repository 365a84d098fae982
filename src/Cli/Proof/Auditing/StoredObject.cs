using System.Text.Json.Nodes;
using Daytwo.Admission.Requests;
using Daytwo.Cel.Json;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Cli.Proof.Auditing;

/// <summary>Makes the request that would create an existing object as it is. It is never sent.</summary>
internal static class StoredObject
{
    public static AdmissionRequest Request(ResourceType type, JsonObject json)
    {
        json.Within("metadata").Remove("managedFields");
        var name = json.Text("metadata", "name") ?? "";
        return new AdmissionRequest
        {
            Kind = new(type.Group, type.Version, type.Kind),
            Resource = new(type.Group, type.Version, type.Plural),
            Name = name,
            Namespace =
                type.Kind == "Namespace" && type.Group.Length == 0 ? name
                : type.Namespaced ? json.Text("metadata", "namespace") ?? "default"
                : "",
            Operation = AdmissionOperation.Create,
            Object = JsonInput.Read(InNamespace(type, json)),
        };
    }

    /// <summary>The request that would scale an object to what it has.</summary>
    /// <param name="scale">Its Scale.</param>
    public static AdmissionRequest ScaleRequest(ResourceType type, JsonObject scale)
    {
        var request = Request(type, scale);
        return request with
        {
            Kind = new("autoscaling", "v1", "Scale"),
            Subresource = "scale",
            Operation = AdmissionOperation.Update,
            OldObject = request.Object,
        };
    }

    /// <summary>An object that names no namespace gets that of the request.</summary>
    private static JsonObject InNamespace(ResourceType type, JsonObject json)
    {
        if (!type.Namespaced || json.Text("metadata", "namespace") is not null)
        {
            return json;
        }

        var placed = (JsonObject)json.DeepClone();
        placed.Within("metadata")["namespace"] = "default";
        return placed;
    }
}
