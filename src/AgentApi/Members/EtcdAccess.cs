using Daytwo.AgentApi.Keys;

namespace Daytwo.AgentApi.Members;

/// <summary>How a machine reaches its own member of etcd: as its apiserver does, or else with the member's certificate.</summary>
/// <param name="Address">Such as <c>https://127.0.0.1:2379</c>.</param>
/// <param name="Authority">The file with the certificate of etcd's authority; empty where etcd speaks plain HTTP.</param>
/// <param name="Certificate">Empty where etcd asks for none, as is <paramref name="Key"/>.</param>
public sealed record EtcdAccess(string Address, string Authority, string Certificate, string Key)
{
    /// <summary>On controllers that Daytwo set up.</summary>
    public static EtcdAccess Usual { get; } =
        new("https://127.0.0.1:2379", KeyPaths.EtcdAuthority, KeyPaths.EtcdClient, KeyPaths.EtcdClient);

    /// <summary>How the flags of a machine's programs say that etcd is reached; null when they do not.</summary>
    /// <param name="etcd">Null when the machine has none.</param>
    /// <param name="api">Those of kube-apiserver; null where etcd has a machine of its own.</param>
    public static EtcdAccess? Find(IReadOnlyDictionary<string, string>? etcd, IReadOnlyDictionary<string, string>? api)
    {
        if (etcd is null)
        {
            return null;
        }

        var addresses = ClientAddresses.Listening(etcd);
        if (api is not null)
        {
            return AsApiServer("", api).AtOneOf(addresses);
        }

        if (Value(etcd, "cert-file") is { Length: > 0 } certificate && Value(etcd, "key-file") is { Length: > 0 } key)
        {
            string[] authorities = [Value(etcd, "trusted-ca-file"), Value(etcd, "peer-trusted-ca-file"), certificate];
            return new EtcdAccess("", authorities.First(file => file.Length > 0), certificate, key).AtOneOf(addresses);
        }

        return addresses.Any(address => address.Scheme == Uri.UriSchemeHttp) ? new EtcdAccess("", "", "", "").AtOneOf(addresses) : null;
    }

    /// <param name="api">The flags of kube-apiserver.</param>
    public static EtcdAccess AsApiServer(string address, IReadOnlyDictionary<string, string> api) =>
        new(address, Value(api, "etcd-cafile"), Value(api, "etcd-certfile"), Value(api, "etcd-keyfile"));

    /// <summary>That of the addresses which these credentials are for.</summary>
    public string Scheme() => Authority.Length + Certificate.Length > 0 ? Uri.UriSchemeHttps : Uri.UriSchemeHttp;

    private static string Value(IReadOnlyDictionary<string, string> flags, string name) => flags.GetValueOrDefault(name, "");

    /// <summary>A plain address next to one with TLS is the one that its owner may close.</summary>
    private EtcdAccess AtOneOf(Uri[] addresses)
    {
        var best = addresses.OrderBy(address => address.Scheme != Scheme()).ThenBy(address => address.Host != "127.0.0.1").FirstOrDefault();
        return this with { Address = best?.GetLeftPart(UriPartial.Authority) ?? "http://127.0.0.1:2379" };
    }
}
