using Daytwo.AgentApi.Routes;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Rendering;

/// <summary>Addresses that follow from a spec.</summary>
internal sealed class ClusterAddresses(ClusterSpec spec)
{
    /// <summary>Where every client outside the controllers reaches the API.</summary>
    public string Api => spec.Server;

    /// <summary>The API's Service: the first address of the range.</summary>
    public string ApiService => AddressRange.Nth(spec.Network.Services, 1);

    public string Dns => AddressRange.Nth(spec.Network.Services, 10);

    /// <summary>The addresses of one machine's pods.</summary>
    public string PodsOf(int index) => AddressRange.Pods(spec.Network.Pods, index);
}
