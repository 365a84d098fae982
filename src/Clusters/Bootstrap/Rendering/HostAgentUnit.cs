using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Routes;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.State;
using Daytwo.Bootstrap.Spec;
using Daytwo.Crds;
using Daytwo.Pki.Issuing;

namespace Daytwo.Bootstrap.Rendering;

/// <summary>
/// Daytwo's own agent, on every machine. All that it needs is in Daytwo's folder, so that it works whatever else a machine runs.
/// </summary>
internal static class HostAgentUnit
{
    public const string Service = HostAgent.Unit;

    private const string Kubeconfig = MachineFiles.Own + "agent.kubeconfig";
    private const string AuthorityFile = MachineFiles.Own + "ca.crt";

    /// <summary>The API knows the agent as this user, and a policy confines the user to the objects of its machine.</summary>
    /// <param name="signs">Whether the machine has the cluster's authorities.</param>
    public static WantedCertificate WantedCertificate(MachineSpec host, bool signs) => new(
        KeyPaths.Agent,
        Authority.Cluster,
        new CertificateProfile
        {
            CommonName = Kinds.HostUser + host.Name,
            Organizations = signs ? [Kinds.HostGroup, Kinds.ControllerGroup] : [Kinds.HostGroup],
            Client = true,
        });

    public static IEnumerable<WantedFile> Files(string server, string? authority) =>
    [
        new WantedFile(AuthorityFile, authority) { Once = true },
        new WantedFile(Kubeconfig, Kubeconfigs.Text("agent", server, KeyPaths.Agent, AuthorityFile)),
    ];

    public static SystemdUnit Unit(string program) =>
        new(Service, "Daytwo's agent", program, ["agent", "--kubeconfig=" + Kubeconfig])
        {
            // It sets routes again that are missing, which must not happen before they were set for the first time.
            After = ["network-online.target", RouteFile.Service],
            // It has keys in its memory, which a crash must not write to a disk.
            Service = ["Type=notify", "OOMScoreAdjust=-900", "LimitCORE=0", "Environment=DOTNET_EnableDiagnostics=0"],
        };
}
