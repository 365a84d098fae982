using Daytwo.Soak.Checker;
using Daytwo.Soak.Sequences;
using Daytwo.Soak.Verdicts;

namespace Daytwo.Soak.Driving;

/// <summary>Causes an accident, repairs it after its time, and waits until the checker sees the part work again.</summary>
internal sealed class Accidents(Lab lab, Watch watch)
{
    private static readonly TimeSpan Recovery = TimeSpan.FromMinutes(8);

    public async Task Run(Step step, Action<string> say, CancellationToken ct)
    {
        // An operation may be restarting another machine of the role right now.
        await watch.Until(fault => Concerns(step, fault), Recovery, ct);
        var (cause, repair) = Actions(step, ct);
        await Repeat(cause);
        var caused = Clock.Now;
        say("has happened");
        await Clock.Wait(step.Lasts, ct);
        var wasSeen = watch.Looks.Any(look => look.Ended > caused && look.Faults.Any(fault => Concerns(step, fault)));
        await Repeat(repair);
        say("is repaired");
        await watch.Until(fault => Concerns(step, fault), Recovery, ct);
        if (!wasSeen)
        {
            throw new SoakException("the checker has not seen it, so it could not judge status");
        }

        Task Repeat(Func<Task> action) => Clock.Retry(
            async () =>
            {
                await action();
                return true;
            },
            Recovery,
            say,
            ct);
    }

    private static bool Concerns(Step step, Fault fault) => step.Kind switch
    {
        Kind.NoOperator => fault.Part == Inspector.OperatorPart,
        Kind.StoreAway or Kind.StoreRefusing => fault.Part == Inspector.StorePart,
        _ => Machines.RoleOf(step.Machine).Contains(fault.Machine),
    };

    private (Func<Task> Cause, Func<Task> Repair) Actions(Step step, CancellationToken ct)
    {
        if (step.Kind == Kind.PowerCut)
        {
            return (() => lab.Command("cut-power", [step.Machine], ct), () => lab.Command("up", ["--bare"], ct));
        }

        if (step.Kind == Kind.NoOperator)
        {
            return (() => ScaleOperator(0, ct), () => ScaleOperator(2, ct));
        }

        var scripts = AccidentScripts.Of(step);
        return (() => lab.Ssh(scripts.Machine, scripts.Cause, ct), () => lab.Ssh(scripts.Machine, scripts.Repair, ct));
    }

    public Task ScaleOperator(int replicas, CancellationToken ct) =>
        lab.Kubectl(["scale", "deployment/daytwo-operator", "-n", "daytwo-system", $"--replicas={replicas}"], ct);
}
