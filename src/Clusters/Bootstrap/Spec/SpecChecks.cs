using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using Daytwo.AgentApi.Routes;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Crds.Hosts;
using Daytwo.Releases;

namespace Daytwo.Bootstrap.Spec;

/// <summary>Finds what is wrong with a spec before any machine is touched.</summary>
public static partial class SpecChecks
{
    /// <returns>A sentence for each fault, which begins with the field.</returns>
    public static IReadOnlyList<string> Of(ClusterSpec spec) =>
    [
        .. Names(spec), .. Versions(spec), .. Api(spec), .. Digests(spec), .. Proxy(spec), .. ExternalEtcd.Faults(spec),
        .. spec.Adopted ? [] : Machines(spec).Concat(Ranges(spec)), .. spec.Ec2 is { } ec2 ? Cloud(spec, ec2) : [],
        .. spec.Flags.Keys.Where(program => !ComponentPrograms.OfKubernetesAndEtcd.Contains(program))
            .Select(program => $"flags.{program}: unknown service; allowed are {string.Join(", ", ComponentPrograms.OfKubernetesAndEtcd)}"),
        .. from program in spec.Flags
           from flag in program.Value.Keys
           where !Flag().IsMatch(flag)
           select $"flags.{program.Key}: '{flag}' is not the name of a flag: write it without dashes before it, such as event-ttl",
    ];

    /// <returns>Why no machine may be set up by the spec, which still serves to repair a cluster; null when they may.</returns>
    public static string? SetupFault(ClusterSpec spec)
    {
        if (!spec.Adopted && ContainerdReleases.IsTooOld(spec.Versions.Containerd))
        {
            return $"versions.containerd: {spec.Versions.Containerd} cannot use the configuration that workers get; "
                + $"write v{ContainerdReleases.Oldest}.0 or later, such as {ContainerdReleases.Default}";
        }

        return MirrorFault(spec);
    }

    /// <returns>Why machines must not fetch programs from where the spec says; null when they may.</returns>
    public static string? MirrorFault(ClusterSpec spec) => spec.Digests is { Count: > 0 } || !Mirrors.IsOpen(spec.Mirror)
        ? null
        : $"mirror: {Mirrors.WithoutLogin(spec.Mirror!)} is not encrypted, so anyone on the way could exchange binaries that run as root. Use an https:// "
            + "address or a folder on each machine, or write the SHA-256 of each release into 'digests'";

    private static IEnumerable<string> Names(ClusterSpec spec)
    {
        if (!Label().IsMatch(spec.Name))
        {
            yield return $"name: '{spec.Name}' is not valid; use small letters, digits and '-'";
        }

        foreach (var machine in spec.Machines.Where(machine => !HostName().IsMatch(machine.Name)))
        {
            yield return $"the machine name '{machine.Name}' is not valid; use small letters, digits, '-' and '.'";
        }

        foreach (var (machine, name) in spec.Machines.SelectMany(machine => (machine.Names ?? []).Select(name => (machine.Name, name))))
        {
            if (!HostName().IsMatch(name) && !IPAddress.TryParse(name, out _))
            {
                yield return $"{machine}: names: '{name}' is neither a DNS name in small letters nor an IP address";
            }
        }
    }

    private static IEnumerable<string> Versions(ClusterSpec spec)
    {
        foreach (var (program, version) in new[]
        {
            ("kubernetes", spec.Versions.Kubernetes), ("etcd", spec.Versions.Etcd), ("containerd", spec.Versions.Containerd),
        })
        {
            if (!Release().IsMatch(version))
            {
                yield return $"versions.{program}: '{version}' is not a release like v1.36.3";
            }
        }
    }

    private static IEnumerable<string> Api(ClusterSpec spec)
    {
        if (spec.Api is { } api && !ApiAddress.IsValid(api))
        {
            yield return $"api: '{api}' is not an address like https://api.example.com:6443";
        }
    }

    private static IEnumerable<string> Digests(ClusterSpec spec)
    {
        foreach (var (program, versions) in spec.Digests ?? new Dictionary<string, IReadOnlyDictionary<string, string>>())
        {
            foreach (var (version, digest) in versions.Where(named => !Digest().IsMatch(named.Value)))
            {
                yield return $"digests.{program}.{version}: '{digest}' is not a SHA-256, which is 64 hexadecimal digits, as sha256sum prints them";
            }
        }
    }

    private static IEnumerable<string> Proxy(ClusterSpec spec)
    {
        if (spec.Network is { Proxy: ServiceProxy.None, Plugin: not PodNetwork.None })
        {
            yield return "network.proxy: 'none' needs 'plugin: none', because what replaces kube-proxy, such as Cilium, also connects the "
                + "pods: the bridge and its routes would get in its way";
        }
    }

    private static IEnumerable<string> Machines(ClusterSpec spec)
    {
        if (spec.OtherBalancers is { Count: > 0 })
        {
            yield return "otherBalancers: only an adopted cluster can have them, as Daytwo sets up one load balancer; leave out this field";
        }

        if (spec.NodeProxy)
        {
            yield return "nodeProxy: only an adopted cluster can have it, as Daytwo sets up a load balancer; leave out this field";
        }

        if (spec.Controllers.Count is not (1 or 3 or 5))
        {
            yield return $"controllers: there are {spec.Controllers.Count}; etcd needs 1, 3 or 5 to have a majority";
        }

        foreach (var machine in spec.Machines.Where(machine => !IsAddress(machine.Address)))
        {
            yield return $"{machine.Name}: address '{machine.Address}' is not an IPv4 address";
        }

        var names = spec.Machines.Select(machine => machine.Name);
        var addresses = spec.Machines.Select(machine => machine.Address);
        foreach (var twice in Repeated(names).Concat(Repeated(addresses)))
        {
            yield return $"{twice} belongs to more than one machine; each needs its own name and address";
        }
    }

    private static IEnumerable<string> Ranges(ClusterSpec spec)
    {
        if (Range(spec.Network.Pods) is not { PrefixLength: >= 8 and <= 23 } pods)
        {
            yield return $"network.pods: '{spec.Network.Pods}' is not a range like 10.200.0.0/16, with room for a /24 on each worker";
            yield break;
        }

        if (Range(spec.Network.Services) is not { PrefixLength: >= 12 and <= 27 } services)
        {
            yield return $"network.services: '{spec.Network.Services}' is not a range like 10.32.0.0/24";
            yield break;
        }

        if (pods.Contains(services.BaseAddress) || services.Contains(pods.BaseAddress))
        {
            yield return $"network.services: {services} and network.pods {pods} overlap";
        }

        if (spec.Workers.Count > 1 << (24 - pods.PrefixLength))
        {
            yield return $"network.pods: {pods} has no /24 for each of {spec.Workers.Count} workers";
        }

        foreach (var machine in spec.Machines.Where(machine => IsAddress(machine.Address)))
        {
            var address = IPAddress.Parse(machine.Address);
            if (pods.Contains(address) || services.Contains(address))
            {
                yield return $"{machine.Name}: address {address} lies in the range of pods or services";
            }
        }
    }

    private static IEnumerable<string> Cloud(ClusterSpec spec, Ec2Spec ec2)
    {
        if (spec.Adopted)
        {
            yield return "ec2: the machines of an adopted cluster exist already; leave out this section";
        }

        if (ec2.RootVolumeGiB is < 1)
        {
            yield return $"ec2.rootVolumeGiB: {ec2.RootVolumeGiB} is not a valid disk size";
        }

        if (ec2.MetadataHops is < 1 or > 64)
        {
            yield return $"ec2.metadataHops: {ec2.MetadataHops} is not between 1 and 64; 2 lets pods reach the metadata service";
        }

        foreach (var (field, ranges) in new[] { ("sshFrom", ec2.SshFrom), ("apiFrom", ec2.ApiFrom) })
        {
            foreach (var range in ranges.Where(range => Range(range) is null))
            {
                yield return $"ec2.{field}: '{range}' is not a range like 10.0.0.0/8; one address is 203.0.113.7/32";
            }
        }

        if (ec2.Endpoint is { } endpoint && !(Uri.TryCreate(endpoint, UriKind.Absolute, out var address) && address.Scheme is "http" or "https"))
        {
            yield return $"ec2.endpoint: '{endpoint}' is not an address like https://ec2.example.com";
        }

        foreach (var tag in ec2.Tags.Keys.Where(tag => tag == "Name" || ReservedTag().IsMatch(tag)))
        {
            yield return $"ec2.tags: '{tag}' is set by Daytwo or AWS; use another name";
        }
    }

    private static IPNetwork? Range(string text) =>
        IPNetwork.TryParse(text, out var range) && range.BaseAddress.AddressFamily == AddressFamily.InterNetwork ? range : null;

    private static bool IsAddress(string text) => Ipv4Text.Address(text) is not null;

    private static IEnumerable<string> Repeated(IEnumerable<string> values) =>
        values.GroupBy(value => value, StringComparer.Ordinal).Where(group => group.Count() > 1).Select(group => group.Key);

    [GeneratedRegex(@"^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\z")]
    private static partial Regex Label();

    [GeneratedRegex(@"^v\d+\.\d+\.\d+([-+][0-9A-Za-z.+-]+)?\z")]
    private static partial Regex Release();

    [GeneratedRegex(@"^[a-z][A-Za-z0-9-]*\z")]
    private static partial Regex Flag();

    [GeneratedRegex(@"^[0-9a-f]{64}\z")]
    private static partial Regex Digest();

    [GeneratedRegex("^(aws:|daytwo[.]dev/)", RegexOptions.IgnoreCase)]
    private static partial Regex ReservedTag();

    [GeneratedRegex(@"^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?\z")]
    private static partial Regex HostName();
}
