using Daytwo.Cloud;

namespace Daytwo.LocalCloud;

/// <summary>Provides real machines for the instances of an <see cref="Http.Ec2Endpoint"/>.</summary>
internal interface IMachineRoom
{
    /// <summary>Starts the machine of a new instance. If it throws, the instance ends, and its reason says why.</summary>
    /// <param name="instance">Its address is the one that the machine must have.</param>
    /// <param name="ct">Cancelled when the instance ends meanwhile.</param>
    Task Start(Instance instance, string userData, CancellationToken ct);

    /// <summary>Asks the machine to reboot. By default it ignores that, as one that hangs does.</summary>
    void Reboot(Instance instance)
    {
    }

    /// <summary>Removes the machine of a terminated instance, also when its start failed.</summary>
    Task Stop(string id, CancellationToken ct);
}
