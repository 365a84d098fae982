using Daytwo.Crds.Hosts;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades;

/// <summary>What the machines of a <see cref="RunWorld"/> do in a trial, and what must hold whatever they are ordered.</summary>
internal static class ModelTrial
{
    /// <returns>Why it has failed; null when it has not.</returns>
    public static string? Do(ModelMachine machine, TrialOrder order, IReadOnlyList<ModelMachine> all)
    {
        var trial = machine.Trial?.Id == order.Id
            ? machine.Trial
            : new HostTrial { Id = order.Id, From = "v" + machine.Programs["kube-apiserver"], To = order.Version };
        var others = trial.Programs?.Where(name => name != order.Program).ToArray() is [_, ..] left ? left : null;
        switch (order.Step)
        {
            case TrialStep.Undo or TrialStep.Commit when machine.Offered == "wrong-flags":
                return "it does not take its flags";
            case TrialStep.Undo:
                Assert.DoesNotContain(all, one => one.Trial?.Id == order.Id && one.Trial.State == HostTrialState.Committed);
                machine.Programs[order.Program!] = trial.From![1..];
                machine.Trial = trial with { State = HostTrialState.Undone, Programs = others };
                return null;
            case var _ when trial.State == HostTrialState.Undone:
                return "the trial is over";
            case TrialStep.Begin when machine.Offered == "nothing":
                return "its mirror lacks the release";
            case TrialStep.Begin:
                machine.Programs[order.Program!] = order.Version[1..];
                machine.Trial = trial with { Programs = [.. others ?? [], order.Program!] };
                return null;
            case TrialStep.Prepare:
                machine.Trial = trial with { State = HostTrialState.Prepared };
                return null;
            default:
                Assert.DoesNotContain(
                    all, one => one.Trial?.Id == order.Id && one.Trial.State is HostTrialState.Running or HostTrialState.Undone);
                machine.Trial = trial with { State = HostTrialState.Committed, Programs = others };
                return null;
        }
    }

    public static void Crash(ModelMachine machine)
    {
        if (machine.Trial is { State: HostTrialState.Running } trial)
        {
            trial.Programs!.ToList().ForEach(program => machine.Programs[program] = trial.From![1..]);
            machine.Trial = trial with { State = HostTrialState.Undone, Programs = null, Fault = "it kept crashing" };
        }
    }

    /// <summary>The minor release that a program behaves as.</summary>
    public static string MinorOf(ModelMachine machine, string program) =>
        machine.Trial?.Programs?.Contains(program) == true ? machine.Trial.From![1..5] : machine.Programs[program][..4];
}
