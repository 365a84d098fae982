using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;
using Daytwo.Simulation.Networking;
using Daytwo.Simulation.Services;

namespace Daytwo.Simulation.Kubernetes;

/// <summary>A kubeconfig as 'daytwo cluster apply' writes it, with the paths of its files.</summary>
internal sealed partial record Kubeconfig(Uri Server, string Authority, string Certificate)
{
    public static Kubeconfig Parse(string? text)
    {
        var found = Fields().Match(text ?? "").Groups;
        return new Kubeconfig(new Uri(found["server"].Value), found["authority"].Value, found["certificate"].Value);
    }

    [GeneratedRegex("""server: "(?<server>[^"]+)", certificate-authority: (?<authority>[^}]+).*client-certificate: (?<certificate>[^,]+)""",
        RegexOptions.Singleline)]
    private static partial Regex Fields();
}

/// <summary>A program of Kubernetes that logs in to the API. It reads its CAs once, and its certificate for each connection.</summary>
internal class ApiClientDaemon(Launch launch, params int[] ports) : Daemon(launch)
{
    private Kubeconfig? _login;
    private X509Certificate2Collection _authorities = [];
    private ApiServer? _server;

    /// <summary>The objects of the cluster; null while it does not get at them.</summary>
    public ApiObjects? Cluster
    {
        get
        {
            if (!IsResponsive || _login is null)
            {
                return null;
            }

            // Reading the certificates of both sides for each request would take most of a run's time.
            if (_server is not { Works: true } || !HasPath())
            {
                _server = Connect(_login.Server);
            }

            return _server?.Objects;
        }
    }

    protected override int[] Ports => ports;

    public override Task Start()
    {
        var kubeconfig = Flag("kubeconfig") ?? "/etc/kubernetes/kube-proxy.kubeconfig";
        _login = Kubeconfig.Parse(Computer.Disk.Read(kubeconfig));
        _authorities = Trust.Read(Computer.Disk.Read(_login.Authority));
        Every(30, () => _server = null);
        return base.Start();
    }

    private bool HasPath() => _login!.Server.IsLoopback
        || (Network.Links(Computer, _server!.Computer) && World.Running<Haproxy>()
            .Any(one => one.IsResponsive && Network.Links(Computer, one.Computer)));

    private ApiServer? Connect(Uri address) =>
        World.Network.ApiAt(Computer, address) is { Works: true } server
        && Trust.Refusal(server.Certificates(ApiServer.Port), _authorities, Process, server.Process) is null
        && server.Accepts(Trust.Read(Computer.Disk.Read(_login!.Certificate)), Process)
            ? server
            : null;
}
