using System.Text;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Credentials;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Agent.Procedures.Kubeadm;

/// <summary>Reads from the API as this machine's kubelet.</summary>
internal static class KubeletLogin
{
    /// <exception cref="HostException">The API does not answer, or refuses.</exception>
    public static async Task<IReadOnlyDictionary<string, string>> ReadConfigMap(
        Machine machine, string space, string name, CancellationToken ct)
    {
        try
        {
            using var transport = new HttpApiTransport(Connection(machine), machine.Time);
            var found = await new KubernetesClient(transport).Get(ConfigMap.Resource, space, name, ct);
            return found.Required().Data ?? new Dictionary<string, string>();
        }
        catch (Exception e) when (e is ApiUnreachableException or ApiErrorException or ApiProtocolException)
        {
            throw new HostException($"the ConfigMap {name} in {space} cannot be read, and kubeadm needs it: {e.Message}", e);
        }
    }

    private static ClusterConnection Connection(Machine machine)
    {
        var path = ClusterProcesses.FlagsOf("kubelet", machine.Files)?.GetValueOrDefault("kubeconfig") ?? "";
        if (path.Length == 0 || ProgramLogin.Read(path, Text(path)) is not
            { Server: [_, ..] server, Authority: { } authority, Certificate: { } certificate, Key: { } key })
        {
            throw new HostException("kubelet has no kubeconfig with a client certificate");
        }

        return new ClusterConnection
        {
            Servers = [new Uri(server)],
            CertificateAuthority = Pem(authority),
            Credentials = new ClientCertificateFiles(Pem(certificate), Pem(key), machine.Time),
        };

        string Text(string file) => machine.Files.Read(file) ?? "";

        PemSource Pem(PemPlace place) => PemSource.Text(place.Path, Encoding.ASCII.GetBytes(place.Text(Text)));
    }
}
