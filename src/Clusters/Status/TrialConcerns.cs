using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades.Trials;

namespace Daytwo.Status;

/// <summary>What the machines say of a trial, and its NodeUpgrade does not.</summary>
internal static class TrialConcerns
{
    private const string CompatibilityFlag = "min-compatibility-version";

    public static IEnumerable<Concern> Of(ClusterObjects seen)
    {
        if (seen.Hosts.Items.OpenTrial() is not { } open || seen.NodeUpgrades is not { Refusal: null, IsRead: true } upgrades)
        {
            yield break;
        }

        // It may have been deleted, or lost in a restore.
        var owner = upgrades.Items.FirstOrDefault(upgrade => upgrade.Status.Trial?.Id == open.Id);
        if (owner is null)
        {
            yield return new Concern(Concern.Cluster, "trial", TrialText.Abandoned(open), "kubectl get nodeupgrades");
        }

        foreach (var host in seen.Hosts.Items.Where(host => host.Status.Trial?.State == HostTrialState.Running))
        {
            if (RiskySettings(host, owner?.Spec.Acknowledge ?? []).ToArray() is [_, ..] settings)
            {
                var problem = $"may store what {open.From} cannot read after an undo. Remove {string.Join(", ", settings)}, or commit the trial";
                yield return new Concern(Kinds.Hosts.Type.Kind, host.Metadata.Name, problem, "daytwo upgrade status");
            }
        }
    }

    /// <summary>They would have kept the trial from beginning, so they were added since.</summary>
    private static IEnumerable<string> RiskySettings(Host host, IReadOnlyList<string> acknowledged)
    {
        foreach (var name in host.Status.Trial!.Programs ?? [])
        {
            var program = host.Program(name);
            foreach (var setting in (program?.Alpha ?? []).Where(setting => !acknowledged.Contains(TrialSteps.AlphaBlocker(name, setting))))
            {
                yield return $"the alpha setting {setting} of {name}";
            }

            if (program?.Flags?.ContainsKey(CompatibilityFlag) == true)
            {
                yield return $"--{CompatibilityFlag} of {name}";
            }
        }
    }
}
