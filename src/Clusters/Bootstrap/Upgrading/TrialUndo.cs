using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Trials;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Upgrading;

/// <summary>Undoes a trial over ssh, since there may be no API.</summary>
/// <remarks>Guarantee: all machines that answer note the decision before any restarts a program. Interrupted, it can be repeated.</remarks>
/// <param name="progress">Gets the machine and what happens there.</param>
public sealed class TrialUndo(
    ClusterSpec spec, Func<MachineSpec, CancellationToken, Task<HostSession>> open, TimeProvider time, Action<string, string> progress)
{
    /// <summary>For the load balancer to notice that an apiserver is back.</summary>
    private static readonly TimeSpan BalancerPause = TimeSpan.FromSeconds(15);

    /// <returns>The trial, and what is left for a person.</returns>
    /// <exception cref="BootstrapException">There is no trial, or it is too late.</exception>
    public async Task<(TrialRecord Trial, List<string> Faults)> Run(CancellationToken ct)
    {
        await using var machines = await ClusterMachines.Connect(spec.Controllers, _ => true, open, time, ct);
        HostSession[] sessions = [.. machines.Answering(spec.Controllers).Select(machine => machines[machine.Name])];
        if (machines.Facts.FirstOrDefault(one => one.Value.Profile is { } own && own.Cluster != spec.Name).Key is { } foreign)
        {
            throw new BootstrapException($"{foreign} belongs to another cluster than '{spec.Name}': correct the spec. Nothing was changed");
        }

        await new BusyMachines(time, progress).Lock(sessions, ct);
        var answers = await Task.WhenAll(sessions.Select(session => session.Ask(UpgradeVerbs.ReadTrial, Nothing.Value, ct)));
        List<string> faults = [.. machines.Off.Select(off => $"{off.Name} does not answer ({off.Failure}): repeat the command when it is back")];
        var trial = Choose([.. answers.Select(answer => answer.Trial).OfType<TrialRecord>()], faults);
        await Task.WhenAll(sessions.Select(session => session.Ask(UpgradeVerbs.UndoTrial, new TrialRequest(trial.Id, null), ct)));
        try
        {
            return (trial, [.. faults, .. await GoBack(trial, sessions, answers, ct)]);
        }
        catch (HostException e)
        {
            throw new BootstrapException(string.Join('\n', [e.Message, .. faults, "The undo is not finished: repeat the command to continue"]), e);
        }
    }

    /// <param name="known">Of the machines that answer.</param>
    /// <param name="silent">A sentence for each of the others.</param>
    internal static TrialRecord Choose(TrialRecord[] known, IReadOnlyList<string> silent)
    {
        var trial = known.FirstOrDefault(one => one.Programs.Length > 0);
        if (known.FirstOrDefault(one => one.State == TrialState.Committed && (trial is null || one.Id == trial.Id)) is { } late)
        {
            throw new BootstrapException(
                $"the trial of {late.To} is committed. 'daytwo restore apply --with-versions' goes back, and loses what was written since its backup");
        }

        if (trial is null)
        {
            throw new BootstrapException(string.Join('\n', ["no control plane machine that answers is on trial", .. silent]));
        }

        return silent.Count > 0 && known.All(one => one.Id != trial.Id || one.State == TrialState.Prepared)
            ? throw new BootstrapException(string.Join('\n', [$"the commit of {trial.To} may have begun, so nothing was changed", .. silent]))
            : trial;
    }

    /// <returns>What does not work with the old release either.</returns>
    private async Task<List<string>> GoBack(TrialRecord trial, HostSession[] sessions, TrialAnswer[] answers, CancellationToken ct)
    {
        var (faults, isOneBack) = (new List<string>(), false);
        var steps = TrialRecord.UndoOrder(
            sessions.Zip(answers), (one, program) => one.Second.Trial?.Find(program) is not null, one => one.Second.ApiServerWorks);
        foreach (var ((session, answer), program) in steps)
        {
            await Task.Delay(isOneBack && answer.ApiServerWorks ? BalancerPause : TimeSpan.Zero, time, ct);
            progress(session.Host, $"give {program} its old binary back");
            var lasting = await session.Ask(UpgradeVerbs.UndoTrial, new TrialRequest(trial.Id, program), ct);
            faults.AddRange(lasting.Select(fault => $"{session.Host}: {fault}"));
            isOneBack = program == TrialRecord.ApiServer;
        }

        return faults;
    }
}
