using System.Net;
using System.Text.Json.Nodes;

namespace Daytwo.Objects.Recovery;

/// <summary>Decides whether a Service gets its addresses and node ports back.</summary>
internal static class ServiceAddresses
{
    public static readonly string[] AddressFields = ["spec.clusterIP", "spec.clusterIPs"];

    public static readonly string[] PortFields = ["spec.ports[*].nodePort", "spec.healthCheckNodePort"];

    /// <summary>Its cluster addresses; none for a headless Service.</summary>
    public static IEnumerable<string> Addresses(JsonObject? service) =>
        service.Map("spec").Texts("clusterIPs").Append(service.Map("spec").Text("clusterIP")).Except(["", "None"]);

    public static IEnumerable<long> NodePorts(JsonObject? service) => PortPlaces(service).Select(place => place.Number);

    /// <param name="exists">The Service that is replaced; null when there is none. It keeps its address, whatever is sent.</param>
    public static void Decide(ObjectDraft draft, JsonObject? exists, LiveState live)
    {
        if (exists is null && Addresses(draft.Body).Select(address => Obstacle(address, live)).OfType<string>().FirstOrDefault() is { } why)
        {
            DropAddresses(draft.Body);
            draft.Say($"it gets another address, since {why}", AddressFields);
        }

        HashSet<long> own = [.. NodePorts(exists)];
        foreach (var (parent, field, number) in PortPlaces(draft.Body).ToArray())
        {
            if (live.NodePorts.Contains(number) && !own.Contains(number))
            {
                parent.Drop(field);
                draft.Say($"it gets another node port, since {number} is taken", PortFields);
            }
        }
    }

    /// <returns>Whether it had any.</returns>
    public static bool DropAddresses(JsonObject service) => Addresses(service).Any() && service.Map("spec").Drop("clusterIP", "clusterIPs");

    /// <inheritdoc cref="DropAddresses"/>
    public static bool DropNodePorts(JsonObject service) =>
        PortPlaces(service).Select(place => place.Parent).DropFromEach("nodePort", "healthCheckNodePort");

    private static string? Obstacle(string address, LiveState live)
    {
        if (live.ClusterIps.Contains(address))
        {
            return $"{address} is taken";
        }

        var isInRange = IPAddress.TryParse(address, out var parsed) && live.ServiceRanges.Any(range => range.Contains(parsed));
        return isInRange || live.ServiceRanges.Count == 0 ? null : $"{address} is not in this cluster's range for Services";
    }

    private static IEnumerable<(JsonObject Parent, string Field, long Number)> PortPlaces(JsonObject? service)
    {
        if (service.Map("spec") is not { } spec)
        {
            yield break;
        }

        foreach (var (parent, field) in spec.Items("ports").Select(port => (port, "nodePort")).Append((spec, "healthCheckNodePort")))
        {
            if (parent.Number(field) is > 0 and var number)
            {
                yield return (parent, field, number);
            }
        }
    }
}
