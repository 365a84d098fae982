using System.Text;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Joining;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;
using Daytwo.Operator.Hosts;
using Daytwo.Runtime.Informers;

namespace Daytwo.Operator.NodePools.Joining;

/// <summary>
/// The right of a machine to join the cluster as one of its nodes: a ServiceAccount with its name, and a token that is valid for minutes.
/// </summary>
/// <remarks>
/// Guarantee: the user data of an attempt stays the same while its token is fresh, because EC2 refuses to start an attempt again with other
/// values. So it is stored before EC2 is asked, and deleted with the ServiceAccount.
/// </remarks>
/// <param name="namespace">The operator's namespace.</param>
internal sealed class JoinPasses(KubernetesClient client, Informer<Host> hosts, string @namespace, TimeProvider time)
{
    private const string Key = "user-data";

    private static readonly TimeSpan Validity = TimeSpan.FromMinutes(15);

    /// <summary>For so long an attempt keeps its user data. A machine that is started later might boot with an expired token.</summary>
    private static readonly TimeSpan Fresh = TimeSpan.FromMinutes(8);

    /// <exception cref="JoinException">The cluster is not described yet, or no machine can join by its description.</exception>
    public async Task<string> UserData(NodeClaim claim, InstanceAttempt attempt, CancellationToken ct)
    {
        var renewals = (int)((time.GetUtcNow() - attempt.At) / Fresh);
        var name = $"{claim.Metadata.Name}-{attempt.Number}{(renewals > 0 ? $"-{renewals}" : "")}";
        var stored = await client.Get(Secret.Resource, JoinOrder.Namespace, name, ct);
        if (stored.Error is not { Kind: ApiErrorKind.NotFound })
        {
            return Read(stored.Required());
        }

        var digest = WorkerPrograms.OfProcess.Digest(WorkerPrograms.ArchitectureOf(attempt.Offering.Type));
        var cluster = await Cluster(ct);
        var terms = new JoinTerms(cluster, HostFilter.Apply(hosts.Store.List(), cluster).All, await Authority(ct), @namespace, digest);
        var account = await Account(claim, ct);
        var token = (await client.CreateToken(JoinOrder.Namespace, claim.Metadata.Name, Validity, ct)).Required();
        var data = terms.For(claim, attempt, token).ToScript();
        var write = new SecretWrite(
            new ObjectMetaWrite
            {
                Name = name,
                Namespace = JoinOrder.Namespace,
                OwnerReferences = [OwnerOf(ServiceAccount.Resource.Type, account.Metadata)],
            },
            new Dictionary<string, byte[]> { [Key] = Encoding.UTF8.GetBytes(data) });
        return Read((await client.Create(Secret.Resource, JoinOrder.Namespace, write, KubernetesJson.Default.SecretWrite, ct)).Required());
    }

    /// <summary>Ends the machine's right to join, and deletes what it was told.</summary>
    public async Task Revoke(NodeClaim claim, CancellationToken ct)
    {
        var found = await client.Get(ServiceAccount.Resource, JoinOrder.Namespace, claim.Metadata.Name, ct);
        if (found.Error is { Kind: ApiErrorKind.NotFound })
        {
            return;
        }

        var exactly = new Precondition(found.Required().Metadata.Uid);
        var deleted = await client.Delete(ServiceAccount.Resource.Type, JoinOrder.Namespace, claim.Metadata.Name, exactly, ct);
        if (deleted.Error is { Kind: not ApiErrorKind.NotFound } error)
        {
            throw new ApiErrorException(error);
        }
    }

    private static string Read(Secret secret) => Encoding.UTF8.GetString(secret.Data![Key]);

    private async Task<ServiceAccount> Account(NodeClaim claim, CancellationToken ct)
    {
        var write = new ServiceAccountWrite(new ObjectMetaWrite
        {
            Name = claim.Metadata.Name,
            Namespace = JoinOrder.Namespace,
            OwnerReferences = [OwnerOf(Kinds.NodeClaims.Type, claim.Metadata)],
        });
        var created = await client.Create(
            ServiceAccount.Resource, JoinOrder.Namespace, write, KubernetesJson.Default.ServiceAccountWrite, ct);
        return created.Error is { Kind: ApiErrorKind.AlreadyExists }
            ? (await client.Get(ServiceAccount.Resource, JoinOrder.Namespace, claim.Metadata.Name, ct)).Required()
            : created.Required();
    }

    /// <exception cref="JoinException">Nobody has described the cluster, or the description cannot be read.</exception>
    private async Task<RecordedCluster> Cluster(CancellationToken ct)
    {
        try
        {
            return await RecordedCluster.Read(client, ct)
                ?? throw new JoinException("the API's address for new machines is missing: run 'daytwo install --spec cluster.yaml'");
        }
        catch (HostException e)
        {
            throw new JoinException(e.Message);
        }
    }

    private async Task<string> Authority(CancellationToken ct) => await ClusterAuthority.Read(client, ct)
        ?? throw new JoinException($"the ConfigMap {ClusterAuthority.Source} has no ca.crt; kube-controller-manager writes it");

    private static OwnerReference OwnerOf(ResourceType type, ObjectMeta owner) =>
        new() { ApiVersion = type.ApiVersion, Kind = type.Kind, Name = owner.Name, Uid = owner.Uid };
}

/// <summary>Something is missing in the cluster without which no machine can join; the message says what to do.</summary>
internal sealed class JoinException(string message) : Exception(message);
