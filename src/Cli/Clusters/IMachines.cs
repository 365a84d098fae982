using Daytwo.Agent.Procedures.Protocol;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Programs;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Cli.Clusters;

/// <summary>The machines of a cluster, as commands reach them. Tests have stand-ins.</summary>
internal interface IMachines
{
    /// <summary>The file of the published program, which the machines run; null where they run none.</summary>
    string? Program => null;

    Task<HostSession> Open(MachineSpec machine, CancellationToken ct);

    /// <summary>Has a machine's host key confirmed if that is not known yet. It then replaces the key of an earlier machine.</summary>
    /// <param name="confirm">Gets the fingerprint, and throws unless it is the right one.</param>
    Task Trust(MachineSpec machine, Func<string, Task> confirm, CancellationToken ct) => Task.CompletedTask;

    /// <summary>The cluster's API through a control plane machine, because the balancer may be private.</summary>
    /// <param name="except">A machine that may be gone.</param>
    ApiLink Link(ClusterSpec spec, ClusterConnection connection, TimeProvider time, string? except = null);

    /// <summary>What the machines get, Daytwo's own program included.</summary>
    IProgramSource Programs(ProgramFinder finder);
}

/// <summary>A connection to an API that a command opens and closes.</summary>
internal sealed class ApiLink(IApiTransport transport) : IApiTransport, IDisposable
{
    public ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct) => transport.Send(request, ct);

    public void Dispose() => (transport as IDisposable)?.Dispose();
}
