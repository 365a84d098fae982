namespace Daytwo.Cloud;

/// <summary>The instances of a cloud.</summary>
/// <remarks>
/// All methods throw a <see cref="CloudException"/> when the cloud refuses or does not answer. An instance that it does not know is a
/// transient failure, <c>InvalidInstanceID.NotFound</c>: it is too new to be found yet, or it terminated more than an hour ago.
/// </remarks>
public interface ICloud
{
    /// <summary>Its route tables.</summary>
    ICloudRoutes Routes { get; }

    /// <summary>Starts one instance. Repeated with the same token, it returns that instance and never starts another.</summary>
    Task<LaunchResult> Launch(InstanceLaunch launch, CancellationToken ct);

    /// <summary>
    /// All instances with the tag, those that ended lately included. One may be missing for some time after its launch: absence proves
    /// nothing.
    /// </summary>
    Task<IReadOnlyList<Instance>> List(string tag, string value, CancellationToken ct);

    /// <summary>One instance. Works also while a zone fails that it is not in, when there are no lists.</summary>
    /// <returns>Null when the cloud does not know it: it is too new to be found yet, or it terminated more than an hour ago.</returns>
    Task<Instance?> Find(string id, CancellationToken ct);

    /// <summary>Lets the instance pass on packets of others, as the network of its pods needs. May be repeated.</summary>
    Task AllowForwarding(string id, CancellationToken ct);

    /// <summary>Terminates the instance. Does nothing if it is terminated already.</summary>
    Task Terminate(string id, CancellationToken ct);

    /// <summary>The same without waiting for its operating system, which takes minutes when that hangs.</summary>
    Task TerminateAtOnce(string id, CancellationToken ct);

    /// <summary>Queues a reboot. An instance that does not shut down is reset after some minutes.</summary>
    Task Reboot(string id, CancellationToken ct);

    /// <returns>The last lines that the instance wrote to its console; null when there are none yet.</returns>
    Task<string?> ConsoleOutput(string id, CancellationToken ct);

    /// <summary>What instances cost on demand, in dollars per hour, by type.</summary>
    /// <returns>Null when the cloud does not say.</returns>
    Task<IReadOnlyDictionary<string, decimal>?> Prices(CancellationToken ct);

    /// <summary>What spot instances cost now, in dollars per hour.</summary>
    /// <returns>Null when the cloud does not say.</returns>
    Task<IReadOnlyDictionary<(string Type, string Zone), decimal>?> SpotPrices(CancellationToken ct);

    /// <exception cref="CloudException">One of them does not exist.</exception>
    Task<IReadOnlyList<Subnet>> Subnets(IReadOnlyList<string> ids, CancellationToken ct);
}
