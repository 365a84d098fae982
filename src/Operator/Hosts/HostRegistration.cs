using Daytwo.AgentApi;
using Daytwo.AgentApi.Joining;
using Daytwo.Crds;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Runtime;
using Daytwo.Runtime.Informers;
using Microsoft.Extensions.Logging;

namespace Daytwo.Operator.Hosts;

/// <summary>Creates the Hosts of machines that belong to the cluster. Their agents wait for them.</summary>
internal sealed partial class HostRegistration(
    KubernetesClient client, Informer<Host> hosts, Informer<NodeClaim> claims, Informer<Node> nodes, RuntimeServices services)
{
    /// <summary>The operator may read the cluster's description, and not watch it.</summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(10);

    private readonly ILogger _logger = services.Loggers.CreateLogger("Daytwo.Hosts");

    /// <summary>Looks again and again until cancelled.</summary>
    public async Task Run(CancellationToken ct)
    {
        foreach (var informer in (IInformer[])[hosts, claims, nodes])
        {
            await informer.WaitForSync(ct);
        }

        var logged = "";
        while (true)
        {
            var fault = await Try(ct);
            if (fault is not null && fault != logged)
            {
                NotCreated(_logger, fault);
            }

            logged = fault ?? "";
            await Task.Delay(PollInterval, services.Time, ct);
        }
    }

    /// <returns>Why Hosts may be missing; null when all are there.</returns>
    private async Task<string?> Try(CancellationToken ct)
    {
        try
        {
            // First the Hosts: a machine leaves the description before its Host is removed.
            var present = hosts.Store.List();
            var cluster = await RecordedCluster.Read(client, ct);
            foreach (var missing in MissingHosts.Of(cluster, claims.Store.List(), nodes.Store.List(), present))
            {
                var created = await client.Create(Kinds.Hosts, null, missing, CrdsJson.Default.HostWrite, ct);
                if (created.Error is { Kind: not ApiErrorKind.AlreadyExists } error)
                {
                    return error.ToString();
                }
            }

            return null;
        }
        catch (Exception e) when (e is HostException or ApiErrorException or ApiUnreachableException)
        {
            return e.Message;
        }
    }

    [LoggerMessage(LogLevel.Warning, "Machines may lack their Hosts: {Fault}")]
    private static partial void NotCreated(ILogger logger, string fault);
}
