using System.Net;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Routes;
using Daytwo.Blockers;
using Daytwo.Bootstrap.Adopting;

namespace Daytwo.Bootstrap.Checking;

/// <summary>Tries the way from each kube-apiserver to pods, without starting one.</summary>
internal sealed class WebhookTrial(ClusterSurvey survey)
{
    /// <summary>A way that is closed costs seconds each time, and they all have one remedy.</summary>
    private const int TriedWorkers = 3;

    private const string NoRoute = "add a route to the pods of each worker; see docs/reference/webhooks.md";

    public Task<Blocker[]> Obstacles(CancellationToken ct) => ClusterSurvey.Ask(survey.Controllers, async controller =>
    {
        string?[] found = [Disabled(controller), Gaps.ServiceObstacle(controller), await PodObstacle(controller, ct)];
        return [.. found.OfType<string>()];
    });

    private static string? Disabled(AdoptedMachine controller)
    {
        var disabled = controller["kube-apiserver"]?.Flags.GetValueOrDefault("disable-admission-plugins", "").Split(',') ?? [];
        return disabled.Intersect(["ValidatingAdmissionWebhook", "MutatingAdmissionWebhook"]).ToArray() is [_, ..] plugins
            ? $"kube-apiserver calls no webhooks: remove {string.Join(" and ", plugins)} from --disable-admission-plugins"
            : null;
    }

    private async Task<string?> PodObstacle(AdoptedMachine controller, CancellationToken ct)
    {
        if (survey.Spec.Network.Pods.Split(',').Select(Ipv4Text.Range).FirstOrDefault(range => range is not null) is not { } pods)
        {
            return null;
        }

        // A node has an address among those of its pods, on its bridge or tunnel, as soon as one has run there.
        var gateways = survey.Workers.Where(worker => worker.Spec.Name != controller.Spec.Name)
            .SelectMany(worker => worker.Facts.Addresses.Where(text => IPAddress.TryParse(text, out var one) && pods.Contains(one)).Take(1))
            .Take(TriedWorkers)
            .ToArray();
        foreach (var gateway in gateways)
        {
            var contact = await survey[controller].Ask(RestoreVerbs.ContactPeer, $"https://{gateway}:10250", ct);
            if (contact is { Fault: { } fault, IsRefused: false })
            {
                return $"kube-apiserver does not reach the pod network at {gateway} ({fault}): {NoRoute}";
            }
        }

        var hasRoutes = controller.Answers.Routes.Select(Ipv4Text.Range).OfType<IPNetwork>()
            .Any(route => route.PrefixLength > 0 && (pods.Contains(route.BaseAddress) || route.Contains(pods.BaseAddress)));
        return gateways.Length > 0 || hasRoutes || controller.Runs("kubelet") ? null : $"the machine has no route to {pods}: {NoRoute}";
    }
}
