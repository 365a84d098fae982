using Daytwo.Crds;
using Daytwo.Operator.Health;
using Daytwo.Operator.NodeUpgrades;

namespace Daytwo.Status;

/// <summary>Packages of a machine that need a person.</summary>
internal static class PackageConcerns
{
    public static IEnumerable<Concern> Of(MachineHealth machine)
    {
        if (machine is not { Hearing: Hearing.Heard, MayBeAway: false, Host.Status: var status })
        {
            yield break;
        }

        if (status.UnfinishedPackages is [_, ..] unfinished)
        {
            yield return About(machine, $"dpkg has not finished {UpgradeBlockers.List(unfinished)}", Remedies.FinishPackages(machine)) with
            {
                Reason = ConcernReasons.UnfinishedPackages,
                Advice = ". Do not reboot the machine before that is done",
            };
        }

        if (status.MissingFixes is [_, ..] missing)
        {
            yield return About(machine, $"apt refuses the security fixes of {UpgradeBlockers.List(missing)}", Remedies.ShowUpdates(machine)) with
            {
                Reason = ConcernReasons.MissingFixes,
                Advice = ". Install them by hand after 'apt-get update'; to go without one, hold its package with apt-mark",
            };
        }
    }

    private static Concern About(MachineHealth machine, string finding, string command) =>
        new(Kinds.Hosts.Type.Kind, machine.Name, finding, command) { Part = "packages" };
}
