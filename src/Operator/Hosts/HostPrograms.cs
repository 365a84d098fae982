using Daytwo.AgentApi.Checking;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;

namespace Daytwo.Operator.Hosts;

/// <summary>Finds programs in the report of a machine.</summary>
public static class HostPrograms
{
    /// <returns>Null when the machine does not report it.</returns>
    public static HostProgram? Program(this Host host, string name) => host.Status.Programs?.FirstOrDefault(one => one.Name == name);

    /// <inheritdoc cref="StaticPodLimits.Objection"/>
    public static string? ObjectionTo(this IEnumerable<Host> hosts, string job) =>
        StaticPodLimits.Objection(job, hosts.SelectMany(host => host.Status.Programs ?? []).Select(program => program.Unit));
}
