using Daytwo.AgentApi.Checking;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Operator.Health;

namespace Daytwo.Status;

/// <summary>Jobs that are configured and could not run. Otherwise that would show on the day when they are needed.</summary>
internal static class JobConcerns
{
    public static IEnumerable<Concern> Of(ClusterObjects seen, IReadOnlyList<MachineHealth> machines) =>
        from machine in machines
        where machine is { Hearing: Hearing.Heard, Work: null } && machine.Checkup?.Faults is null
        from obstacle in machine.Host?.Status.Obstacles ?? []
        where IsConfigured(obstacle.Job, machine, seen)
        select new Concern(
            Kinds.Hosts.Type.Kind,
            machine.Name,
            $"a {obstacle.Job} could not run: {obstacle.Message}",
            $"daytwo cluster check {obstacle.Job} -f cluster.yaml")
        {
            Reason = ConcernReasons.JobBlocked,
            Part = obstacle.Job,
        };

    private static bool IsConfigured(string job, MachineHealth machine, ClusterObjects seen)
    {
        var isControlPlane = machine.Role is HostRole.Controller or HostRole.Etcd;
        return job switch
        {
            Jobs.Restore => isControlPlane && seen.EtcdBackups.Items.Count > 0,
            Jobs.Drill => isControlPlane && seen.EtcdBackups.Items.Any(backup => backup.Spec.Drill is not null),
            Jobs.Renewal => seen.CertRotations.Items.Any(rotation => RotationState.Renews(rotation, machine.Name)),
            _ => false,
        };
    }
}
