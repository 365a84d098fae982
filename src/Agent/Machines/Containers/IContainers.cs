using Daytwo.AgentApi;
using Daytwo.AgentApi.Containers;

namespace Daytwo.Agent.Machines.Containers;

/// <summary>The containers of a machine, and what they leave in the kernel.</summary>
public interface IContainers
{
    /// <summary>Takes in images from an archive.</summary>
    /// <returns>What was imported.</returns>
    Task<string> Import(Stream archive, CancellationToken ct);

    /// <summary>Whether there is exactly this image.</summary>
    Task<bool> Has(StoredImage image, CancellationToken ct);

    /// <summary>Keeps kubelet from deleting an image when the disk fills up.</summary>
    /// <param name="reference">Its name and tag.</param>
    Task Pin(string reference, CancellationToken ct);

    /// <summary>Removes an image, if it is there.</summary>
    /// <param name="reference">Its name and tag.</param>
    Task Remove(string reference, CancellationToken ct);

    /// <summary>The deprecated features that containerd has seen in use, as JSON; empty when that is unknown.</summary>
    Task<string> Deprecations(CancellationToken ct);

    /// <exception cref="HostException">The machine neither has the image nor gets it.</exception>
    Task PullIfMissing(string reference, CancellationToken ct);

    /// <summary>Ends all pods, and removes their mounts, networks and rules. Nothing may start new ones meanwhile.</summary>
    Task RemoveAll(CancellationToken ct);
}
