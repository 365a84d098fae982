using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Operator;

namespace Daytwo.Install;

/// <summary>Kinds that a cluster still has, though its operator does not look after them any more.</summary>
public static class LeftKinds
{
    /// <returns>Each with the number of its objects, such as <c>NodePool (2)</c>.</returns>
    public static async Task<IReadOnlyList<string>> Read(KubernetesClient client, KindSelection kinds, CancellationToken ct)
    {
        var left = new List<string>();
        foreach (var type in KindSelection.All.Types.Where(type => !kinds.Has(type)))
        {
            var found = await client.List(AnyMetadata.Of(type), new ListRequest(), ct);
            if (found.Error is not { Kind: ApiErrorKind.NotFound })
            {
                left.Add($"{type.Kind} ({found.Required().All.Count})");
            }
        }

        return left;
    }
}
