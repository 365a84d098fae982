using System.CommandLine;
using Daytwo.Cli.CommandLine;

namespace Daytwo.Cli.Upgrades;

/// <summary><c>daytwo upgrade</c>.</summary>
internal static class UpgradeCommand
{
    public static Command Create(Surroundings around) =>
        new Command("upgrade", "Plan, rehearse, follow and undo upgrades to another Kubernetes release")
        {
            UpgradePlanCommand.Create(around),
            RehearseCommand.Create(around),
            UpgradeStatusCommand.Create(around),
            TrialCommands.Undo(around),
            TrialCommands.Commit(around),
        }.WithExamples("daytwo upgrade plan v1.37.1", "daytwo upgrade status --watch");
}
