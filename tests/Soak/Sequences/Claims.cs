namespace Daytwo.Soak.Sequences;

/// <summary>
/// What a step needs for itself. Steps with a claim in common never overlap, which keeps a run within what a cluster can survive. Whether
/// operations may overlap otherwise is for Daytwo to decide.
/// </summary>
internal static class Claims
{
    private const string ControlPlane = "control plane";
    private const string Workers = "workers";
    private const string Balancer = "balancer";
    private const string Store = "store";
    private const string Operator = "operator";

    /// <summary>A lab starts all machines that are off together, which would end another step early.</summary>
    private const string Power = "power";

    public static string[] Of(Step step) => step.Kind switch
    {
        Kind.Stopped or Kind.Frozen or Kind.CrashLoop or Kind.Partition or Kind.FullDisk => [Role(step.Machine)],
        Kind.PowerCut when step.Machine == Machines.Balancer => [Balancer, Store, Power],
        Kind.PowerCut => [Role(step.Machine), Power],
        Kind.Reboot or Kind.Repair => [Role(step.Machine)],
        // 'cluster apply' starts whatever is stopped, and needs all machines.
        Kind.WrongSetting => [ControlPlane, Workers, Balancer],
        Kind.Rehearsal or Kind.Undo => [nameof(Kind.Upgrade)],
        Kind.NoOperator => [Operator],
        Kind.StoreAway or Kind.StoreRefusing => [Store],
        Kind.Replacement => [Role(step.Machine), Balancer, Power],
        // It needs all of the control plane and the store, and would undo the accident that lives in the API.
        Kind.Restore => [ControlPlane, Balancer, Store, Operator],
        _ => [step.Kind.ToString()],
    };

    public static bool Collide(Step one, Step other) => Of(one).Intersect(Of(other)).Any();

    private static string Role(string machine) => machine[0] switch
    {
        'c' => ControlPlane,
        'w' => Workers,
        _ => Balancer,
    };
}
