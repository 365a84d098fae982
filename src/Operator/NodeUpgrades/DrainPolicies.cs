using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Draining;

namespace Daytwo.Operator.NodeUpgrades;

internal static class DrainPolicies
{
    public static DrainPolicy ToPolicy(this DrainSpec spec) => new()
    {
        Force = spec.Force,
        DeleteLocalData = spec.DeleteLocalData == true,
        Rules = [.. (spec.Rules ?? []).Select(rule => new DrainRule(rule.Namespaces, rule.Selector, rule.Action, rule.Order))],
    };
}
