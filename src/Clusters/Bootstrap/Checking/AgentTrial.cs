using Daytwo.AgentApi;
using Daytwo.AgentApi.Containers;
using Daytwo.AgentApi.Probing;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Blockers;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Building;
using Daytwo.Releases;

namespace Daytwo.Bootstrap.Checking;

/// <summary>Takes those steps of an installation that change nothing, and makes the first request of each agent.</summary>
internal sealed class AgentTrial(ClusterSurvey survey)
{
    public async Task<Blocker[]> Obstacles(CancellationToken ct) =>
    [
        .. Preflight.Of(survey.Spec, survey.Connections.Facts, survey.Connections.Skews),
        .. await Signing(ct),
        .. await ClusterSurvey.Ask(survey.Machines, machine => ReachApi(machine, ct)),
        .. await OfOperator(ct),
    ];

    /// <summary>The operator and the webhooks are pods, which need a node with Daytwo's image.</summary>
    public async Task<Blocker[]> OfOperator(CancellationToken ct)
    {
        if (survey.OfRelease(KubernetesReleases.ObjectionToInstall) is [_, ..] tooOld)
        {
            return tooOld;
        }

        if (survey.Spec.Workers.Count == 0)
        {
            const string Remedy = "add the machines that run kubelet to 'workers'";
            return [new Blocker("the spec has no worker on which the operator could run", Remedy)];
        }

        // Workers get their profile after the operator has started, so from then on its image is known to work.
        if (survey.Workers.All(worker => worker.Facts.Profile is not null))
        {
            return [];
        }

        if (survey.Controllers.Select(Gaps.ImageObstacle).OfType<string>().FirstOrDefault() is { } pulls)
        {
            return [new Blocker(pulls)];
        }

        return await ClusterSurvey.Ask(survey.Workers, async worker =>
        {
            await survey[worker].Ask(Verbs.HasImage, new StoredImage("daytwo", ""), ct);
            return [];
        });
    }

    private async Task<Blocker[]> Signing(CancellationToken ct)
    {
        try
        {
            await Signers.First(
                survey.Spec.Controllers,
                signer => IssuedClient.ForTrial(survey.Connections[signer.Name], Authority.Cluster, "daytwo:check", ct));
            return [];
        }
        catch (HostException e)
        {
            return [e.Blocker];
        }
    }

    private async Task<string[]> ReachApi(AdoptedMachine machine, CancellationToken ct)
    {
        var server = survey.Spec.Adopted ? ApiEndpoints.OfAgent(survey.Spec, machine, survey.Machines) : survey.Spec.Server;
        var probe = new HttpProbe(server.TrimEnd('/') + "/version", survey.CertificatesOf(Authority.Cluster));
        var answer = await survey[machine].Ask(CheckVerbs.ProbeHttp, probe, ct);
        var orElse = ApiEndpoints.NodeProxy(machine) is null ? ", or write another address into the spec as 'api'" : "";
        return answer.Access switch
        {
            Access.Untrusted =>
            [
                $"its agent would not trust the API at {server} ({answer.Detail}): give every kube-apiserver a certificate for "
                + $"{new Uri(server).Host} from the CA in its --client-ca-file{orElse}",
            ],
            Access.NoAnswer =>
                [$"its agent would not reach the API at {server} ({answer.Detail}): check the load balancer, DNS and firewalls{orElse}"],
            _ => [],
        };
    }
}
