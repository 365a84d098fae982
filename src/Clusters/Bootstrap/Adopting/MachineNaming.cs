using System.Net;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Routes;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Adopting;

/// <summary>What machines are called in the spec, and where others reach them.</summary>
internal static class MachineNaming
{
    /// <summary>
    /// A worker is called as its Node, which kubelet may have registered under another name than the machine's. Names are unique. A machine
    /// gets the address that the cluster uses: ssh may know it by a name, or by a public address beside that of a VPN.
    /// </summary>
    public static AdoptedMachine[] Of(IReadOnlyList<AdoptedMachine> machines)
    {
        var ranges = machines.SelectMany(machine => machine.Description.Programs).SelectMany(InnerRanges).Distinct().ToArray();
        var advertised = machines.Select(machine => AdvertisedAmong(Own(machine, ranges), machine)).OfType<string>();
        var networks = advertised.Select(Network).ToArray();
        var addressed = machines.Select(machine => machine with { Spec = Addressed(machine, Own(machine, ranges), networks) }).ToArray();
        string[] names =
        [
            .. addressed.Select(machine =>
                (machine["kubelet"]?.Flags.GetValueOrDefault("hostname-override") is { Length: > 0 } node ? node : machine.Spec.Name).ToLowerInvariant()),
        ];
        return [.. addressed.Zip(names, (machine, name) => machine with
        {
            Spec = machine.Spec with
            {
                Name = names.Count(other => other == name) == 1 ? name : $"{name}-{machine.Spec.Address.ToLowerInvariant().Replace('.', '-')}",
            },
        })];
    }

    /// <param name="networks">Those in which programs of the cluster advertise themselves.</param>
    private static MachineSpec Addressed(AdoptedMachine machine, string[] own, string[] networks)
    {
        var given = machine.Spec.Address;
        // What its programs say to others comes before what it also has, such as the address of a container engine's bridge.
        var address = AdvertisedAmong(own, machine)
            ?? own.OrderBy(one => !networks.Contains(Network(one))).ThenBy(one => one != given).FirstOrDefault(given);
        return address == given ? machine.Spec : machine.Spec with { Address = address, Ssh = machine.Spec.Ssh ?? given };
    }

    private static string[] Own(AdoptedMachine machine, IPNetwork[] ranges) =>
    [
        .. machine.Facts.Addresses.Where(text => IPAddress.TryParse(text, out var address)
            && !IPAddress.IsLoopback(address)
            && !text.StartsWith("169.254.", StringComparison.Ordinal)
            && (text == machine.Spec.Address || !ranges.Any(range => range.Contains(address)))),
    ];

    /// <summary>The given address wins where it is one of several: another may be a virtual one, which moves between machines.</summary>
    private static string? AdvertisedAmong(string[] own, AdoptedMachine machine) =>
        machine.Description.Programs.SelectMany(Advertised).Where(own.Contains).MinBy(address => address != machine.Spec.Address);

    /// <summary>The first two numbers of an address, which is enough to tell a VPN from the internet.</summary>
    private static string Network(string address) => string.Join('.', address.Split('.').Take(2));

    private static IEnumerable<string> Advertised(FoundProgram program) =>
        Values(program, "advertise-address", "node-ip", "config.address", "initial-advertise-peer-urls", "advertise-client-urls")
            .Select(value => Uri.TryCreate(value, UriKind.Absolute, out var url) ? url.Host : value);

    /// <summary>Of pods and Services. A node has such addresses on its bridge, and with IPVS those of all Services.</summary>
    private static IEnumerable<IPNetwork> InnerRanges(FoundProgram program) =>
        Values(program, "cluster-cidr", "config.clusterCIDR", "config.podCIDR", "pod-cidr", "service-cluster-ip-range")
            .Select(Ipv4Text.Range)
            .OfType<IPNetwork>();

    private static IEnumerable<string> Values(FoundProgram program, params string[] flags) =>
        flags.SelectMany(flag => (program.Flags.GetValueOrDefault(flag) ?? "").Split(',', StringSplitOptions.RemoveEmptyEntries));
}
