using System.Text.Json.Nodes;
using Daytwo.Admission.Requests;
using Daytwo.Cel.Json;

namespace Daytwo.Agent.Rehearsing;

/// <summary>Something that an apiserver writes by itself when it starts, such as a role of its release.</summary>
/// <param name="RefusedBy">The policy that has refused it; null when none has.</param>
internal sealed record FirstWrite(AdmissionRequest Request, string? RefusedBy)
{
    /// <summary>Leases and events depend on the moment, and not on the release.</summary>
    public const string AuditPolicy =
        """
        apiVersion: audit.k8s.io/v1
        kind: Policy
        omitStages: [RequestReceived]
        rules:
        - level: None
          resources:
          - {group: coordination.k8s.io}
          - {group: events.k8s.io}
          - {group: "", resources: [events]}
        - {level: Request, users: ["system:apiserver"], verbs: [create, update, patch, delete]}
        """;

    /// <summary>Such as <c>clusterroles/system:node</c>.</summary>
    public string Target => $"{Request.Resource.Resource}/{(Request.Namespace.Length > 0 ? Request.Namespace + "/" : "")}{Request.Name}";

    /// <summary>The last line may be cut off.</summary>
    public static FirstWrite[] Read(string auditLog) => [.. auditLog.Split('\n').SkipLast(1).Select(Of).OfType<FirstWrite>()];

    private static FirstWrite? Of(string line)
    {
        var entry = JsonNode.Parse(line, null, new() { MaxDepth = 1000 })!;
        if (entry["objectRef"] is not { } target || target["subresource"] is not null)
        {
            return null;
        }

        var (group, version, sent) = ($"{target["apiGroup"]}", $"{target["apiVersion"]}", entry["requestObject"] as JsonObject);
        var operation = OperationNames.Parse($"{entry["verb"]}".ToUpperInvariant()) ?? AdmissionOperation.Update;
        var request = new AdmissionRequest
        {
            Kind = new GroupVersionKind(group, version, $"{sent?["kind"]}"),
            Resource = new GroupVersionResource(group, version, $"{target["resource"]}"),
            Namespace = $"{target["namespace"]}",
            Name = $"{target["name"]}",
            Operation = operation,
            User = new RequestUser("system:apiserver") { Groups = ["system:authenticated", "system:masters"] },
            Object = JsonInput.Read(operation == AdmissionOperation.Delete ? null : sent),
            // The log does not have it. These writes keep the labels.
            OldObject = JsonInput.Read(operation == AdmissionOperation.Create ? null : sent),
        };
        return new FirstWrite(request, PolicyRefusal.PolicyIn($"{entry["responseStatus"]?["message"]}"));
    }
}
