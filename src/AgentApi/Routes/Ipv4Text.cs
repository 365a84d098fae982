using System.Net;
using System.Net.Sockets;

namespace Daytwo.AgentApi.Routes;

/// <summary>
/// Reads what is an address or a range of IPv4 in its usual form, and nothing else: no <c>10.1</c>, <c>010.0.0.1</c>, or range with bits of
/// a host. So what was read prints as the text that it came from.
/// </summary>
public static class Ipv4Text
{
    /// <returns>Null when the text is not an address.</returns>
    public static IPAddress? Address(string? text) =>
        IPAddress.TryParse(text, out var address) && address.AddressFamily == AddressFamily.InterNetwork && address.ToString() == text
            ? address
            : null;

    /// <param name="text">Such as <c>10.200.1.0/24</c>.</param>
    /// <returns>Null when the text is not a range.</returns>
    public static IPNetwork? Range(string? text) =>
        IPNetwork.TryParse(text, out var range) && range.BaseAddress.AddressFamily == AddressFamily.InterNetwork && range.ToString() == text
            ? range
            : null;
}
