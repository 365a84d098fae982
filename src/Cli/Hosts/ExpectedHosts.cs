using System.Text.Json;
using Daytwo.Agent.Reporting;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Joining;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Spec;
using Daytwo.Crds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;

namespace Daytwo.Cli.Hosts;

/// <summary>What the operator would know of a cluster once Daytwo is installed, from what its machines answer over ssh.</summary>
internal sealed record ExpectedHosts(RecordedCluster Cluster, IReadOnlyList<Host> All)
{
    public static ExpectedHosts Of(ClusterSpec spec, IReadOnlyList<AdoptedMachine> machines)
    {
        var description = JsonSerializer.Serialize(spec, SpecJson.Default.ClusterSpec);
        var cluster = JsonSerializer.Deserialize(description, JoiningJson.Default.RecordedCluster)!;
        return new ExpectedHosts(cluster, HostFilter.Apply([.. machines.Select(machine => Report(spec, machine))], cluster).All);
    }

    private static Host Report(ClusterSpec spec, AdoptedMachine machine)
    {
        // Until a machine has its profile, it knows neither how to log in to its etcd nor which units to look at.
        var found = machine.Facts.Profile is null ? machine.Description with { Etcd = null } : machine.Description;
        var facts = machine.Facts with { Services = [.. found.Programs.Select(program => program.Unit)] };
        var components = found.Programs.Concat(found.Stopped)
            .Where(program => program is { Disabled: false, Unit.Length: > 0 })
            .Select(program => new HostComponent(program.Name, program.Unit, []));
        var profile = new HostProfile(spec.Name, machine.Spec.Name, facts.MachineId, [.. components]);
        var host = new Host { Metadata = new ObjectMeta { Name = machine.Spec.Name } };
        return host with { Status = HostReport.Of(host, profile, facts, found, epoch: 0, agentVersion: "") };
    }
}
