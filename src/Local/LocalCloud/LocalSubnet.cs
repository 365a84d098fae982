using System.Net;

namespace Daytwo.LocalCloud;

/// <param name="Range">The IPv4 addresses of its instances. As in EC2, the first four and the last are reserved.</param>
internal sealed record LocalSubnet(string Id, string Zone, IPNetwork Range);
