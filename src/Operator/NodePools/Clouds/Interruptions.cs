using Daytwo.Cloud;
using Daytwo.Cloud.Notices;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Crds.Writes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Operator.Secrets;
using Daytwo.Runtime;
using Daytwo.Runtime.Informers;
using Microsoft.Extensions.Logging;

namespace Daytwo.Operator.NodePools.Clouds;

/// <summary>Notes on NodeClaims that EC2 is about to take back their instances, as it announced in the queues of the pools.</summary>
internal sealed partial class Interruptions(
    KubernetesClient client, Informer<NodePool> pools, Informer<NodeClaim> claims, CloudConnections clouds, RuntimeServices services)
{
    private static readonly ApplyRequest StatusApply = new("daytwo-interruptions", Force: true, Subresource: "status");

    /// <summary>Between the announcement and the end.</summary>
    private static readonly TimeSpan Warning = TimeSpan.FromMinutes(2);

    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(30);

    private readonly ILogger _logger = services.Loggers.CreateLogger("Daytwo.NodePools");

    /// <summary>Listens to the queues of all pools until cancelled.</summary>
    public async Task Run(CancellationToken ct)
    {
        // A notice for an instance without a known NodeClaim is deleted.
        await claims.WaitForSync(ct);
        await pools.WaitForSync(ct);
        var listening = new Dictionary<string, Task>(StringComparer.Ordinal);
        while (true)
        {
            var queues = pools.Store.List().Select(pool => pool.Spec.Ec2).Where(ec2 => ec2.InterruptionQueue is not null);
            foreach (var ec2 in queues.DistinctBy(ec2 => ec2.InterruptionQueue))
            {
                if (!listening.TryGetValue(ec2.InterruptionQueue!, out var task) || task.IsCompleted)
                {
                    listening[ec2.InterruptionQueue!] = Listen(ec2, ct);
                }
            }

            await Task.Delay(RetryDelay, services.Time, ct);
        }
    }

    /// <summary>Returns when the queue cannot be read, or no pool names it any more.</summary>
    private async Task Listen(Ec2Spec ec2, CancellationToken ct)
    {
        var queue = ec2.InterruptionQueue!;
        try
        {
            using var notices = new SqsNotices(new Uri(queue), await clouds.Settings(ec2, ct), text => NotUnderstood(_logger, queue, text));
            await foreach (var notice in notices.Read(ct))
            {
                if (notice is SpotNotice.Interruption)
                {
                    await Note(notice, ct);
                }

                if (pools.Store.List().All(pool => pool.Spec.Ec2.InterruptionQueue != queue))
                {
                    return;
                }
            }
        }
        catch (Exception e) when (
            e is CloudException or SecretProblemException or ApiErrorException or ApiUnreachableException or ApiProtocolException)
        {
            NotHeard(_logger, queue, e.Message);
        }
    }

    private async Task Note(SpotNotice notice, CancellationToken ct)
    {
        if (claims.Store.List().FirstOrDefault(claim => claim.Status.InstanceID == notice.InstanceId) is not { Metadata: var machine })
        {
            // It may be about a claim that cannot be read. The notice then stays in its queue.
            claims.Store.List().RequireReadable();
            return;
        }

        var write = NodeClaimWrite.StatusOf(machine, new NodeClaimStatus { TakenBackAt = ApiTime.Of(notice.Time + Warning) });
        var noted = await client.Apply(Crds.Kinds.NodeClaims, null, machine.Name, write, CrdsJson.Default.NodeClaimWrite, StatusApply, ct);
        if (noted.Error is { Kind: not (ApiErrorKind.NotFound or ApiErrorKind.Conflict) } error)
        {
            throw new ApiErrorException(error);
        }
    }

    [LoggerMessage(LogLevel.Warning, "Cannot read interruption notices from {Queue}: {Fault}")]
    private static partial void NotHeard(ILogger logger, string queue, string fault);

    [LoggerMessage(LogLevel.Warning, "Deleted a message from {Queue} that is not an EC2 event: {Text}")]
    private static partial void NotUnderstood(ILogger logger, string queue, string text);
}
