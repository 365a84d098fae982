using Daytwo.Cloud.Placement.Packing;
using Daytwo.Cloud.Placement.Pods;
using Daytwo.Cloud.Placement.Reasons;
using Daytwo.Cloud.Placement.Sites;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Cloud.Placement;

/// <summary>Finds a place for waiting pods, and the cheapest machines for those that no node can take.</summary>
public static class Placer
{
    /// <summary>
    /// Makes a plan that respects what pods require; what they merely prefer has no part in it. The same request gives the same plan.
    /// </summary>
    public static PlacementPlan Plan(PlacementRequest request)
    {
        var inventory = new Inventory(request);
        var machines = new Machines(inventory, request.Coming);
        // The largest first, which are the hardest to place.
        var waiting = inventory.Waiting
            .OrderByDescending(pod => pod.Kind.Example.Spec?.Priority ?? 0)
            .ThenByDescending(pod => pod.Kind.Requests[Room.Cpu])
            .ThenByDescending(pod => pod.Kind.Requests[Room.Memory])
            .ToList();
        waiting = PlaceAll(waiting, machines.PlaceNow);
        waiting.RemoveAll(pod => machines.PlaceAsBought(pod.Pod, pod.Kind));
        var purchases = new Purchases(inventory, waiting.Select(pod => pod.Kind));
        bool Place(PlacedPod pod, PodKind kind) => machines.PlaceLater(pod, kind) || purchases.Place(pod, kind);
        waiting = PlaceAll(waiting, Place);
        if (waiting.Exists(pod => pod.Kind.Rules.Count > 0))
        {
            inventory.Topology.Expect(purchases.Machines());
            waiting = PlaceAll(waiting, Place);
        }

        var reasons = new UnschedulableReasons(inventory);
        return new PlacementPlan
        {
            Fitting = machines.Fitting,
            Machines = purchases.Plan(),
            Homeless = [.. waiting.Select(pod => new HomelessPod(pod.Pod, reasons.Of(pod.Kind)))],
        };
    }

    /// <returns>The pods that have no place.</returns>
    private static List<(PlacedPod Pod, PodKind Kind)> PlaceAll(
        List<(PlacedPod Pod, PodKind Kind)> pods, Func<PlacedPod, PodKind, bool> place)
    {
        // What was refused to a kind stays so until another pod is placed, which may be one that the kind wants to be near.
        var (refused, placed) = (new Dictionary<PodKind, int>(), 0);
        int before;
        do
        {
            before = placed;
            pods =
            [
                .. pods.Where(pod =>
                {
                    if (refused.GetValueOrDefault(pod.Kind, -1) != placed && place(pod.Pod, pod.Kind))
                    {
                        placed++;
                        return false;
                    }

                    refused[pod.Kind] = placed;
                    return true;
                }),
            ];
        }
        while (placed > before && pods.Count > 0);

        return pods;
    }
}
