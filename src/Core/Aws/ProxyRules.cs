using System.Net;

namespace Daytwo.Aws;

/// <summary>
/// The proxy of the environment, with NO_PROXY read as other tools read it: domains with all below them, ranges of addresses, ports.
/// </summary>
public sealed class ProxyRules(IWebProxy proxy, string? exempt) : IWebProxy
{
    private readonly string[] _entries = (exempt ?? "").Split(
        [',', ' '], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    public ICredentials? Credentials
    {
        get => proxy.Credentials;
        set => proxy.Credentials = value;
    }

    public static ProxyRules OfProcess() =>
        new(HttpClient.DefaultProxy, Environment.GetEnvironmentVariable("no_proxy") ?? Environment.GetEnvironmentVariable("NO_PROXY"));

    public Uri? GetProxy(Uri destination) => IsBypassed(destination) ? null : proxy.GetProxy(destination);

    public bool IsBypassed(Uri host) => _entries.Any(entry => Covers(entry, host)) || proxy.IsBypassed(host);

    private static bool Covers(string entry, Uri url)
    {
        var host = url.Host.Trim('[', ']');
        if (entry == "*"
            || (IPNetwork.TryParse(entry, out var range) && IPAddress.TryParse(host, out var address) && range.Contains(address)))
        {
            return true;
        }

        // An IPv6 address has colons of its own, and a port only behind brackets.
        var colon = entry.LastIndexOf(':');
        var hasPort = colon > 0 && (entry[colon - 1] == ']' || entry.IndexOf(':', StringComparison.Ordinal) == colon);
        if (hasPort && entry[(colon + 1)..] != $"{url.Port}")
        {
            return false;
        }

        var name = (hasPort ? entry[..colon] : entry).TrimStart('*').Trim('[', ']', '.');
        return host.Equals(name, StringComparison.OrdinalIgnoreCase)
            || (name.Length > 0 && host.EndsWith("." + name, StringComparison.OrdinalIgnoreCase));
    }
}
