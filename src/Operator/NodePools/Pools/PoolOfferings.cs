using System.Globalization;
using System.Runtime.InteropServices;
using Daytwo.Cloud;
using Daytwo.Cloud.Catalog;
using Daytwo.Cloud.Placement;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Operator.NodePools.Clouds;
using Daytwo.Releases;

namespace Daytwo.Operator.NodePools.Pools;

/// <summary>What a pool can buy.</summary>
public static class PoolOfferings
{
    /// <summary>On Nodes: how the instance is paid for, <c>on-demand</c> or <c>spot</c>.</summary>
    public const string CapacityLabel = Kinds.Group + "/capacity";

    /// <summary>The label of a Node with the name of its pool.</summary>
    public const string PoolLabel = Kinds.Group + "/nodepool";

    /// <summary>What a GPU is called among the resources of a Node.</summary>
    public const string GpuResource = "nvidia.com/gpu";

    private const double Mebibyte = 1 << 20;

    /// <summary>What the kernel keeps of the memory that a type is sold with.</summary>
    private const double UsableMemory = 0.925;

    /// <summary>As the bootstrap reserves for the system and for Kubernetes, and what kubelet keeps free.</summary>
    private const double ReservedMemory = (200 + 200 + 100) * Mebibyte;

    private const double ReservedCpu = 0.2;

    /// <summary>What the file system and kubelet keep of a disk.</summary>
    private const double UsableDisk = 0.85;

    /// <summary>What images for EC2 usually have, in GiB.</summary>
    private const int UsualDisk = 8;

    /// <summary>What kubelet allows by default.</summary>
    private const double UsualPods = 110;

    /// <param name="subnets">Where the pool can have instances.</param>
    /// <param name="prices">Those of the region.</param>
    /// <param name="wall">Offerings that were sold out are left out until their time is over.</param>
    public static IReadOnlyList<Offering> Of(NodePool pool, IReadOnlyList<Subnet> subnets, RegionPrices prices, DateTimeOffset wall)
    {
        var (disk, pods) = (Disk(pool.Spec.Ec2), Pods(pool.Spec.Kubelet));
        var soldOut = (pool.Status.SoldOut ?? []).Where(none => none.Until > wall).ToArray();
        return
        [
            .. from type in Types(pool.Spec)
               from subnet in subnets.Where(subnet => subnet.FreeAddresses > 0).DistinctBy(subnet => subnet.Zone)
               from capacity in pool.Spec.Instances.Capacity ?? [CapacityType.OnDemand]
               let price = prices.Of(type.Name, pool.Spec.Ec2.Region, subnet.Zone, capacity)
               where price is not null
               let offering = Offering(type, subnet.Zone, capacity, price.Value, pool.Spec.Ec2.Region, pods, disk)
               where !soldOut.Any(none => none.Covers(Claimed(offering, subnets)))
               orderby offering.PricePerHour, offering.Type, offering.Zone
               select offering,
        ];
    }

    /// <summary>An offering as a claim records it.</summary>
    public static ClaimedOffering Claimed(Offering offering, IReadOnlyList<Subnet> subnets) => new()
    {
        Type = offering.Type,
        Zone = offering.Zone,
        Subnet = subnets.Where(subnet => subnet.Zone == offering.Zone).MaxBy(subnet => subnet.FreeAddresses)?.Id ?? "",
        Capacity = offering.Capacity == Name(CapacityType.Spot) ? CapacityType.Spot : CapacityType.OnDemand,
        PricePerHour = offering.PricePerHour.ToString("0.####", CultureInfo.InvariantCulture),
        Cpu = (int)offering.Total["cpu"],
        Memory = (long)offering.Total["memory"],
    };

    /// <summary>The offering that a claim has recorded.</summary>
    /// <param name="kubelet">Further flags of its kubelet.</param>
    public static Offering Read(ClaimedOffering claimed, Ec2Spec ec2, IReadOnlyDictionary<string, string>? kubelet = null)
    {
        var price = decimal.Parse(claimed.PricePerHour, CultureInfo.InvariantCulture);
        return InstanceCatalog.Types.TryGetValue(claimed.Type, out var type)
            ? Offering(type, claimed.Zone, claimed.Capacity, price, ec2.Region, Pods(kubelet), Disk(ec2))
            : new Offering(claimed.Type, claimed.Zone, Name(claimed.Capacity), price);
    }

    /// <summary>The types that a pool may use: its image boots on one architecture only.</summary>
    public static IEnumerable<InstanceType> Types(NodePoolSpec spec)
    {
        var architecture = ArchitectureOf(spec).Name();
        return Named(spec.Instances).Where(type => type.Architecture == architecture);
    }

    public static Architecture ArchitectureOf(NodePoolSpec spec) => Architectures.Parse(spec.Ec2.Architecture)
        ?? (Named(spec.Instances).Select(type => type.Architecture).Distinct().ToArray() is ["arm64"] ? Architecture.Arm64 : Architecture.X64);

    /// <summary>The types that a pool names, whatever their architecture.</summary>
    public static IEnumerable<InstanceType> Named(InstanceChoice choice) => InstanceCatalog.Types.Values.Where(type =>
        (choice.Types?.Contains(type.Name) == true || choice.Families?.Contains(type.Name.Split('.')[0]) == true)
        && type.Cpus >= (choice.MinCpu ?? 0)
        && type.Cpus <= (choice.MaxCpu ?? int.MaxValue));

    /// <param name="disk">What pods can have of it, in bytes.</param>
    private static Offering Offering(
        InstanceType type, string zone, CapacityType capacity, decimal price, string region, double pods, double disk) =>
        new(type.Name, zone, Name(capacity), price)
        {
            Total = new Dictionary<string, double> { ["cpu"] = type.Cpus, ["memory"] = type.MemoryBytes, ["pods"] = pods },
            Allocatable = new Dictionary<string, double>(ClusterStorage.OfNewMachine)
            {
                ["cpu"] = type.Cpus - ReservedCpu,
                ["memory"] = (type.MemoryBytes * UsableMemory) - ReservedMemory,
                ["pods"] = pods,
                ["ephemeral-storage"] = disk,
                [GpuResource] = type.Gpus,
            },
            Labels = new Dictionary<string, string>(NodeIdentity.Labels(type.Name, zone, region))
            {
                ["kubernetes.io/arch"] = type.Architecture,
                ["kubernetes.io/os"] = "linux",
                ["beta.kubernetes.io/arch"] = type.Architecture,
                ["beta.kubernetes.io/os"] = "linux",
                [CapacityLabel] = Name(capacity),
            },
        };

    private static double Disk(Ec2Spec ec2) => (ec2.RootVolume?.GiB ?? UsualDisk) * 1024 * Mebibyte * UsableDisk;

    private static double Pods(IReadOnlyDictionary<string, string>? kubelet) =>
        int.TryParse(kubelet?.GetValueOrDefault("max-pods"), NumberStyles.None, CultureInfo.InvariantCulture, out var most) ? most : UsualPods;

    private static string Name(CapacityType capacity) => capacity == CapacityType.Spot ? "spot" : "on-demand";
}
