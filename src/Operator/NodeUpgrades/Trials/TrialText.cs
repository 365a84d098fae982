using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.NodeUpgrades.Trials;

/// <summary>A trial in words, for conditions, events, commands and the dashboard.</summary>
public static class TrialText
{
    private const string Again = "To try again, change the spec, or delete the NodeUpgrade and apply it anew";

    public static string Of(UpgradeTrial trial)
    {
        var cause = trial.Fault is null ? "on request" : $"by itself ({trial.Fault})";
        var end = trial.EndsAt is { } at ? $"until {at:yyyy-MM-dd'T'HH:mm:ss'Z'}" : "until 'daytwo upgrade commit'";
        return trial.Stage switch
        {
            TrialStage.Starting => $"the trial of {trial.To} begins when all of the control plane has it",
            TrialStage.Running => $"{trial.To} is on trial {end}; 'daytwo upgrade undo' goes back to {trial.From}",
            TrialStage.Committing => $"the trial of {trial.To} is being committed",
            TrialStage.Committed => $"the trial of {trial.To} is committed",
            TrialStage.Undoing => $"the control plane goes back from {trial.To} to {trial.From} {cause}",
            _ when trial.StartedAt is null => $"the trial of {trial.To} was called off {cause}, and the control plane has {trial.From}. {Again}",
            _ => $"the control plane went back from {trial.To} to {trial.From} {cause}. {Again}",
        };
    }

    public static string Blocking(HostTrial open) =>
        $"{open.To} is on trial: first run 'daytwo upgrade commit', or go back to {open.From} with 'daytwo upgrade undo'";

    /// <summary>Of a trial that no NodeUpgrade looks after.</summary>
    public static string Abandoned(HostTrial open) =>
        $"{open.To} is on trial without a NodeUpgrade, so that will not end by itself: apply a new one with 'version: {open.To}' and a "
        + $"'trial', or go back to {open.From} with 'daytwo upgrade undo --spec cluster.yaml'";

    /// <returns>Null when the stage is the same, or no news.</returns>
    public static Notice? Event(UpgradeTrial? before, UpgradeTrial? now)
    {
        if (now is null || now.Stage == TrialStage.Starting || now.Stage == before?.Stage)
        {
            return null;
        }

        return now.Fault is null ? Notice.Normal($"Trial{now.Stage}", "Upgrade", Of(now)) : Notice.Warning($"Trial{now.Stage}", "Upgrade", Of(now));
    }
}
