namespace Daytwo.AgentApi.Members;

/// <summary>The addresses that lead from a machine to its own member of etcd, by the member's flags.</summary>
public static class ClientAddresses
{
    /// <summary>Where it listens on all addresses, the loopback stands for them.</summary>
    public static Uri[] Listening(IReadOnlyDictionary<string, string> etcd) =>
    [
        .. In(etcd, "listen-client-urls")
            .Select(address => address.Host is "0.0.0.0" or "[::]" ? new UriBuilder(address) { Host = "127.0.0.1" }.Uri : address),
    ];

    /// <summary>Only those by whose host its peers know it, too: another one may be a balancer in front of all members.</summary>
    public static IEnumerable<Uri> Advertised(IReadOnlyDictionary<string, string> etcd) => In(etcd, "advertise-client-urls")
        .Where(address => In(etcd, "initial-advertise-peer-urls").Any(peer => peer.Host == address.Host));

    /// <summary>Null for a socket, and for what is no address.</summary>
    public static Uri? Parse(string text) =>
        Uri.TryCreate(text.Trim(), UriKind.Absolute, out var address) && address.Scheme is "http" or "https" ? address : null;

    private static IEnumerable<Uri> In(IReadOnlyDictionary<string, string> flags, string name) =>
        flags.GetValueOrDefault(name, "").Split(',').Select(Parse).OfType<Uri>();
}
