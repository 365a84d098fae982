using Daytwo.Agent.Machines.Members;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Rendering;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Building;

/// <summary>Control plane machines whose etcd is to start without data, in a cluster that works.</summary>
internal static class NewMembers
{
    /// <param name="replaced">The machine whose member and data are removed first; null when there is none.</param>
    /// <exception cref="BootstrapException">The etcd of one would not start; the message says what to do.</exception>
    public static async Task Check(ClusterSpec spec, ClusterMachines machines, string? replaced, CancellationToken ct)
    {
        var running = spec.Controllers.Where(controller => machines.Facts[controller.Name].Services.Contains(EtcdMember.Service)).ToArray();
        var stopped = spec.Controllers.Except(running).ToArray();
        if (spec.Adopted || stopped.Length == 0 || await FirstThatWorks(running, machines, ct) is not var (witness, started))
        {
            return;
        }

        var folder = EtcdMember.DataFolder(spec);
        var size = (await machines[witness].Ask(Verbs.DescribeDisk, folder, ct)).DataBytes;
        foreach (var machine in stopped)
        {
            var disk = await machines[machine.Name].Ask(Verbs.DescribeDisk, folder, ct);
            var isReplaced = machine.Name == replaced;
            if (disk.DataBytes > 0 && !isReplaced)
            {
                continue;
            }

            // The leader remembers what such a member has confirmed, and the member crashes when it is told.
            if (!isReplaced && started.Contains(EtcdMember.PeerAddress(machine)))
            {
                var option = machines.Facts[machine.Name].Profile is null ? "" : " --start-anew";
                throw new BootstrapException(
                    $"{machine.Name} is a member of etcd, and has no data in {folder}. If its disk is only not mounted, mount it. "
                    + $"Otherwise 'daytwo cluster replace {machine.Name}{option}' makes it a new member");
            }

            if (MemberSpace.ObjectionToJoin(size, folder, disk) is { } objection)
            {
                throw new BootstrapException($"{machine.Name} {objection}");
            }
        }
    }

    /// <returns>A machine whose member has a quorum, and the peer addresses of all members that have ever started; or null.</returns>
    private static async Task<(string Name, string[] Started)?> FirstThatWorks(
        MachineSpec[] running, ClusterMachines machines, CancellationToken ct)
    {
        foreach (var machine in running)
        {
            try
            {
                return (machine.Name, await machines[machine.Name].Ask(Verbs.ListStartedMembers, Nothing.Value, ct));
            }
            catch (HostException)
            {
                // Another one may answer. Without a quorum, no member can be added either.
            }
        }

        return null;
    }
}
