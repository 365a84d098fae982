using System.Collections.Concurrent;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.Spreading;

/// <summary>
/// Moves the pods of the operator, and those of DNS, apart again. A drain gathers them on one node, and Kubernetes leaves them there.
/// </summary>
/// <remarks>
/// Guarantee: at most one pod of each is evicted for each time that a node has opened or this process has started, so a scheduler that
/// brings them together again causes no loop. Disruption budgets hold.
/// </remarks>
internal sealed class PodSpreader
{
    /// <summary>Between two looks, and after a node has opened: whoever drains several has cordoned the next by then.</summary>
    internal static readonly TimeSpan Pause = TimeSpan.FromSeconds(10);

    private const string Operators = "app.kubernetes.io/name=daytwo,app.kubernetes.io/component=operator";

    private readonly Wiring _wiring;
    private readonly ListRequest[] _programs;

    /// <summary>When a node last opened, for the programs that were not looked after since.</summary>
    private readonly ConcurrentDictionary<ListRequest, long> _due = [];

    /// <summary>The UID of the pod that was last asked to leave, while nothing says that it did.</summary>
    private readonly Dictionary<ListRequest, string?> _asked = [];

    private PodSpreader(Wiring wiring)
    {
        _wiring = wiring;
        _programs =
        [
            new() { Namespace = wiring.Options.Namespace, LabelSelector = Operators },
            new() { Namespace = "kube-system", LabelSelector = "k8s-app=kube-dns" },
        ];
    }

    public static void AddTo(Wiring wiring)
    {
        var spreader = new PodSpreader(wiring);
        wiring.Shared.Nodes.Subscribe(change => spreader.Note(change.Before, change.After));
        wiring.Host.AddLeaderWork(spreader.Run);
    }

    private void Note(Node? before, Node? after)
    {
        // Kubernetes takes its taints off a moment after a node is ready or uncordoned.
        var hasLostTaints = before?.Spec?.Taints?.Count > (after?.Spec?.Taints?.Count ?? 0);
        if (SpreadDecisions.IsOpen(after) && (!SpreadDecisions.IsOpen(before) || hasLostTaints))
        {
            Array.ForEach(_programs, program => _due[program] = _wiring.Time.GetTimestamp());
        }
    }

    private async Task Run(CancellationToken ct)
    {
        await _wiring.Shared.Nodes.WaitForSync(ct);
        await _wiring.Shared.Upgrades.WaitForSync(ct);
        while (true)
        {
            await Task.Delay(Pause, _wiring.Time, ct);
            if (_wiring.Shared.Upgrades.Store.List().Any(upgrade => Operations.IsReconciling(upgrade.Status.Conditions)))
            {
                continue;
            }

            foreach (var program in _programs)
            {
                if (_due.TryGetValue(program, out var since) && _wiring.Time.GetElapsedTime(since) >= Pause)
                {
                    await Spread(KeyValuePair.Create(program, since), ct);
                }
            }
        }
    }

    private async Task Spread(KeyValuePair<ListRequest, long> due, CancellationToken ct)
    {
        var pods = (await _wiring.Client.List(PlacedPod.Resource, due.Key, ct)).Required().All;
        var step = SpreadDecisions.Decide(pods, _wiring.Shared.Nodes.Store.List(), _wiring.Options.Identity);
        // When the answer to an eviction is lost, the pod is gone by the next look, or it is asked again.
        var isReplaced = _asked.TryGetValue(due.Key, out var asked) && !pods.Any(pod => pod.Metadata.Uid == asked);
        if (step.Evict is not { } leaving || isReplaced)
        {
            if (step.IsFinal)
            {
                Finish(due);
            }

            return;
        }

        _asked[due.Key] = leaving.Metadata.Uid;
        if (await DrainedPods.Evict(_wiring.Client, leaving, ct) is not null)
        {
            return;
        }

        Finish(due);
        // The operator may write events only about objects without a namespace.
        if (_wiring.Shared.Nodes.Store.List().FirstOrDefault(node => node.Metadata.Name == leaving.Spec?.NodeName) is { } shared)
        {
            _wiring.Events.Record(
                ObjectReference.To(Node.Resource.Type, shared.Metadata),
                Notice.Normal("Spreading", "Evict", $"Evicted {DrainedPods.Name(leaving)}, because all its replicas ran here"));
        }
    }

    /// <summary>A node that has opened meanwhile keeps the program due.</summary>
    private void Finish(KeyValuePair<ListRequest, long> due)
    {
        _due.TryRemove(due);
        _asked.Remove(due.Key);
    }
}
