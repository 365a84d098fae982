using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Packages;

/// <summary>Reads pods with Daytwo's client.</summary>
internal sealed class OurKubernetesJobs(KubernetesClient client, KeptPods kept)
{
    public static async Task<string> Run(string job, string kubeconfig, CancellationToken ct)
    {
        var request = new ConnectionRequest { KubeconfigPath = kubeconfig };
        var connection = ConnectionLoader.Load(request, Surroundings.OfProcess, TimeProvider.System);
        using var transport = new HttpApiTransport(connection, TimeProvider.System);
        var client = new KubernetesClient(transport);
        var kept = new KeptPods();
        var jobs = new OurKubernetesJobs(client, kept);
        await (job switch
        {
            "get" => jobs.Get(ct),
            "list" => jobs.List(ct),
            _ => throw new ArgumentException($"there is no job '{job}'; there are: get, list", nameof(job)),
        });
        return kept.ToString();
    }

    private async Task Get(CancellationToken ct)
    {
        for (var i = 0; i < Workload.Requests; i++)
        {
            Keep((await client.Get(Pod.Resource, Workload.Namespace, Workload.PodName(i), ct)).Required());
        }
    }

    private async Task List(CancellationToken ct)
    {
        for (var round = 0; round < Workload.Rounds; round++)
        {
            string? next = null;
            do
            {
                var page = (await client.List(Pod.Resource, new ListRequest { Limit = Workload.PageSize, Continue = next }, ct)).Required();
                foreach (var pod in page.Readable)
                {
                    Keep(pod);
                }

                next = page.Continue;
            }
            while (!string.IsNullOrEmpty(next));
        }
    }

    private void Keep(Pod pod) => kept.Add(pod.Metadata.Name, pod.Spec?.NodeName, pod.Status?.Phase);
}
