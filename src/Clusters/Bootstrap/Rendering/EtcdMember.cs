using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.State;
using Daytwo.Bootstrap.Spec;
using Daytwo.Pki.Issuing;

namespace Daytwo.Bootstrap.Rendering;

/// <summary>etcd on a controller: TLS for clients and between members.</summary>
internal static class EtcdMember
{
    public const string Service = "etcd.service";

    /// <summary>Read when the member starts for the first time.</summary>
    public const string First = "/etc/etcd/first-start.env";

    private const string DefaultDataFolder = "/var/lib/etcd";
    private const string Server = Paths.EtcdPki + "server.pem";
    private const string Peer = Paths.EtcdPki + "peer.pem";

    public static IEnumerable<WantedCertificate> Certificates(MachineSpec host)
    {
        // Members check the same certificate on both sides of a connection, and etcd's own gateway uses the server's as a client.
        var profile = new CertificateProfile
        {
            CommonName = host.Name,
            DnsNames = [host.Name, "localhost"],
            Addresses = [host.Address, "127.0.0.1"],
            Server = true,
            Client = true,
        };
        yield return new WantedCertificate(Server, Authority.Etcd, profile);
        yield return new WantedCertificate(Peer, Authority.Etcd, profile);
    }

    /// <summary>
    /// With whom a member starts for the first time. Later it finds the others in its data, so that members can come and go without a
    /// restart.
    /// </summary>
    /// <param name="running">The controllers whose cluster this one joins; none for a new cluster.</param>
    public static WantedFile FirstStart(ClusterSpec spec, MachineSpec host, IReadOnlyCollection<MachineSpec> running)
    {
        var members = running.Count == 0
            ? spec.Controllers
            : spec.Controllers.Where(controller => controller == host || running.Contains(controller));
        return new WantedFile(
            First,
            $"""
            ETCD_INITIAL_CLUSTER={string.Join(',', members.Select(member => $"{member.Name}={PeerAddress(member)}"))}
            ETCD_INITIAL_CLUSTER_STATE={(running.Count == 0 ? "new" : "existing")}
            ETCD_INITIAL_CLUSTER_TOKEN={spec.Name}

            """)
        {
            Once = true,
        };
    }

    /// <summary>The controllers whose member works, apart from one.</summary>
    /// <param name="facts">Of each machine, by name.</param>
    public static IEnumerable<MachineSpec> Others(ClusterSpec spec, IReadOnlyDictionary<string, HostFacts> facts, string name) =>
        spec.Controllers.Where(other => other.Name != name && facts[other.Name].Services.Contains(Service));

    public static string PeerAddress(MachineSpec host) => $"https://{host.Address}:2380";

    /// <summary>A relative folder lies below the root, where systemd starts services.</summary>
    public static string DataFolder(ClusterSpec spec) =>
        Path.Combine("/", spec.Flags.GetValueOrDefault("etcd")?.GetValueOrDefault("data-dir") ?? DefaultDataFolder);

    public static SystemdUnit Unit(ClusterSpec spec, MachineSpec host)
    {
        var flags = new FlagSet
        {
            ["name"] = host.Name,
            ["data-dir"] = DefaultDataFolder,
            ["listen-client-urls"] = $"https://{host.Address}:2379,https://127.0.0.1:2379",
            ["advertise-client-urls"] = $"https://{host.Address}:2379",
            ["listen-peer-urls"] = PeerAddress(host),
            ["initial-advertise-peer-urls"] = PeerAddress(host),
            ["client-cert-auth"] = "true",
            ["trusted-ca-file"] = KeyPaths.EtcdAuthority,
            ["cert-file"] = Server,
            ["key-file"] = Server,
            ["peer-client-cert-auth"] = "true",
            ["peer-trusted-ca-file"] = KeyPaths.EtcdAuthority,
            ["peer-cert-file"] = Peer,
            ["peer-key-file"] = Peer,
        };
        return new SystemdUnit(Service, "etcd", Paths.Programs + "etcd", flags.With(spec.Flags.GetValueOrDefault("etcd")).Arguments)
        {
            After = ["network-online.target"],
            Service = ["EnvironmentFile=-" + First, "Type=notify", "LimitNOFILE=65536", "StateDirectory=etcd", "StateDirectoryMode=0700"],
        };
    }
}
