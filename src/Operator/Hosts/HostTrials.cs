using Daytwo.Crds;
using Daytwo.Crds.Hosts;

namespace Daytwo.Operator.Hosts;

/// <summary>Finds the trial of a minor release in the reports of machines. It outlives its NodeUpgrade.</summary>
public static class HostTrials
{
    /// <returns>Null when no program is on trial.</returns>
    public static HostTrial? OpenTrial(this IEnumerable<Host> hosts) =>
        hosts.Select(host => host.Status.Trial).FirstOrDefault(trial => trial is { Programs: [_, ..] });

    public static bool IsOnTrial(this Host host, string program) => host.Status.Trial?.Programs?.Contains(program) == true;
}
