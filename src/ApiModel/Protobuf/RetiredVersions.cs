using System.Text.Json.Nodes;

namespace Daytwo.ApiModel.Protobuf;

/// <summary>Converts the kinds of <c>retired-messages.txt</c> to v1. No cluster would take them in the version that is stored.</summary>
internal static class RetiredVersions
{
    /// <summary>Changes an object in place; one of another kind or version stays as it is.</summary>
    public static void Upgrade(JsonObject value)
    {
        switch ((string?)value["apiVersion"], (string?)value["kind"])
        {
            case ("admissionregistration.k8s.io/v1beta1", "ValidatingAdmissionPolicy" or "ValidatingAdmissionPolicyBinding"):
                value["apiVersion"] = "admissionregistration.k8s.io/v1";
                break;
            case ("networking.k8s.io/v1alpha1", "IPAddress" or "ServiceCIDR"):
                value["apiVersion"] = "networking.k8s.io/v1";
                break;
            case ("storage.k8s.io/v1alpha1", "VolumeAttributesClass"):
                value["apiVersion"] = "storage.k8s.io/v1";
                break;
            case ("discovery.k8s.io/v1beta1", "EndpointSlice"):
                value["apiVersion"] = "discovery.k8s.io/v1";
                foreach (var endpoint in (value["endpoints"] as JsonArray ?? []).OfType<JsonObject>())
                {
                    UpgradeTopology(endpoint);
                }

                break;
        }
    }

    /// <summary>In v1, the zone and the node have fields of their own.</summary>
    private static void UpgradeTopology(JsonObject endpoint)
    {
        if (!endpoint.Remove("topology", out var found) || found is not JsonObject topology)
        {
            return;
        }

        if (topology.Remove("topology.kubernetes.io/zone", out var zone))
        {
            endpoint["zone"] = zone;
        }

        if (JsonNode.DeepEquals(topology["kubernetes.io/hostname"], endpoint["nodeName"]))
        {
            topology.Remove("kubernetes.io/hostname");
        }

        if (topology.Count > 0)
        {
            endpoint["deprecatedTopology"] = topology;
        }
    }
}
