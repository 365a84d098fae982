using Daytwo.Crds;
using Daytwo.Operator.NodeUpgrades;

namespace Daytwo.Cli.Upgrades;

/// <summary>For how long an upgrade takes the Kubernetes API down.</summary>
internal sealed record ApiDowntime(long Seconds, string Message)
{
    private const string Server = "kube-apiserver";

    /// <summary>From its stop until the load balancer has found it again. People plan around this, so it errs on the long side.</summary>
    private const long SecondsAlone = 35;

    public static ApiDowntime Of(IReadOnlyList<UpgradeStep> steps, IReadOnlyList<Host> hosts)
    {
        if (steps.FirstOrDefault(step => step.Program == Server) is not { } first)
        {
            return new ApiDowntime(0, "the API stays up: no kube-apiserver restarts");
        }

        var servers = hosts.Count(host => host.Status.Programs?.Any(program => program.Name == Server) == true);
        if (servers > 1)
        {
            return new ApiDowntime(0, $"the API stays up behind its load balancer: the {servers} apiservers restart one at a time");
        }

        return new ApiDowntime(
            SecondsAlone,
            $"the API is down for about {SecondsAlone}s in the first step, as {first.Host} has the only kube-apiserver; pods keep running");
    }
}
