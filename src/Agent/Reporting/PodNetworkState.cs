using System.Globalization;
using Daytwo.Agent.Machines.Routes;

namespace Daytwo.Agent.Reporting;

/// <summary>Whether the kernel has what pods need to reach each other, as the machine's Host shows it.</summary>
/// <param name="Reason">A CamelCase word.</param>
public sealed record PodNetworkState(bool IsComplete, string Reason, string Message)
{
    private const string Remedy = "'journalctl --unit=" + RouteFile.Service + "' on the machine may say why, and 'daytwo cluster apply' sets it up again";

    public static PodNetworkState Complete { get; } = new(true, "Complete", "The kernel has the routes to pods and their address translation");

    /// <param name="parts">What was missing.</param>
    public static PodNetworkState Restored(string parts, DateTimeOffset at) => new(
        true,
        "Restored",
        string.Create(CultureInfo.InvariantCulture, $"At {at:u} the kernel lacked {parts}, which other programs may remove; the agent set it again"));

    public static PodNetworkState Incomplete(string parts) =>
        new(false, "Incomplete", $"The kernel lacks {parts}, and refuses it: pods do not reach everything. {Remedy}");

    /// <param name="fault">Why nobody can look, or what a service says that does not start.</param>
    public static PodNetworkState Broken(string fault) => new(false, "Broken", $"The network of pods cannot be set up: {fault}");
}
