using System.Buffers.Binary;
using System.Net;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cloud;
using Daytwo.Cloud.Catalog;

namespace Daytwo.Bootstrap.Provisioning;

/// <summary>Decides which instances and rules a cluster lacks, and what would keep them from working.</summary>
internal static class SiteDecisions
{
    /// <summary>The first addresses of a subnet belong to AWS, and so does the last.</summary>
    private const int ReservedFirst = 4;

    /// <summary>The machines that have no instance.</summary>
    public static IReadOnlyList<MachineSpec> Missing(ClusterSpec spec, ClusterInstances found) =>
        [.. spec.Machines.Where(machine => found.Of(machine.Name) is null)];

    public static string TypeOf(ClusterSpec spec, MachineSpec machine) =>
        machine == spec.Balancer ? spec.Ec2!.Types.Balancer
        : spec.Controllers.Contains(machine) ? spec.Ec2!.Types.Controllers
        : spec.Ec2!.Types.Workers;

    public static string ImageOf(ClusterSpec spec, MachineSpec machine) =>
        (spec.Workers.Contains(machine) ? spec.Ec2!.WorkerImage : null) ?? spec.Ec2!.Image;

    public static bool IsStopped(Instance instance) => instance.State is InstanceState.Stopping or InstanceState.Stopped;

    public static InstancePlan Plan(ClusterSpec spec, Site site) => new()
    {
        Missing =
        [
            .. Missing(spec, site.Found).Select(machine =>
                Describe(spec, machine.Name, null, TypeOf(spec, machine), machine.Address, site.Subnet.Zone)),
        ],
        Present =
        [
            .. from machine in spec.Machines
               let instance = site.Found.Of(machine.Name)
               where instance is not null
               select Describe(spec, machine.Name, instance),
        ],
        Group = GroupRules.Plan(spec, site),
    };

    /// <returns>A sentence for each problem: cause and remedy.</returns>
    public static IReadOnlyList<string> Problems(ClusterSpec spec, Site site)
    {
        var missing = Missing(spec, site.Found);
        return
        [
            .. Namesakes(spec, site),
            .. spec.Machines.SelectMany(machine => site.Found.Of(machine.Name) is { } instance ? Present(spec, machine, instance) : []),
            .. missing.SelectMany(machine => Address(machine, site)),
            .. missing.GroupBy(machine => (Type: TypeOf(spec, machine), Image: ImageOf(spec, machine)))
                .SelectMany(machines => Type(spec, machines.Key.Type, machines.Key.Image, machines, site)),
        ];
    }

    /// <summary>A name belongs to one cluster of a region: by it instances are found, and ended.</summary>
    private static IEnumerable<string> Namesakes(ClusterSpec spec, Site site)
    {
        // Instances that are ending may have no subnet any more.
        var elsewhere = site.Found.Machines.Select(instance => instance.SubnetId).OfType<string>().Where(subnet => subnet != site.Subnet.Id)
            .Concat(site.Found.Groups.Select(group => group.NetworkId).Where(network => network != site.Subnet.NetworkId))
            .Distinct().ToArray();
        if (elsewhere.Length > 0)
        {
            yield return $"{spec.Ec2!.Region} has a cluster '{spec.Name}' in {string.Join(", ", elsewhere)}: "
                + "use another name, or correct ec2.subnet if it is the same cluster";
        }
    }

    private static IEnumerable<string> Present(ClusterSpec spec, MachineSpec machine, Instance instance)
    {
        if (instance.PrivateAddress != machine.Address)
        {
            yield return $"{machine.Name} is {instance.Id} with the address {instance.PrivateAddress}, not {machine.Address}: "
                + "correct the spec, or remove the machine first ('daytwo cluster remove')";
        }

        if (IsStopped(instance) && !spec.Workers.Contains(machine))
        {
            yield return $"{machine.Name} is stopped: run aws ec2 start-instances --instance-ids {instance.Id}";
        }
    }

    private static IEnumerable<string> Address(MachineSpec machine, Site site)
    {
        if (site.Subnet.Range is { } range && !range.Contains(IPAddress.Parse(machine.Address)))
        {
            yield return $"{machine.Name}: {machine.Address} is not in {site.Subnet.Id}, which has {range}; correct the address or ec2.subnet";
        }
        else if (site.Subnet.Range is { } own && IsReserved(own, IPAddress.Parse(machine.Address)))
        {
            yield return $"{machine.Name}: {machine.Address} belongs to AWS, as do the first four addresses of a subnet and the last; use another";
        }
        else if (site.Occupants.TryGetValue(machine.Address, out var occupant) && !IsEnding(occupant, site))
        {
            yield return $"{machine.Name}: {occupant} has the address {machine.Address}; use another, or end what has it";
        }
    }

    private static IEnumerable<string> Type(ClusterSpec spec, string type, string image, IEnumerable<MachineSpec> machines, Site site)
    {
        var names = string.Join(", ", machines.Select(machine => machine.Name));
        var architecture = image == spec.Ec2!.Image ? site.Architecture : site.WorkerArchitecture;
        if (!site.Types.Contains(type))
        {
            yield return $"{names}: {site.Subnet.Zone} has no instance type '{type}'; correct ec2.types, or use a subnet in another zone";
        }
        else if (InstanceCatalog.Types.TryGetValue(type, out var known) && known.Architecture != architecture)
        {
            yield return $"{names}: {type} is {known.Architecture}, but {image} is for {architecture}; correct ec2.types, ec2.image or ec2.workerImage";
        }
    }

    /// <summary>Whether it is an earlier instance of this cluster, whose address is free soon.</summary>
    private static bool IsEnding(string occupant, Site site) =>
        site.Found.Machines.Any(own => own.Id == occupant && own.State == InstanceState.ShuttingDown);

    private static bool IsReserved(IPNetwork range, IPAddress address)
    {
        var offset = Number(address) - Number(range.BaseAddress);
        return offset < ReservedFirst || offset == (1L << (32 - range.PrefixLength)) - 1;
    }

    private static long Number(IPAddress address) => BinaryPrimitives.ReadUInt32BigEndian(address.GetAddressBytes());

    private static MachineInstance Describe(ClusterSpec spec, string machine, Instance instance) =>
        Describe(spec, machine, instance.Id, instance.Type, instance.PrivateAddress ?? "", instance.Zone) with
        {
            Launched = instance.Launched,
            IsStopped = IsStopped(instance),
        };

    private static MachineInstance Describe(ClusterSpec spec, string machine, string? id, string type, string address, string zone) =>
        new(machine, id, type, address, zone, InstanceCatalog.Price(type, spec.Ec2!.Region));
}
