using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;

namespace Daytwo.Operator.NodeUpgrades.Stages;

/// <summary>One part of an upgrade. It stores nothing: whether it is done follows from the cluster as it is now.</summary>
/// <param name="Phase">Is shown while this stage gives the step. Null shows the phase that follows, or else the last one.</param>
/// <param name="Next">
/// Is asked at every decision that finds the stages before it done, so a stage can become unfinished again. It must be done when nothing
/// that it guards is left.
/// </param>
public sealed record Stage(UpgradePhase? Phase, Func<StageView, StageStep> Next)
{
    /// <summary>
    /// Goes on with the machines that the stage has begun with, in <see cref="StageView.Work"/>. No gate and no earlier stage holds that
    /// up; the flag says whether the earlier phases are over. A stage that gives a machine just one task needs none.
    /// </summary>
    public Action<StageView, bool>? Continue { get; init; }

    /// <summary>The programs that it upgrades, in their order, for <c>daytwo upgrade plan</c>.</summary>
    public Func<UpgradePlan, IReadOnlyList<Outdated>> Programs { get; init; } = _ => [];
}

/// <summary>What a stage says when it has looked at the cluster.</summary>
public abstract record StageStep
{
    private StageStep()
    {
    }

    /// <summary>Whether it waits until no machine is at work, as steps on the control plane do.</summary>
    public bool GoesAlone { get; private init; }

    /// <summary>Whether it only puts a question to machines. Blockers do not hold that up, since the answer may end them.</summary>
    public bool OnlyAsks { get; init; }

    /// <summary>Whether nothing is left but what is held or postponed.</summary>
    public bool AreOthersDone { get; init; }

    public static StageStep Do(MachineEffect effect) => new Act([effect]);

    /// <param name="obstacle">Becomes the message of the condition Ready, unless the gate has a hold of its own.</param>
    /// <param name="wakeAt">Only for a time. A change of a Node, a Host or a backup leads to a new decision by itself.</param>
    public static StageStep WaitFor(string obstacle, DateTimeOffset? wakeAt = null) => new Wait(new GateHold(obstacle, wakeAt));

    public StageStep Alone() => this with { GoesAlone = true };

    public sealed record Done : StageStep;

    /// <summary>Begins something, if <see cref="UpgradeGate"/> lets it.</summary>
    public sealed record Act(IReadOnlyList<MachineEffect> Effects) : StageStep;

    /// <summary>Has more to begin, and cannot yet.</summary>
    /// <param name="Hold">Null when it waits for the machines that are at work.</param>
    public sealed record Wait(GateHold? Hold = null) : StageStep;

    /// <summary>Has nothing to begin, so no pause, window or blocker concerns it. It waits for the end of what has begun.</summary>
    public sealed record Watch(GateHold? Hold = null) : StageStep;

    /// <summary>Nothing new begins until a person asks for another try.</summary>
    public sealed record Failed : StageStep;
}
