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
        if (await ReadIfAny(client, ct) is not { Count: > 0 } hosts)
        {
            throw new CliException("no machine of this cluster has an agent; 'daytwo install --spec' installs them", ExitCode.NotFound);
        }

        return hosts;
    }

    public static async Task<IReadOnlyList<Host>> ReadIfAny(KubernetesClient client, CancellationToken ct) =>
        (await client.List(Kinds.Hosts, new ListRequest(), ct)).OrNull()?.Items ?? [];
}
