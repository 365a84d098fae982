using System.CommandLine;
using Daytwo.Bootstrap.Objects;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Hosts;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Transport;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Waiting;
using LongOperation = Daytwo.Operator.Hosts.Gating.Operation;

namespace Daytwo.Cli.Clusters;

/// <summary>Asks the <see cref="OperationGate"/> whether a command may make its first change.</summary>
/// <remarks>A command does not stay to wait: an upgrade can take hours, and needs the locks that the command has on machines.</remarks>
/// <param name="isOverridden">The value of <see cref="Option"/>.</param>
internal sealed class CommandGate(Surroundings around, OperationKind kind, bool isOverridden)
{
    public const string OptionName = "--ignore-operations";

    /// <summary>A lost answer is no outage.</summary>
    private const int Tries = 2;

    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);

    public static Option<bool> Option() =>
        new(OptionName) { Description = "Do not wait for an upgrade, a rotation or another operation that is under way" };

    /// <returns>All operations that are not finished, also those that wait; none when the API is down.</returns>
    /// <exception cref="CliException">The command has to wait for one.</exception>
    public async Task<IReadOnlyList<LongOperation>> Pass(IApiTransport api, CancellationToken ct)
    {
        IReadOnlyList<LongOperation> underWay;
        try
        {
            var poll = new Poll(around.Time, RetryDelay) { MostTries = Tries };
            underWay = await poll.Retry(() => Read(new KubernetesClient(api), ct), ApiOutage.Is, ct);
        }
        catch (Exception e) when (ApiOutage.Is(e))
        {
            // The operator takes no step without the API either, and the command may be what brings that back.
            ClusterCommand.Warn(around, $"it is unknown whether an upgrade or a rotation is under way: {e.Message}");
            return [];
        }

        if (new OperationGate(underWay).Awaited(kind, name: "") is not { } blocker)
        {
            return underWay;
        }

        var what = $"{blocker.Name} is under way ({blocker.Detail})";
        if (!isOverridden)
        {
            throw new CliException(
                $"{what}, and this command waits for it. Nothing was changed. Run it again when 'daytwo status' shows that it has "
                + $"finished or is paused; to go ahead between two of its steps, add {OptionName}");
        }

        ClusterCommand.Warn(around, $"{what}: continuing, because {OptionName} was given");
        return underWay;
    }

    /// <summary>Other commands are not read: they hold the control plane's Lease, for which a command waits anyway.</summary>
    private async Task<IReadOnlyList<LongOperation>> Read(KubernetesClient client, CancellationToken ct)
    {
        var hosts = (await ReportedHosts.ReadToShow(client, ct)).RequireAnswer();
        if (hosts.Described.Unchecked is { } warning)
        {
            ClusterCommand.Warn(around, warning);
        }

        var operations = new Operations
        {
            Upgrades = await client.ListIfInstalled(Kinds.NodeUpgrades, ct),
            Rotations = await client.ListIfInstalled(Kinds.CertRotations, ct),
            Hosts = hosts.All,
            Tasks = await client.ListIfInstalled(Kinds.HostTasks, ct),
        };
        return operations.UnderWay(around.Time.GetUtcNow());
    }
}
