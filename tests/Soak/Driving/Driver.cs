using System.Collections.Concurrent;
using Daytwo.Soak.Sequences;

namespace Daytwo.Soak.Driving;

/// <summary>Begins each step when its time has come and those before it have ended.</summary>
internal sealed class Driver(Accidents accidents, Declarations declarations, Commands commands)
{
    private readonly ConcurrentQueue<string> _failures = [];

    /// <returns>What failed.</returns>
    public async Task<IReadOnlyList<string>> Run(IReadOnlyList<Step> steps, CancellationToken ct)
    {
        var start = Clock.Now;
        var running = new Dictionary<int, Task>();
        // After a failure nothing more begins: the cluster might not survive it.
        using var beginning = CancellationTokenSource.CreateLinkedTokenSource(ct);
        foreach (var step in steps)
        {
            var turn =
                Task.WhenAll([.. step.After.Select(number => running[number]), Clock.Wait(start + step.At - Clock.Now, beginning.Token)]);
            running[step.Number] = Take(step, turn, beginning, ct);
        }

        await Task.WhenAll(running.Values);
        return [.. _failures];
    }

    private async Task Take(Step step, Task turn, CancellationTokenSource beginning, CancellationToken ct)
    {
        await turn.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        ct.ThrowIfCancellationRequested();
        if (beginning.IsCancellationRequested)
        {
            Say("is left out");
            return;
        }

        var begun = Clock.Now;
        Say("begins");
        try
        {
            await Do(new Errand(step, Say, ct));
            Say($"ended after {(Clock.Now - begun).TotalSeconds:0} s");
        }
        catch (Exception e) when (!ct.IsCancellationRequested)
        {
            var reason = e is SoakException ? e.Message : e.ToString();
            Say($"FAILED: {reason}");
            _failures.Enqueue($"step {step.Number} ({step.Text}): {reason}");
            await beginning.CancelAsync();
        }

        void Say(string text) => Clock.Say($"step {step.Number} ({step.Text}) {text}");
    }

    private Task Do(Errand errand) => errand.Step.Kind switch
    {
        Kind.Upgrade => declarations.Upgrade(errand),
        Kind.Rehearsal => commands.Rehearse(errand),
        Kind.Undo => declarations.TryAndUndo(errand),
        Kind.Renewal => declarations.Renew(errand),
        Kind.KeyRotation or Kind.AuthorityRotation => declarations.Rotate(errand),
        Kind.PoolChange => declarations.ChangePool(errand),
        Kind.Defragmentation => commands.Defragment(errand),
        Kind.Replacement => commands.Replace(errand),
        Kind.SystemUpdate => declarations.UpdateSystems(errand),
        Kind.Reboot => commands.Reboot(errand),
        Kind.Repair => commands.Repair(errand),
        Kind.WrongSetting => commands.ApplyWrongFlag(errand),
        Kind.Restore => Restore(errand),
        _ => accidents.Run(errand.Step, errand.Say, errand.Ct),
    };

    private async Task Restore(Errand errand)
    {
        await commands.Restore(errand);
        // The data may be from the last moment before an accident that took the operator away.
        await errand.Until(() => accidents.ScaleOperator(2, errand.Ct));
        await declarations.FinishRestoredRotations(errand);
    }
}
