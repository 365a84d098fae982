using Daytwo.Cloud.Placement.Pods;
using Daytwo.Cloud.Placement.Sites;
using Daytwo.Cloud.Placement.Topology;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Cloud.Placement.Packing;

/// <summary>A machine to buy.</summary>
/// <param name="number">Its number among those to buy.</param>
/// <param name="suitable">Offerings of its pool.</param>
/// <param name="resources">How many resources there are.</param>
internal sealed class Purchase(int number, SiteSet suitable, int resources)
{
    public int Number => number;

    /// <summary>Offerings that suit all its pods, large enough or not.</summary>
    public SiteSet Suitable => suitable;

    /// <summary>The cheapest of them that is large enough.</summary>
    public int Offering { get; private set; }

    /// <summary>What its pods request.</summary>
    public long[] Requested { get; } = new long[resources];

    public List<PlacedPod> Pods { get; } = [];

    /// <summary>Whether it is the same to all pods which others are on their machine.</summary>
    public bool IsShared { get; private set; } = true;

    public void Add(PlacedPod pod, PodKind kind, int offering)
    {
        Offering = offering;
        Pods.Add(pod);
        Sum(kind.Requests);
        IsShared &= kind.IsSociable;
        suitable.Keep(kind.Sites);
        foreach (var rule in kind.Rules)
        {
            Settle(rule.Tally.Domains);
        }

        foreach (var tally in kind.Counted)
        {
            Settle(tally.Domains);
        }
    }

    /// <summary>Takes all pods of another one.</summary>
    public void Add(Purchase other, int offering)
    {
        Offering = offering;
        Pods.AddRange(other.Pods);
        Sum(other.Requested);
        suitable.Keep(other.Suitable);
    }

    /// <summary>Keeps the offerings of one zone, say, once it matters which: pods are counted there from now on.</summary>
    private void Settle(DomainMap domains)
    {
        if (domains.ToBuy.Count > 1)
        {
            suitable.Keep(domains.Sites(domains.Of(Offering)));
        }
    }

    private void Sum(long[] requests)
    {
        for (var i = 0; i < Requested.Length; i++)
        {
            Requested[i] += requests[i];
        }
    }
}
