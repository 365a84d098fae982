using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Processes;

namespace Daytwo.Agent.Procedures.Members;

/// <summary>Whether a machine has a member of etcd, an apiserver, or both. They need not run now.</summary>
internal sealed record ControlPlaneParts(bool HasMember, bool HasApi)
{
    public static ControlPlaneParts Both { get; } = new(HasMember: true, HasApi: true);

    public static ControlPlaneParts None { get; } = new(HasMember: false, HasApi: false);

    public static async Task<ControlPlaneParts> Read(Machine machine, CancellationToken ct)
    {
        var profile = ProfileFile.Read(machine.Files);
        if (profile is { Adopted: false })
        {
            return profile.Etcd is null ? None : Both;
        }

        var found = await machine.ReadProcesses(ct);
        return new ControlPlaneParts(Has("etcd"), Has("kube-apiserver"));

        bool Has(string program) => profile?.Components.Any(component => component.Program == program) == true
            || (found.UnitOf(program) is { } unit && !found.Disabled.Contains(unit));
    }
}
