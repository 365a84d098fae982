using Daytwo.AgentApi.Trials;
using Daytwo.Blockers;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades.Runs;

namespace Daytwo.Operator.NodeUpgrades.Trials;

/// <summary>Chooses the next task of a trial. Apiservers go forward first and back last, so that nothing is ever newer than one.</summary>
public static class TrialSteps
{
    /// <summary>Whether all programs are on trial, and each apiserver has said that it emulates.</summary>
    public static bool IsProven(UpgradeSeen seen, UpgradeTrial trial) =>
        seen.Hosts.OpenTrial()?.Id == trial.Id && Begin(seen, trial) is null;

    /// <returns>Null when the trial only waits, or is over.</returns>
    public static MachineEffect.Order? Next(UpgradeSeen seen, DateTimeOffset wall) => seen.Upgrade.Status.Trial switch
    {
        { Stage: TrialStage.Undoing } trial => Undo(seen, trial, wall),
        { Stage: TrialStage.Committing } trial => Commit(seen, trial),
        { Stage: TrialStage.Starting or TrialStage.Running } trial when Begin(seen, trial) is { } begin => begin,
        { } trial when IsCommitDue(seen.Upgrade, wall) => Commit(seen, trial),
        _ => null,
    };

    /// <summary>False again once the commit has begun.</summary>
    public static bool IsCommitDue(NodeUpgrade upgrade, DateTimeOffset wall) => upgrade.Status.Trial is { Stage: TrialStage.Running } trial
        && (trial.EndsAt <= wall || TrialCourse.IsAskedTo(TrialCourse.Commit, upgrade));

    public static string AlphaBlocker(string program, string setting) => $"Alpha/{program}/{setting}";

    /// <summary>Kubernetes only logs a warning for these.</summary>
    public static IEnumerable<Blocker> Blockers(NodeUpgradeSpec spec, UpgradePlan plan) =>
        from part in spec.Trial is null ? [] : plan.ControlPlane
        from setting in part.Host.Program(part.Program)?.Alpha ?? []
        select new Blocker(
            $"{part.Program} of {part.Host.Metadata.Name} has {setting} switched on. What is alpha is not emulated, so an undo "
                + "may lose what it stores",
            "switch it off, or leave out spec.trial").Named(AlphaBlocker(part.Program, setting));

    /// <summary>Also for a machine that has replaced another during the trial, and a program that has lost its flag.</summary>
    private static MachineEffect.Order? Begin(UpgradeSeen seen, UpgradeTrial trial) => (
        from program in TrialRecord.ControlPlane
        from host in Controllers(seen)
        let running = host.Program(program)
        where running is not null || program == TrialRecord.ApiServer
        let isUnproven = running?.Emulates != RunScope.Parse(trial.From)?.ToString(2)
        where !host.IsOnTrial(program) || $"v{running?.Version}" != trial.To || isUnproven
        select Order(host, trial, TrialStep.Begin, program)).FirstOrDefault();

    private static MachineEffect.Order? Commit(UpgradeSeen seen, UpgradeTrial trial)
    {
        if (TrialCourse.In(HostTrialState.Running, trial, seen.Hosts) is { } unprepared)
        {
            return Order(unprepared, trial, TrialStep.Prepare, null);
        }

        var orders = from program in TrialRecord.ControlPlane
                     from host in Controllers(seen)
                     where IsIn(trial, host, program)
                     select Order(host, trial, TrialStep.Commit, program);
        return orders.FirstOrDefault();
    }

    /// <summary>A machine that is off must not keep the others.</summary>
    private static MachineEffect.Order? Undo(UpgradeSeen seen, UpgradeTrial trial, DateTimeOffset wall) => TrialRecord
        .UndoOrder(Controllers(seen), (host, program) => IsIn(trial, host, program), host => host.Health(wall).State == PartState.Working)
        .Select(step => Order(step.Machine, trial, TrialStep.Undo, step.Program))
        .MinBy(order => order.Host.Spec.Paused || order.Host.Health(wall).IsSilent);

    private static bool IsIn(UpgradeTrial trial, Host host, string program) => host.IsOnTrial(program) && host.Status.Trial!.Id == trial.Id;

    private static IEnumerable<Host> Controllers(UpgradeSeen seen) =>
        seen.Hosts.Where(host => host.Status.Role == HostRole.Controller).OrderBy(host => host.Metadata.Name, StringComparer.Ordinal);

    private static MachineEffect.Order Order(Host host, UpgradeTrial trial, TrialStep step, string? program) =>
        new(host, new HostTaskSpec { Trial = new TrialOrder { Id = trial.Id, Step = step, Program = program, Version = trial.To } });
}
