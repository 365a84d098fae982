using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Routes;

namespace Daytwo.Bootstrap.Adopting;

/// <summary>The addresses that kube-apiserver gives to Services.</summary>
internal static class ServiceRange
{
    /// <summary>What it takes when nothing is said.</summary>
    private const string Default = "10.0.0.0/24";

    public static string Of(FoundProgram api) => api.Flags.GetValueOrDefault("service-cluster-ip-range") is { Length: > 0 } range ? range : Default;

    /// <summary>The address of the API itself, which is the first; null when it is not one of IPv4.</summary>
    public static string? ApiAddress(FoundProgram api) =>
        Ipv4Text.Range(Of(api).Split(',')[0]) is { } range ? AddressRange.Nth(range.ToString(), 1) : null;
}
