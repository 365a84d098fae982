using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Spec;
using Daytwo.Kubernetes.Yaml;

namespace Daytwo.Unit.Tests.Bootstrap.Spec;

public sealed class SpecReaderTests
{
    [Fact]
    public void Sample_is_valid_and_has_the_defaults()
    {
        var spec = SpecReader.Read(SpecSample.Text, "cluster.yaml");

        Assert.Equal(3, spec.Controllers.Count);
        Assert.Equal("v1.36.3", spec.Versions.Kubernetes);
        Assert.Equal("admin", spec.Ssh.User);
        Assert.Equal(PodNetwork.Bridge, spec.Network.Plugin);
    }

    [Theory]
    [InlineData("name: prod", "name: Prod", "cluster.yaml: name: 'Prod' is not valid; use small letters, digits and '-'")]
    [InlineData("name: prod", "name: prod\napi: api.example.com", "cluster.yaml: api: 'api.example.com' is not an address like https://api.example.com:6443")]
    [InlineData("name: prod", "nam: prod", "cluster.yaml, nam: unknown field 'nam'")]
    [InlineData("pods: 10.200.0.0/16", "pods: 10.32.0.0/16", "cluster.yaml: network.services: 10.32.0.0/16 and network.pods 10.32.0.0/16 overlap")]
    [InlineData("  services: ", "  proxy: none\n  services: ", "cluster.yaml: network.proxy: 'none' needs 'plugin: none', because what replaces kube-proxy, such as Cilium, also connects the pods: the bridge and its routes would get in its way")]
    [InlineData("pods: 10.200.0.0/16", "pods: wide", "cluster.yaml: network.pods: 'wide' is not a range like 10.200.0.0/16, with room for a /24 on each worker")]
    [InlineData("address: 10.240.0.12", "address: 10.240.0.11", "cluster.yaml: 10.240.0.11 belongs to more than one machine; each needs its own name and address")]
    [InlineData("address: 10.240.0.12", "address: c2.example.com", "cluster.yaml: c2: address 'c2.example.com' is not an IPv4 address")]
    [InlineData("- {name: c2, address: 10.240.0.12}\n", "", "cluster.yaml: controllers: there are 2; etcd needs 1, 3 or 5 to have a majority")]
    [InlineData("name: prod", "name: prod\ndigests: {kubelet: {v1.36.3: abc}}", "cluster.yaml: digests.kubelet.v1.36.3: 'abc' is not a SHA-256, which is 64 hexadecimal digits, as sha256sum prints them")]
    [InlineData("name: prod", "name: prod\nflags: {kube-api: {a: b}}", "cluster.yaml: flags.kube-api: unknown service; allowed are etcd, kube-apiserver, kube-controller-manager, kube-scheduler, kubelet, kube-proxy")]
    [InlineData("name: prod", "name:", "cluster.yaml: these fields are missing: 'name'")]
    [InlineData("name: prod", "name: prod\nversions: new", "cluster.yaml, versions: the value is not one that this field can have")]
    [InlineData("name: prod", "name: prod\nmirror: 5", "cluster.yaml, mirror: write a text, in quotes")]
    [InlineData("name: prod", "name: prod\nflags: {kubelet: {--max-pods: 200}}", "cluster.yaml: flags.kubelet: '--max-pods' is not the name of a flag: write it without dashes before it, such as event-ttl")]
    [InlineData("name: prod", "name: prod\nversions: {kubernetes: latest}", "cluster.yaml: versions.kubernetes: 'latest' is not a release like v1.36.3")]
    [InlineData("name: prod", "name: prod\nversions: {kubernetes: 1.10}", "cluster.yaml, versions.kubernetes: write the value in quotes: YAML reads a number, 1.1")]
    [InlineData("- {name: c2, address: 10.240.0.12}", "-", "cluster.yaml, controllers[2]: it is empty: write a value after '-', or remove the line")]
    [InlineData("name: prod", "name: prod\nadopted: maybe", "cluster.yaml, adopted: write true or false")]
    [InlineData("name: prod", "name: prod\nec2: {region: a}", "cluster.yaml, ec2: these fields are missing: 'subnet', 'image'")]
    [InlineData("name: prod", "name: prod\netcd: e0", "cluster.yaml, etcd: write a list: lines that begin with '- ', or [a, b]")]
    [InlineData("name: prod", "name: prod\nflags: 5", "cluster.yaml, flags: write fields with values: lines like 'name: value'")]
    [InlineData("name: prod", "name: prod\nec2: {metadataHops: 1.5}", "cluster.yaml, ec2.metadataHops: write a whole number")]
    [InlineData("name: c2,", "name: c2, port: 22,", "cluster.yaml, controllers[2].port: unknown field 'port'")]
    public void Fault_is_named_with_its_field(string good, string bad, string message) =>
        Assert.Equal(message, Assert.Throws<BootstrapException>(() => SpecReader.Read(SpecSample.Text.Replace(good, bad, StringComparison.Ordinal), "cluster.yaml")).Message);

    [Fact]
    public void Second_section_of_the_same_name_is_refused()
    {
        const string more = "name: prod\nworkers:\n- {name: w9, address: 10.240.0.99}";
        Assert.Equal(
            "cluster.yaml, line 15, column 1: a second 'workers': only the last one would count, so put everything into one",
            Assert.Throws<YamlSyntaxException>(() => SpecReader.Read(SpecSample.Text.Replace("name: prod", more, StringComparison.Ordinal), "cluster.yaml")).Message);
    }

    [Fact]
    public void Values_are_taken_as_people_write_them()
    {
        var text = SpecSample.Ec2Text
            .Replace("name: prod", "name: prod\nmirror:\nversions: {kubernetes: 1.36.3, etcd: }\nflags: {kubelet: {max-pods: 200, fail-swap-on: false}}", StringComparison.Ordinal)
            .Replace("sshFrom: [10.0.0.0/8]", "sshFrom: [203.0.113.7/24]", StringComparison.Ordinal);

        var spec = SpecReader.Read(text, "cluster.yaml");

        Assert.Equal(("v1.36.3", "v3.6.16"), (spec.Versions.Kubernetes, spec.Versions.Etcd));
        Assert.Equal(new Dictionary<string, string> { ["max-pods"] = "200", ["fail-swap-on"] = "false" }, spec.Flags["kubelet"]);
        Assert.Equal(["203.0.113.0/24"], spec.Ec2!.SshFrom);
        Assert.Null(spec.Mirror);
    }

    [Theory]
    [InlineData("mirror: https://mirror.example.com")]
    [InlineData("mirror: /srv/releases")]
    [InlineData("mirror: http://127.0.0.1:8080")]
    [InlineData("mirror: http://mirror.example.com\ndigests: {kubelet: {v1.36.3: 2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae}}")]
    public void Mirror_is_accepted_where_nobody_on_the_way_can_exchange_programs(string lines) =>
        Assert.NotNull(SpecReader.CheckMirror(
            SpecReader.Read(SpecSample.Text.Replace("name: prod", "name: prod\n" + lines, StringComparison.Ordinal), "cluster.yaml"), "cluster.yaml").Mirror);

    /// <summary>Such a spec was accepted once, and the cluster must be restorable with it.</summary>
    [Fact]
    public void Open_mirror_is_refused_by_what_sets_up_machines_and_by_nothing_else()
    {
        var spec = SpecReader.Read(
            SpecSample.Text.Replace("name: prod", "name: prod\nmirror: http://mirror.example.com", StringComparison.Ordinal), "cluster.yaml");

        Assert.Equal(
            "cluster.yaml: mirror: http://mirror.example.com is not encrypted, so anyone on the way could exchange binaries that run as root. Use an https:// address or a folder on each machine, or write the SHA-256 of each release into 'digests'",
            Assert.Throws<BootstrapException>(() => SpecReader.CheckMirror(spec, "cluster.yaml")).Message);
    }

    [Fact]
    public void Sample_for_ec2_differs_in_its_section_only()
    {
        var (plain, spec) = (SpecReader.Read(SpecSample.Text, "cluster.yaml"), SpecReader.Read(SpecSample.Ec2Text, "cluster.yaml"));

        Assert.Equal(("eu-central-1", "m7i.large", 30), (spec.Ec2!.Region, spec.Ec2.Types.Workers, spec.Ec2.RootVolumeGiB));
        Assert.Equal(plain.Machines, spec.Machines);
        Assert.Null(plain.Ec2);
    }

    [Theory]
    [InlineData("sshFrom: [10.0.0.0/8]", "sshFrom: [office]", "ec2.sshFrom: 'office' is not a range like 10.0.0.0/8; one address is 203.0.113.7/32")]
    [InlineData("{team: platform}", "{Name: a}", "ec2.tags: 'Name' is set by Daytwo or AWS; use another name")]
    [InlineData("rootVolumeGiB: 30", "rootVolumeGiB: 0", "ec2.rootVolumeGiB: 0 is not a valid disk size")]
    [InlineData("  rootVolumeGiB: 30", "  endpoint: ec2", "ec2.endpoint: 'ec2' is not an address like https://ec2.example.com")]
    public void Fault_in_the_section_for_ec2_is_named(string good, string bad, string message) => Assert.Equal(
        "cluster.yaml: " + message,
        Assert.Throws<BootstrapException>(
            () => SpecReader.Read(SpecSample.Ec2Text.Replace(good, bad, StringComparison.Ordinal), "cluster.yaml")).Message);
}
