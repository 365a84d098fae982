using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;

namespace Daytwo.Tests.Support.Recording;

internal static class Unreadable
{
    /// <summary>What a list gives of an object that it cannot read.</summary>
    public static async Task<T> Of<T>(Resource<T> kind, string json) where T : class, IObject
    {
        var client = new KubernetesClient(new CannedApi(_ => (200, $$"""{"items": [{{json}}]}""")));
        return (await client.List(kind, new ListRequest(), CancellationToken.None)).Required().Unreadable.Single();
    }
}
