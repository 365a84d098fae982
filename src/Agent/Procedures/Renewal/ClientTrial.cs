using System.Text;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Procedures.Members;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Description;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Credentials;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Agent.Procedures.Renewal;

/// <summary>Logs in with a new client certificate, before a program depends on it.</summary>
internal sealed class ClientTrial(Machine machine, HostDescription found)
{
    /// <exception cref="HostException">A server refuses it, or cannot be asked.</exception>
    public async Task LogIn(string path, string certificate, string key, CancellationToken ct)
    {
        foreach (var kubeconfig in found.Kubeconfigs.Where(kubeconfig => kubeconfig.Certificate == path && kubeconfig.Server.Length > 0))
        {
            await Kubernetes(new Uri(kubeconfig.Server), path, certificate, key, ct);
        }

        var api = found.Programs.FirstOrDefault(program => program.Name == "kube-apiserver")?.Flags;
        if (api is null || api.GetValueOrDefault("etcd-certfile") != path)
        {
            return;
        }

        if ((await ControlPlaneParts.Read(machine, ct)).HasMember)
        {
            await LocalMember.UseAs(
                MemberAccess.Found(machine.Files), machine.Files, machine.Time, certificate, key, member => member.Works(ct));
        }
        else
        {
            await new ApiServerEtcd(machine, api).LogIn(certificate, key, ct);
        }
    }

    private async Task Kubernetes(Uri server, string path, string certificate, string key, CancellationToken ct)
    {
        var credentials = new ClientCertificateFiles(
            PemSource.Text(path, Encoding.ASCII.GetBytes(certificate)), PemSource.Text(path, Encoding.ASCII.GetBytes(key)), machine.Time);
        // Nothing is sent that a wrong server could use.
        var connection = new ClusterConnection { Servers = [server], InsecureSkipTlsVerify = true, Credentials = credentials };
        try
        {
            using var transport = new HttpApiTransport(connection, machine.Time);
            await using var answer = await transport.Send(new ApiRequest(HttpMethod.Get, "/api"), ct);
            if (answer.StatusCode == 401)
            {
                throw new HostException($"{server} refuses the new certificate for {path} (401)");
            }
        }
        catch (ApiUnreachableException e)
        {
            throw new HostException($"the new certificate for {path} cannot be tried: {e.Message}", e);
        }
    }
}
