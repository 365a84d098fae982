using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Requests;

namespace Daytwo.Cli.Hosts;

/// <summary>The machines of a cluster, as their agents report them.</summary>
internal static class ReportedHosts
{
    /// <exception cref="CliException">No machine has an agent.</exception>
    public static async Task<IReadOnlyList<Host>> Read(KubernetesClient client, CancellationToken ct)
    {
        if ((await client.List(Kinds.Hosts, new ListRequest(), ct)).OrNull() is not { Items.Count: > 0 } hosts)
        {
            throw new CliException("no machine of this cluster has an agent; 'daytwo install --spec' installs them", ExitCode.NotFound);
        }

        return hosts.Items;
    }
}
