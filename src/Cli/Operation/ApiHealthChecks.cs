using Daytwo.Kubernetes.Transport;

namespace Daytwo.Cli.Operation;

/// <summary>How often programs that keep running check their apiserver. They leave one that fails at most five seconds later.</summary>
internal static class ApiHealthChecks
{
    /// <summary>A cluster may have a thousand agents.</summary>
    public static HttpTransportOptions OfAgent { get; } = new() { HealthInterval = TimeSpan.FromSeconds(5) };

    /// <summary>The operator has ten seconds to renew its Lease.</summary>
    public static HttpTransportOptions OfPod { get; } = new() { HealthInterval = TimeSpan.FromSeconds(2) };
}
