using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Unit.Tests.Operator.NodePools;

internal static class LocalVolume
{
    /// <summary>The volume of the claim default/data, as local-path makes it.</summary>
    public static PersistentVolume On(string node)
    {
        var here = new NodeSelectorTerm { MatchExpressions = [new() { Key = "kubernetes.io/hostname", Operator = "In", Values = [node] }] };
        return new PersistentVolume
        {
            Metadata = new() { Name = "pv" },
            Spec = new()
            {
                ClaimRef = new("default", "data") { Uid = "1" },
                NodeAffinity = new() { Required = new() { NodeSelectorTerms = [here] } },
            },
        };
    }
}
