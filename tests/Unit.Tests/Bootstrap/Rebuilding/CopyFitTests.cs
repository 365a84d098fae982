using System.Text;
using Daytwo.AgentApi.Rebuilding;
using Daytwo.Bootstrap.Rebuilding;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Unit.Tests.Bootstrap.Rebuilding;

/// <summary>What a sealed copy may say about its machine, and what only the spec does.</summary>
public sealed class CopyFitTests
{
    private const string OfKubeadm = """
        - --advertise-address=10.0.0.100
        - --cluster-cidr=10.244.0.0/16
        - --listen-client-urls=https://127.0.0.1:2379,https://10.0.0.10:2379
        clusterDNS: [10.96.0.10, 169.254.25.10]
        """;

    private static readonly ClusterSpec Spec = SpecReader.Read(
        """
        name: prod
        adopted: true
        balancer: {name: lb, address: 10.0.0.5}
        controllers:
        - {name: c0, address: 10.0.0.10}
        - {name: c1, address: 10.0.0.11}
        - {name: c2, address: 10.0.0.12, names: [third.example.com]}
        workers: [{name: w0, address: 10.0.0.20}]
        """,
        "cluster.yaml");

    [Theory]
    [InlineData("10.0.0.10", "")]
    [InlineData("10.0.0.77", "10.0.0.10")]
    public void Addresses_of_the_pod_network_the_API_and_Services_are_not_needed(string present, string needed)
    {
        string[] ofPods = ["10.0.0.100", "10.244.0.0", "10.96.0.10", "169.254.25.10"];

        var lacked = Fit("c0", Copy(OfKubeadm) with { Addresses = ["10.0.0.10", .. ofPods] }).LackedAddresses([present]);

        Assert.Equal(needed, string.Join(' ', lacked.Needed));
        Assert.Equal(ofPods, lacked.Others);
    }

    [Theory]
    [InlineData("ExecStart=etcd --listen-peer-urls https://10.1.0.10:2380 \\", true)]
    [InlineData("ETCD_LISTEN_CLIENT_URLS=\"https://127.0.0.1:2379,https://10.1.0.10:2379\"", true)]
    [InlineData("listen-peer-urls: 'https://10.1.0.10:2380'", true)]
    [InlineData("    - --bind-address=10.1.0.10", true)]
    [InlineData("KUBELET_EXTRA_ARGS=--node-ip=10.1.0.10", true)]
    [InlineData("# --bind-address=10.1.0.10", false)]
    [InlineData("server: https://10.1.0.10:6443", false)]
    public void Second_address_is_needed_if_a_service_listens_there(string line, bool isNeeded)
    {
        var lacked = Fit("c0", Copy(line) with { Addresses = ["10.1.0.10"] }).LackedAddresses(["10.0.0.10"]);

        Assert.Equal(isNeeded, lacked.Needed.Contains("10.1.0.10"));
    }

    [Theory]
    [InlineData("c0", "https://10.0.0.10:2380", true)]
    [InlineData("c0", "https://${ADDRESS}:2380", true)]
    [InlineData("c0", "https://10.1.0.10:2380", true)]
    [InlineData("c0", "https://10.0.0.11:2380", false)]
    [InlineData("c0", "https://c1:2380", false)]
    [InlineData("c0", "https://third.example.com:2380", false)]
    [InlineData("lb", "https://10.0.0.5:2380", false)]
    public void Copy_has_a_member_only_where_the_spec_has_one(string machine, string peer, bool fits)
    {
        var copy = Copy($"--initial-advertise-peer-urls={peer}") with { DataFolder = "/var/lib/etcd" };

        Assert.Equal(fits, !Fit(machine, copy).Objections().Any());
    }

    [Theory]
    [InlineData("kubelet", "1.36.3-1.1", true)]
    [InlineData("kubelet", "1:1.36.3~rc1+a-00", true)]
    [InlineData("kubelet; reboot", "1.36.3-1.1", false)]
    [InlineData("-oAPT::Get::Assume-Yes", "1", false)]
    [InlineData("kubelet", "1.36.3 $(reboot)", false)]
    [InlineData("kubelet", "1.36.3\n", false)]
    public void Only_a_package_s_name_and_version_get_into_the_command_for_root(string name, string version, bool fits)
    {
        var program = new SavedProgram(name, "v1.36.3", "digest", File("")) { Package = version };

        Assert.Equal(fits, !Fit("c0", Copy("") with { Programs = [program] }).Objections().Any());
    }

    /// <summary>The other machines have the members 10.1.0.11 and 10.1.0.12, in a network that the spec does not name.</summary>
    [Theory]
    [InlineData("10.0.0.10", false, true)]
    [InlineData("10.0.0.11", true, false)]
    [InlineData("10.0.0.20", true, false)]
    [InlineData("10.1.0.10", true, true)]
    [InlineData("10.1.0.10", false, false)]
    [InlineData("10.1.0.11", true, false)]
    [InlineData("192.0.2.1", true, false)]
    public void Machine_takes_the_place_of_no_other_member_and_brings_no_stranger(string host, bool areAllHeard, bool isItsOwn)
    {
        string[] members = ["https://10.1.0.10:2380", "https://10.1.0.11:2380", "https://10.1.0.12:2380"];

        Assert.Equal(isItsOwn, new PeerOwners(Spec, members, members[1..], areAllHeard).IsOf("c0", $"https://{host}:2380"));
    }

    [Theory]
    [InlineData("--name=c0", "/var/lib/etcd")]
    [InlineData("--initial-advertise-peer-urls=https://c1:2380\n--initial-advertise-peer-urls=https://c0:2380", "/var/lib/etcd")]
    [InlineData("--initial-advertise-peer-urls=https://c1:2380", null)]
    public void Files_may_mention_the_peers_of_others_or_none(string text, string? data) =>
        Assert.Empty(Fit("c0", Copy(text) with { DataFolder = data }).Objections());

    [Theory]
    [InlineData("c0", false, true)]
    [InlineData("c0", true, false)]
    [InlineData("lb", false, false)]
    public void Address_of_the_spec_is_needed_unless_it_may_come_later(string machine, bool hasOtherUnits, bool isNeeded)
    {
        string[] own = [Spec.Machine(machine).Address];
        var copy = Copy("") with { Addresses = own, OtherUnits = hasOtherUnits ? ["keepalived.service"] : [] };

        var (needed, others) = Fit(machine, copy).LackedAddresses(["10.0.0.77"]);

        Assert.Equal(own, isNeeded ? needed : others);
        Assert.Empty(isNeeded ? others : needed);
    }

    [Theory]
    [InlineData("https://[fd00::1]:2380", "fd00::1")]
    [InlineData("unix:///run/etcd.sock", null)]
    [InlineData("10.0.0.10", null)]
    public void Only_a_URL_with_a_host_has_one(string url, string? host) => Assert.Equal(host, CopySettings.HostOf(url));

    [Theory]
    [InlineData("10.0.0.11", "c1")]
    [InlineData("c1", "c1")]
    [InlineData("alias", "lb")]
    [InlineData("stranger", null)]
    public void Address_and_name_of_a_machine_come_before_the_further_names_of_another(string host, string? owner)
    {
        var spec = Spec with { Balancer = Spec.Balancer with { Names = ["10.0.0.11", "c1", "alias"] } };

        Assert.Equal(owner, PeerOwners.BySpec(spec, $"https://{host}:2380"));
    }

    private static CopyFit Fit(string machine, SavedMachine copy) => new(Spec, Spec.Machines.First(one => one.Name == machine), copy);

    private static SavedMachine Copy(string text) => new("c0", "amd64", [File(text)], [], []);

    private static SavedFile File(string text) =>
        new("/etc/file", SavedKind.File, 0, "root", "root") { Content = Encoding.UTF8.GetBytes(text) };
}
