using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.Fencing;

/// <summary>Decides when a Node that Daytwo has fenced takes pods again. The "status" is whether it keeps the taints.</summary>
internal sealed class FenceDecisions : IRules<FencedNode, bool, NoEffect>
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(10);

    public static Decision<bool, NoEffect> Decide(FencedNode seen, DateTimeOffset wall)
    {
        if (!FenceTaints.IsFenced(seen.Node))
        {
            return Lift($"Someone has removed the taint {FenceTaints.OutOfService.Key}");
        }

        // In the same boot it was never off, and a person has to look at what its pods wrote meanwhile.
        if (seen.Node.Status?.Ready != true || !FenceTaints.HasBootedSince(seen.Node))
        {
            return new Decision<bool, NoEffect>(true, null, null, []);
        }

        return seen.Remains is null
            ? Lift("The machine has booted again, and its old pods and volumes are gone")
            : new Decision<bool, NoEffect>(true, null, wall + PollInterval, []);
    }

    private static Decision<bool, NoEffect> Lift(string why) => new(false, null, null, [Notice.Normal("FenceLifted", "LiftFence", why)]);
}
