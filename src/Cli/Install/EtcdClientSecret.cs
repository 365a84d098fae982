using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;
using Daytwo.Crds;
using Daytwo.Hosts;
using Daytwo.Hosts.Protocol;
using Daytwo.Operator.EtcdClients;

namespace Daytwo.Cli.Install;

/// <summary>Gives the operator a certificate by which etcd knows it. The key is made here and goes into the Secret only.</summary>
internal static class EtcdClientSecret
{
    /// <summary>Control plane machines note the certificate, and from then on renew this one and no earlier one.</summary>
    /// <param name="open">Connects to a machine.</param>
    /// <returns>What went wrong on the machines that have not noted it.</returns>
    public static async Task<IReadOnlyList<string>> Create(
        ClusterSpec spec, Func<MachineSpec, CancellationToken, Task<HostSession>> open, Installer installer, CancellationToken ct)
    {
        await using var first = await open(spec.Controllers[0], ct);
        var values = await IssuedClient.OfEtcd(first, "daytwo-operator", ct);
        await installer.CreateSecret(EtcdClientDecisions.SecretName, values, ct);

        var faults = new List<string>();
        foreach (var controller in spec.Controllers)
        {
            try
            {
                await using var other = controller == spec.Controllers[0] ? null : await open(controller, ct);
                await (other ?? first).Ask(Verbs.NoteEtcdClient, values[SecretKeys.TlsCertificate], ct);
            }
            catch (HostException e)
            {
                faults.Add(e.Message);
            }
        }

        return faults;
    }
}
