using Daytwo.Cli.CommandLine;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Results;
using Daytwo.Operator.Hosts;
using Daytwo.Status;

namespace Daytwo.Cli.Hosts;

/// <summary>The one way in which commands read the machines of a cluster. It believes of a report what the operator believes.</summary>
/// <param name="Unfiltered">Only for what a machine decides about itself, such as whether its own agent waits.</param>
/// <param name="Source">The cluster's description, or the API's refusal.</param>
internal sealed record ReportedHosts(IReadOnlyList<Host> Unfiltered, Listed<ConfigMap> Source)
{
    public DescribedHosts Described { get; } = DescribedHosts.Of(Unfiltered, Source);

    public IReadOnlyList<Host> All => Described.All;

    /// <summary>A sentence for each Host that cannot be read.</summary>
    public string[] Faults => [.. All.Select(host => host.Metadata.Unreadable).OfType<string>()];

    /// <exception cref="CliException">No machine has an agent, or a Host of the control plane cannot be read.</exception>
    public static async Task<ReportedHosts> Read(KubernetesClient client, CancellationToken ct) =>
        (await ReadIfAny(client, ct)).RequireAny();

    /// <summary>Only the control plane says whether a trial or a restore is open. So a command decides nothing without one of it.</summary>
    /// <exception cref="CliException">A Host of the control plane cannot be read.</exception>
    public static async Task<ReportedHosts> ReadIfAny(KubernetesClient client, CancellationToken ct)
    {
        var hosts = (await ReadToShow(client, ct)).RequireAnswer();
        if (hosts.All.Where(host => !HostFilter.IsOutsideControlPlane(host)).Min(host => host.Metadata.Unreadable) is { } fault)
        {
            throw new CliException($"{fault}, and it may belong to the control plane; 'daytwo status' says what to do");
        }

        return hosts;
    }

    /// <summary>Without the description the reports stay as they are, and <see cref="DescribedHosts.Unchecked"/> says so.</summary>
    public static async Task<ReportedHosts> ReadToShow(KubernetesClient client, CancellationToken ct)
    {
        var reported = await client.ListIfInstalled(Kinds.Hosts, ct);
        var source = reported.Count > 0 ? await DescribedHosts.Source(client, ct) : Listed<ConfigMap>.Nothing;
        return new ReportedHosts(reported, source);
    }

    /// <summary>A Host that was read at another time. What is believed of it depends on the others.</summary>
    public Host Filter(Host host) =>
        DescribedHosts.Of([host, .. Unfiltered.Where(other => other.Metadata.Name != host.Metadata.Name)], Source).All[0];

    /// <summary>For a command that decides. Only a user who may not read the description goes on without it.</summary>
    /// <exception cref="ApiErrorException">The API has failed to show the description.</exception>
    public ReportedHosts RequireAnswer() => Source.Refusal is { Kind: not (ApiErrorKind.Forbidden or ApiErrorKind.NotFound) } failure
        ? throw new ApiErrorException(failure)
        : this;

    /// <exception cref="CliException">No machine has an agent.</exception>
    public ReportedHosts RequireAny() => All.Count > 0
        ? this
        : throw new CliException("no machine of this cluster has an agent; 'daytwo install --spec' installs them", ExitCode.NotFound);
}
