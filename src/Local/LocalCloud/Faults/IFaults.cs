using Daytwo.Cloud;

namespace Daytwo.LocalCloud.Faults;

/// <summary>Decides what goes wrong. Asked in the order of the requests, so that the same answers repeat a run.</summary>
internal interface IFaults
{
    /// <summary>What happens to a request, before EC2 looks at it.</summary>
    /// <param name="action">As EC2 names it: <c>RunInstances</c>.</param>
    /// <returns>Null when nothing goes wrong.</returns>
    Fault? Next(string action);

    /// <summary>What happens to a launch that would start a new instance.</summary>
    Fate FateOf(InstanceLaunch launch);
}
