using Daytwo.Agent.Machines.Containers;
using Daytwo.AgentApi.Containers;
using Daytwo.Simulation.Scheduling;

namespace Daytwo.Simulation.Machines;

/// <summary>Simulated pods need no images.</summary>
internal sealed class Images : IContainers
{
    public Task<string> Import(Stream archive, CancellationToken ct) => Task.FromResult("");

    public Task<bool> Has(StoredImage image, CancellationToken ct) => Task.FromResult(true);

    public Task Pin(string reference, CancellationToken ct) => Task.CompletedTask;

    public Task Remove(string reference, CancellationToken ct) => Task.CompletedTask;

    public Task<string> Deprecations(CancellationToken ct) => Task.FromResult("");

    public Task PullIfMissing(string reference, CancellationToken ct) => Task.CompletedTask;

    public Task RemoveAll(CancellationToken ct)
    {
        Array.ForEach([.. Process.Current.Computer!.Pods], pod => pod.Process.Kill());
        return Task.CompletedTask;
    }
}
