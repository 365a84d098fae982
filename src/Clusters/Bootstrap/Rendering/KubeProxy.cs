using Daytwo.AgentApi.State;
using Daytwo.Bootstrap.Spec;
using Daytwo.Pki.Issuing;

namespace Daytwo.Bootstrap.Rendering;

/// <summary>kube-proxy on a worker.</summary>
internal static class KubeProxy
{
    public const string Program = "kube-proxy";

    private const string Service = Program + ".service";
    private const string Client = Paths.Pki + "kube-proxy.pem";

    public static WantedCertificate Certificate { get; } =
        new(Client, Authority.Cluster, new CertificateProfile { CommonName = "system:kube-proxy", Client = true });

    public static WantedFile File(ClusterSpec spec) => Kubeconfigs.Of(Program, new ClusterAddresses(spec).Api, Client);

    public static SystemdUnit Unit(ClusterSpec spec, MachineSpec host)
    {
        var flags = new FlagSet
        {
            ["kubeconfig"] = Kubeconfigs.PathOf(Program),
            ["hostname-override"] = host.Name,
            ["cluster-cidr"] = spec.Network.Pods,
            ["proxy-mode"] = "nftables",
        };
        return new SystemdUnit(
            Service, "Kubernetes network proxy", Paths.Programs + Program, flags.With(spec.Flags.GetValueOrDefault(Program)).Arguments)
        {
            After = ["network-online.target"],
        };
    }

    /// <summary>The same, where something else sets up Services: the machine must still reach that of the API.</summary>
    public static ReplacedPart Replaced(ClusterSpec spec) => new(Service, [Paths.Units + Service, Kubeconfigs.PathOf(Program), Client])
    {
        Program = Program,
        Probe = new ClusterAddresses(spec).ApiService + ":443",
    };
}
