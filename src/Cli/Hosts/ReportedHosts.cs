using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Requests;
using Daytwo.Operator.Hosts;
using Daytwo.Status;

namespace Daytwo.Cli.Hosts;

/// <summary>The machines of a cluster, as their agents report them.</summary>
internal static class ReportedHosts
{
    /// <exception cref="CliException">No machine has an agent, or a Host of the control plane cannot be read.</exception>
    public static async Task<IReadOnlyList<Host>> Read(KubernetesClient client, CancellationToken ct) =>
        RequireAny(await ReadIfAny(client, ct));

    /// <summary>Only the control plane says whether a trial or a restore is open. So a command decides nothing without one of it.</summary>
    /// <exception cref="CliException">A Host of the control plane cannot be read.</exception>
    public static async Task<IReadOnlyList<Host>> ReadIfAny(KubernetesClient client, CancellationToken ct)
    {
        var hosts = await ReadToShow(client, ct);
        if (hosts.Where(host => !HostFilter.IsOutsideControlPlane(host)).Min(host => host.Metadata.Unreadable) is { } fault)
        {
            throw new CliException($"{fault}, and it may belong to the control plane; 'daytwo status' says what to do");
        }

        return hosts;
    }

    /// <summary>A Host that cannot be read has the role that the cluster's description gives it.</summary>
    public static async Task<IReadOnlyList<Host>> ReadToShow(KubernetesClient client, CancellationToken ct)
    {
        var page = (await client.List(Kinds.Hosts, new ListRequest(), ct)).OrNull();
        if (page is not { Unreadable.Count: > 0 })
        {
            return page?.All ?? [];
        }

        var described = DescribedHosts.Of(page.All, await DescribedHosts.Source(client, ct)).All;
        return [.. page.All.Zip(described, (reported, filtered) => reported.Metadata.Unreadable is null ? reported : filtered)];
    }

    /// <exception cref="CliException">No machine has an agent.</exception>
    public static IReadOnlyList<Host> RequireAny(IReadOnlyList<Host> hosts) => hosts.Count > 0
        ? hosts
        : throw new CliException("no machine of this cluster has an agent; 'daytwo install --spec' installs them", ExitCode.NotFound);

    /// <summary>A sentence for each Host that cannot be read.</summary>
    public static string[] Faults(IEnumerable<Host> hosts) => [.. hosts.Select(host => host.Metadata.Unreadable).OfType<string>()];
}
