using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Kubernetes.Draining;

/// <summary>What is left to do until a node is empty.</summary>
/// <param name="Leaving">All pods that must be gone in the end.</param>
/// <param name="Next">Those to ask now: the first in their order that were not asked with success before. Never one of
/// <see cref="WithData"/>.</param>
public sealed record DrainPlan(IReadOnlyList<PlacedPod> Leaving, IReadOnlyList<PlacedPod> Next)
{
    private const long UsualGraceSeconds = 30;

    /// <summary>The API accepts any number, and a forecast must not overflow.</summary>
    private const long LongestGraceSeconds = 365 * 24 * 3600;

    /// <summary>Daytwo's own pods ask for a minute, but are known to stop within seconds.</summary>
    private const long OwnGraceSeconds = 5;

    private static readonly DrainRule Usual = new(null, null, DrainAction.Evict, 0);

    /// <summary>Pods that must not go: no controller would start them again elsewhere.</summary>
    public IReadOnlyList<PlacedPod> Alone { get; private init; } = [];

    /// <summary>Pods that must not go: their local data would be lost.</summary>
    public IReadOnlyList<PlacedPod> WithData { get; private init; } = [];

    /// <summary>Volumes that must not go with the node's disk.</summary>
    public IReadOnlyList<PersistentVolume> Volumes { get; private init; } = [];

    public bool LosesData => WithData.Count + Volumes.Count > 0;

    /// <summary>Whether some of that data would outlast its pod, unlike an emptyDir.</summary>
    public bool LosesLastingData => Volumes.Count > 0 || (Disk is not null && WithData.Any(LostDisk.WritesHostPath));

    /// <summary>Pods that may be deleted when time is up. A timeout is no consent to the loss of local data.</summary>
    public IReadOnlyList<PlacedPod> Deletable { get; private init; } = [];

    /// <summary>How long the evicted pods take if each uses its whole grace period, and no budget holds one back.</summary>
    public long GraceSeconds { get; private init; }

    private LostDisk? Disk { get; init; }

    /// <param name="pods">All pods of a node.</param>
    public static DrainPlan Of(IEnumerable<PlacedPod> pods, DrainPolicy policy)
    {
        var all = pods.ToArray();
        var volumes = policy.DeleteLocalData ? [] : policy.LostDisk?.VolumesWithData(all) ?? [];
        var leaving = (
            from pod in all.Where(DrainedPods.MustLeave)
            let rule = policy.RuleOf(pod) ?? Usual
            where rule.Action != DrainAction.Stay
            orderby rule.Order
            select (Pod: pod, rule.Order, IsAsked: rule.Action == DrainAction.Evict)).ToArray();
        // A pod that was deleted goes whatever is lost.
        var asked = leaving.Where(pod => pod.IsAsked && pod.Pod.Metadata.DeletionTimestamp is null).Select(pod => pod.Pod).ToArray();
        var guards = all.Where(pod => policy.LostDisk is not null && DrainedPods.GuardsDisk(pod));
        var first = leaving.Where(pod => pod.IsAsked && pod.Order == leaving[0].Order).Select(pod => pod.Pod);
        return new DrainPlan([.. leaving.Select(pod => pod.Pod)], [.. first.Where(MayEnd)])
        {
            Deletable = [.. leaving.Select(pod => pod.Pod).Where(MayEnd)],
            GraceSeconds = leaving.Where(pod => pod.IsAsked).GroupBy(pod => pod.Order, pod => pod.Pod)
                .Sum(together => together.Max(GraceSecondsOf)),
            Alone = policy.Force ? [] : [.. asked.Where(DrainedPods.IsAlone)],
            WithData = [.. asked.Concat(guards).Where(KeepsData)],
            Volumes = volumes,
            Disk = policy.LostDisk,
        };

        bool KeepsData(PlacedPod pod) => !policy.DeleteLocalData && (DrainedPods.HasLocalData(pod) || NeedsDisk(pod));

        bool NeedsDisk(PlacedPod pod) => policy.LostDisk is not null
            && ((DrainedPods.NeedsConsent(pod) && LostDisk.WritesHostPath(pod)) || volumes.Any(volume => LostDisk.Uses(pod, volume)));

        bool MayEnd(PlacedPod pod) => pod.Metadata.DeletionTimestamp is null && !KeepsData(pod);
    }

    /// <summary>For a node that is off. Kubernetes evicts its pods after five minutes. That is no consent, so they still count.</summary>
    public static DrainPlan OfSilentNode(IEnumerable<PlacedPod> pods, DrainPolicy policy) =>
        Of(pods.Select(pod => pod with { Metadata = pod.Metadata with { DeletionTimestamp = null } }), policy);

    /// <summary>Why the node cannot be drained; null when it can.</summary>
    /// <param name="force">How to let pods go that no controller would start again, such as <c>add --force</c>.</param>
    /// <param name="loseData">How to let pods go that lose data.</param>
    public string? Objection(string force, string loseData)
    {
        if (Alone.Count > 0)
        {
            return $"no controller would start {DrainedPods.Names(Alone)} again elsewhere: delete them, or {force}";
        }

        return LosesData ? DataObjection(loseData) : null;
    }

    /// <summary>What would be lost, for a plan that <see cref="LosesData"/>.</summary>
    public string DataObjection(string consent)
    {
        if (Volumes.Count > 0)
        {
            return Disk!.Objection(Volumes, consent);
        }

        var kinds = LosesLastingData ? "hostPath or emptyDir" : "emptyDir";
        return DrainedPods.LocalDataObjection(DrainedPods.Names(WithData), consent, kinds);
    }

    private static long GraceSecondsOf(PlacedPod pod) => Math.Clamp(
        pod.Spec?.TerminationGracePeriodSeconds ?? UsualGraceSeconds,
        0,
        DrainedPods.IsDaytwos(pod) ? OwnGraceSeconds : LongestGraceSeconds);
}
