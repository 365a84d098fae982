using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Runtime;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Bench.Measuring;

/// <summary>Sees every change of a kind. Listing it again and again would miss some, and take CPU from what is measured.</summary>
internal static class Watched
{
    /// <summary>Reports the present objects, and then each that changes, until cancelled.</summary>
    public static async Task Follow<T>(this KubernetesClient client, Resource<T> kind, Action<T> changed, CancellationToken ct)
        where T : class, IObject
    {
        var services = new RuntimeServices(TimeProvider.System, new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance);
        var informer = new Informer<T>(client, kind, services);
        informer.Subscribe(change => changed(change.Object));
        try
        {
            await informer.Run(ct);
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        {
            // That is how it ends.
        }
    }
}
