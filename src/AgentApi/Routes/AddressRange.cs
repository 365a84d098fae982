using System.Net;

namespace Daytwo.AgentApi.Routes;

/// <summary>Addresses in a range of IPv4, counted from its first.</summary>
public static class AddressRange
{
    /// <param name="range">Such as <c>10.32.0.0/24</c>.</param>
    public static string Nth(string range, int offset)
    {
        var bytes = IPNetwork.Parse(range).BaseAddress.GetAddressBytes();
        var value = (uint)((bytes[0] << 24) | (bytes[1] << 16) | (bytes[2] << 8) | bytes[3]) + (uint)offset;
        return new IPAddress([(byte)(value >> 24), (byte)(value >> 16), (byte)(value >> 8), (byte)value]).ToString();
    }

    /// <summary>The addresses of one machine's pods: a /24 of those of all.</summary>
    public static string Pods(string network, int index) => Nth(network, index << 8) + "/24";

    public static bool Overlaps(this IPNetwork one, IPNetwork other) => one.Contains(other.BaseAddress) || other.Contains(one.BaseAddress);

    /// <summary>Whether it lies in another range, and is smaller.</summary>
    public static bool IsPartOf(this IPNetwork part, IPNetwork whole) =>
        part.PrefixLength > whole.PrefixLength && whole.Contains(part.BaseAddress);
}
