using Daytwo.Bootstrap.Spec;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Transport;
using Daytwo.Waiting;

namespace Daytwo.Bootstrap.Objects;

/// <summary>Waits until a new cluster works.</summary>
public sealed class ClusterReadiness(KubernetesClient client, TimeProvider time)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);
    private static readonly ResourceType Deployments = new("apps", "v1", "deployments", "Deployment", true);

    /// <summary>Until the API answers that it is ready.</summary>
    public Task Api(TimeSpan limit, CancellationToken ct) => Until("the API is ready", limit, async () =>
    {
        await using var answer = await client.Transport.Send(new ApiRequest(HttpMethod.Get, "/readyz"), ct);
        return answer.StatusCode == 200 ? null : $"/readyz answers {answer.StatusCode}";
    }, ct);

    /// <summary>Until every worker is a Ready node.</summary>
    public Task Nodes(ClusterSpec spec, TimeSpan limit, CancellationToken ct) => Until("all workers are Ready", limit, async () =>
    {
        var nodes = (await client.List(Node.Resource, new ListRequest(), ct)).Required().All;
        var ready = nodes.Where(node => node.Status?.Ready == true).Select(node => node.Metadata.Name);
        var missing = spec.Workers.Select(worker => worker.Name).Except(ready).ToArray();
        return missing.Length == 0 ? null : $"{string.Join(", ", missing)} not Ready";
    }, ct);

    /// <summary>Until the cluster's DNS answers.</summary>
    public Task Dns(TimeSpan limit, CancellationToken ct) => Until("the cluster's DNS is ready", limit, async () =>
    {
        var deployment = (await client.Get(DynamicObject.Resource(Deployments), "kube-system", "coredns", ct)).Required();
        return (int?)deployment.Json["status"]?["readyReplicas"] > 0 ? null : "no pod of CoreDNS is ready";
    }, ct);

    /// <param name="look">Says what is missing; null when nothing is.</param>
    private async Task Until(string what, TimeSpan limit, Func<Task<string?>> look, CancellationToken ct)
    {
        try
        {
            var poll = new Poll(time, PollInterval, limit);
            if (await poll.Run(look, fault => fault is null, e => e is ApiUnreachableException, ct) is { } missing)
            {
                throw GiveUp(missing);
            }
        }
        catch (ApiUnreachableException e)
        {
            throw GiveUp(e.Message);
        }

        BootstrapException GiveUp(string why) => new($"gave up waiting until {what}, after {limit.TotalSeconds:0} s: {why}");
    }
}
