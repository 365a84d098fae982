using Daytwo.AgentApi.Facts;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Rendering;
using Daytwo.Bootstrap.Spec;
using Daytwo.Unit.Tests.Bootstrap.Rendering;

namespace Daytwo.Unit.Tests.Bootstrap.Building;

public sealed class PreflightTests
{
    private readonly ClusterSpec _spec = SpecReader.Read(SpecSample.Text, "the sample");

    [Fact]
    public void Fit_machines_pass() => Assert.Empty(Problems("c0", facts => facts));

    [Fact]
    public void Wrong_clock_is_named() => Assert.Equal(
        "c0: its clock is 300 s ahead; let chrony or systemd-timesyncd keep the time on all machines",
        Assert.Single(Problems("c0", facts => facts with { Time = facts.Time.AddMinutes(5) })));

    [Theory]
    [InlineData(false), InlineData(true)]
    public void Label_that_SELinux_does_not_start_is_refused_with_the_remedy(bool adopted)
    {
        var spec = _spec with { Adopted = adopted };

        var problem = Assert.Single(Problems("c0", facts => facts with { ForbiddenProgramLabel = "var_lib_t" }, spec));

        Assert.Contains("semanage fcontext -a -t bin_t '/var/lib/daytwo/programs(/.*)?'", problem, StringComparison.Ordinal);
    }

    [Fact]
    public void Full_disk_is_named_once() => Assert.StartsWith(
        "w0 has 100 MiB left on its disk for /var/lib/daytwo, /var/lib/containerd, /var/lib/kubelet; 3072 are needed",
        Assert.Single(Problems("w0", facts => facts with { FreeBytes = 100 << 20 })),
        StringComparison.Ordinal);

    [Theory]
    [InlineData("w0", "/var", 1), InlineData("w0", "/var/lib/containerd", 1), InlineData("c0", "/var/lib/etcd", 1)]
    [InlineData("w0", "/data", 1), InlineData("w0", "/dat", 0), InlineData("w0", "/var/lib/kubelet", 0)]
    [InlineData("w0", "/var/lib/etcd", 0), InlineData("c0", "/var/lib/containerd", 0)]
    public void Small_disk_counts_where_the_machine_writes_to_it(string name, string mount, int problems)
    {
        var spec = SpecReader.Read(SpecSample.Text + "flags: {kubelet: {root-dir: /data/kubelet}}", "the sample");
        var disks = new Dictionary<string, long> { [mount] = 100 << 20 };

        Assert.Equal(problems, Problems(name, facts => facts with { FreeBytesByFolder = disks }, spec).Count);
    }

    [Fact]
    public void Small_root_disk_is_enough_beside_a_large_one_for_the_data() => Assert.Empty(Problems(
        "w0", facts => facts with { FreeBytes = 100 << 20, FreeBytesByFolder = new Dictionary<string, long> { ["/var"] = 9L << 30 } }));

    [Theory]
    [InlineData("0.3.1 0.4.0", "0.4.0"), InlineData("0.4.0 1.0.0 1.1.0", "1.0.0"), InlineData("0.2.0 0.3.1", "0.3.1")]
    public void Bridge_gets_a_version_that_the_plugins_take(string versions, string written)
    {
        var facts = ClusterRenderingTests.Facts("w0") with { CniVersions = versions.Split(' ') };

        Assert.Empty(Problems("w0", _ => facts));
        Assert.Contains(
            $"\"cniVersion\": \"{written}\"", Worker.Files(_spec, "10.200.0.0/24", facts).Last().Content, StringComparison.Ordinal);
    }

    [Fact]
    public void Plugins_that_take_no_such_version_are_named() => Assert.StartsWith(
        "w0: its CNI plugins take only the CNI versions [0.2.0]",
        Assert.Single(Problems("w0", facts => facts with { CniVersions = ["0.2.0"] })),
        StringComparison.Ordinal);

    [Theory]
    [InlineData("v1.7.28", true), InlineData("v2.0.10-rc.1", true), InlineData("v2.1.0", false)]
    public void Old_containerd_is_refused_only_for_setting_machines_up(string release, bool isRefused)
    {
        var spec = _spec with { Versions = new VersionsSpec { Containerd = release } };

        Assert.Equal(isRefused, Record.Exception(() => SpecReader.CheckMirror(spec, "the sample")) is BootstrapException);
        Assert.Null(SpecChecks.SetupFault(spec with { Adopted = true }));
        Assert.Empty(SpecChecks.Of(spec));
    }

    [Theory]
    [InlineData("nodeProxy", "true"), InlineData("otherBalancers", "[{name: lb2, address: 10.240.0.6}]")]
    public void Balancers_that_only_others_build_are_refused(string field, string value) => Assert.Contains(
        field + ": only an adopted cluster",
        Assert.Throws<BootstrapException>(() => SpecReader.Read($"{SpecSample.Text}{field}: {value}", "the sample")).Message,
        StringComparison.Ordinal);

    [Fact]
    public void Address_that_the_machine_does_not_have_is_named()
    {
        Assert.Empty(Problems("c0", facts => facts with { Addresses = ["127.0.0.1", "10.240.0.10"] }));
        Assert.StartsWith(
            "c0 has no address 10.240.0.10, so its services cannot listen there; it has 192.168.1.5.",
            Assert.Single(Problems("c0", facts => facts with { Addresses = ["127.0.0.1", "192.168.1.5"] })),
            StringComparison.Ordinal);
    }

    [Fact]
    public void Worker_that_is_its_own_dns_server_is_named()
    {
        Assert.Empty(Problems("w0", facts => facts with { NameServers = ["127.0.0.1", "10.0.0.2"] }));
        Assert.Contains("CoreDNS would ask itself", Assert.Single(Problems("w0", facts => facts with { NameServers = ["127.0.0.53"] })), StringComparison.Ordinal);
        Assert.Empty(Problems("c0", facts => facts with { NameServers = ["127.0.0.1"] }));
    }

    [Fact]
    public void Missing_programs_come_with_the_command_that_installs_them() => Assert.Equal(
        "w1 lacks runc, cni-plugins: run apt-get install runc containernetworking-plugins",
        Assert.Single(Problems("w1", facts => facts with { Tools = ["nft", "iptables", "ip"] })));

    [Fact]
    public void Port_of_another_program_is_named_unless_the_cluster_runs_there()
    {
        Assert.Equal(
            "lb: port 6443 is in use; stop the program that listens there ('ss -ltnp' shows it)",
            Assert.Single(Problems("lb", facts => facts with { Ports = [22, 6443] })));
        Assert.Empty(Problems("lb", facts => facts with
        {
            Ports = [22, 6443],
            Services = ["haproxy.service"],
            Profile = new HostProfile("prod", "lb", "lb", []),
        }));
    }

    [Fact]
    public void Machine_that_someone_else_set_up_is_refused() => Assert.Equal(
        "c0 runs etcd.service, which Daytwo did not set up: for a cluster that exists, see 'daytwo cluster adopt'",
        Assert.Single(Problems("c0", facts => facts with { Services = ["etcd.service"] })));

    [Theory]
    [InlineData("stage", "c0", "c0", "c0 (10.240.0.10) is c0 of the cluster 'stage'; check names and addresses in the spec")]
    [InlineData("prod", "c1", "c0", "c0 (10.240.0.10) is c1 of the cluster 'prod'; check names and addresses in the spec")]
    [InlineData("prod", "c0", "other", "c0 is a copy of the machine that was set up under this name: set up a new machine instead")]
    public void Another_machine_under_a_known_name_is_refused(string cluster, string name, string machineId, string problem) =>
        Assert.Equal(problem, Assert.Single(Problems("c0", facts => facts with { Profile = new HostProfile(cluster, name, machineId, []) })));

    [Fact]
    public void Copies_of_one_machine_are_named() => Assert.StartsWith(
        "c1, c2 have the same /etc/machine-id: they are one machine, or copies of one; ",
        Assert.Single(Problems("c2", facts => facts with { MachineId = "c1" })),
        StringComparison.Ordinal);

    [Theory]
    [InlineData("5.10.0-28-amd64", "", false)]
    [InlineData("5.10.0-28-amd64", "flags: {kube-proxy: {proxy-mode: iptables}}", true)]
    [InlineData("5.10.0-28-amd64", "flags: {kube-proxy: {v: '2'}}", false)]
    [InlineData("5.15.0-91-generic", "", true)]
    [InlineData("6.1.0-18-cloud-amd64", "", true)]
    public void Kernel_that_is_too_old_for_nftables_is_named(string kernel, string flags, bool isFit)
    {
        var spec = SpecReader.Read(SpecSample.Text + flags, "the sample");

        var problems = Problems("w0", facts => facts with { Kernel = kernel }, spec);

        Assert.Equal(isFit ? [] : [$"w0 runs Linux {kernel}, and kube-proxy needs 5.13 or later"], problems.Select(problem => problem.Split(" for nftables")[0]));
        Assert.Empty(Problems("c0", facts => facts with { Kernel = kernel }, spec));
    }

    [Theory]
    [InlineData("anonymous-auth: 'false'", "flags.kube-apiserver.anonymous-auth: 'false' would make the API unreachable")]
    [InlineData("secure-port: '443'", "flags.kube-apiserver.secure-port: '443' would make the API unreachable")]
    public void Flag_with_which_the_balancer_finds_no_apiserver_is_refused(string flag, string problem)
    {
        var spec = SpecReader.Read(SpecSample.Text + $"flags: {{kube-apiserver: {{{flag}}}}}", "the sample");

        Assert.StartsWith(problem, Assert.Single(Problems("c0", facts => facts, spec)), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("w0", "6.1.0-18-amd64", true)]
    [InlineData("w0", "6.3.1", false)]
    [InlineData("c0", "6.1.0-18-amd64", false)]
    public void Swap_that_may_get_Secrets_of_pods_is_a_warning(string name, string kernel, bool isNamed)
    {
        var facts = _spec.Machines.ToDictionary(machine => machine.Name, machine => ClusterRenderingTests.Facts(machine.Name));
        facts[name] = facts[name] with { Kernel = kernel, Swaps = true };

        Assert.Equal(isNamed, Preflight.Warnings(_spec, facts).Any(warning => warning.StartsWith($"{name} swaps, and Linux {kernel}", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("tokencleaner", 1), InlineData("-ttl", 1), InlineData("*,tokencleaner", 0)]
    public void List_of_controllers_without_the_usual_ones_is_a_warning(string names, int warnings)
    {
        var flags = new Dictionary<string, IReadOnlyDictionary<string, string>>
        {
            ["kube-controller-manager"] = new Dictionary<string, string> { ["controllers"] = names },
        };

        Assert.Equal(warnings, Preflight.Warnings(_spec with { Flags = flags }, new Dictionary<string, HostFacts>()).Count());
    }

    private IReadOnlyList<string> Problems(string name, Func<HostFacts, HostFacts> change, ClusterSpec? spec = null)
    {
        var facts = _spec.Machines.ToDictionary(machine => machine.Name, machine => ClusterRenderingTests.Facts(machine.Name));
        var now = facts[name].Time;
        facts[name] = change(facts[name]);
        var skews = facts.ToDictionary(machine => machine.Key, machine => machine.Value.Time - now);
        return [.. Preflight.Of(spec ?? _spec, facts, skews).Select(blocker => blocker.ToString())];
    }
}
