using System.Net;

namespace Daytwo.Operator.Receivers;

/// <summary>The addresses that no URL may lead to, because clouds hand out a machine's credentials there.</summary>
internal static class LinkLocal
{
    private static readonly IPNetwork V4 = IPNetwork.Parse("169.254.0.0/16");

    private static readonly IPNetwork[] V6 =
    [
        IPNetwork.Parse("fe80::/10"),
        // EC2's metadata service fd00:ec2::254 and its neighbours, which are link-local in all but their prefix.
        IPNetwork.Parse("fd00:ec2::/32"),
    ];

    /// <summary>IPv6 addresses that end with an IPv4 address and lead to it: IPv4-compatible, and NAT64.</summary>
    private static readonly IPNetwork[] Translated = [IPNetwork.Parse("::/96"), IPNetwork.Parse("64:ff9b::/96")];

    public static bool Contains(IPAddress address)
    {
        var bytes = address.GetAddressBytes();
        var withoutZone = new IPAddress(bytes);
        if (bytes.Length == 4 || address.IsIPv4MappedToIPv6 || Translated.Any(range => range.Contains(withoutZone)))
        {
            return V4.Contains(new IPAddress(bytes[^4..]));
        }

        return V6.Any(range => range.Contains(withoutZone));
    }
}
