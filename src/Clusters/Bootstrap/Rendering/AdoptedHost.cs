using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Members;

namespace Daytwo.Bootstrap.Rendering;

/// <summary>What Daytwo notes about a machine that someone else set up: where things are there.</summary>
internal static class AdoptedHost
{
    public static HostProfile Profile(string cluster, string name, string machineId, HostDescription found) => new(
        cluster,
        name,
        machineId,
        [
            .. SetUp(found)
                .Where(program => program.Unit.Length > 0)
                .OrderBy(program => program.Name, StringComparer.Ordinal)
                .Select(program => new HostComponent(
                    program.Name,
                    program.Unit,
                    [.. found.Certificates.Select(certificate => certificate.Path).Where(path => program.Flags.Values.Contains(path))])),
            new HostComponent("daytwo", HostAgentUnit.Service, []),
        ])
    {
        Adopted = true,
        Etcd = EtcdAccess.Find(Flags(found, "etcd"), Flags(found, "kube-apiserver")),
    };

    private static IReadOnlyDictionary<string, string>? Flags(HostDescription found, string program) =>
        SetUp(found).FirstOrDefault(other => other.Name == program)?.Flags;

    /// <summary>What the machine runs, and what it will run again: a control plane may be down.</summary>
    private static IEnumerable<FoundProgram> SetUp(HostDescription found) =>
        found.Programs.Concat(found.Stopped.Where(program => !program.Disabled));
}
