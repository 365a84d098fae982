using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;
using Daytwo.Crds;
using Daytwo.Operator.EtcdClients;

namespace Daytwo.Install;

/// <summary>Gives the operator a certificate by which etcd knows it. The key is made here and goes into the Secret only.</summary>
public static class EtcdClientSecret
{
    /// <summary>Control plane machines note the certificate, and from then on renew this one and no earlier one.</summary>
    /// <param name="open">Connects to a machine.</param>
    /// <returns>What went wrong on the machines that have not noted it.</returns>
    public static async Task<IReadOnlyList<string>> Create(
        ClusterSpec spec, Func<MachineSpec, CancellationToken, Task<HostSession>> open, Installer installer, CancellationToken ct)
    {
        var values = await Signers.First(ExternalEtcd.ControlPlane(spec), async signer =>
        {
            await using var session = await open(signer, ct);
            return await IssuedClient.OfEtcd(session, IssuedClient.Operator, ct);
        });
        await installer.CreateSecret(EtcdClientDecisions.SecretName, values, ct);

        var faults = new List<string>();
        foreach (var machine in ExternalEtcd.ControlPlane(spec))
        {
            try
            {
                await using var session = await open(machine, ct);
                await session.Ask(Verbs.NoteEtcdClient, values[SecretKeys.TlsCertificate], ct);
            }
            catch (HostException e)
            {
                faults.Add(e.Message);
            }
        }

        return faults;
    }
}
