using Daytwo.Operator.NodeUpgrades;
using static Daytwo.Unit.Tests.Operator.NodeUpgrades.Blockers.Given;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades.Blockers;

/// <summary>Which program may go to which release, and when an upgrade has arrived.</summary>
public sealed class ReleaseRulesTests
{
    private const string Route = "version: v1.38.1, via: [v1.36.3, v1.37.1]";
    private const string Unready = "conditions: [{type: Ready, status: 'False'}]";

    [Theory]
    [InlineData("", "c0; c1=1.34.9", "v1.35"), InlineData("", "c0=1.37.0; c1=1.36.1", "c0"), InlineData("", "w0", "kube-apiserver")]
    [InlineData("", "c0; w0=1.33.0", null), InlineData("hosts: [c0]", "c0; w0 kube-proxy=1.32.9", "v1.32.9")]
    [InlineData("hosts: [c0]", "c0; c1; w0", null), InlineData("hosts: [w0]", "c0=1.36.1; w0", null)]
    [InlineData("canary: {hosts: [w0, w9]}", "c0; w0", "w9"), InlineData("version: v1.35", "c0; c1=1.36.1", "c1")]
    [InlineData("etcd: v3.6.0", "c0 etcd=3.5.32", null), InlineData("etcd: v3.6.0", "c0 etcd=3.6.5", null)]
    [InlineData("etcd: v3.7.0", "c0 etcd=3.6.11; c1 etcd=3.5.32", "v3.6 "), InlineData("etcd: v4.6.0", "c0 etcd=3.6.11", "v3.7")]
    [InlineData("version: v1.38.1, via: [v1.36.3]", "c0=1.38.1", "v1.36.3"), InlineData("via: [v1.36.1]", "c0", "v1.36.1")]
    [InlineData("containerd: v2.1.0", "c0; w0 containerd=2.1.4 --config.bin_dirs=true", null)]
    [InlineData("containerd: v2.0.7", "c0; w0 containerd=2.0.5", null)]
    public void Releases_that_do_not_work_together_are_refused_with_the_culprit(string spec, string machines, string? named)
    {
        var blockers = Seen(spec, machines).Forecast().Blockers;

        Assert.Equal(named is null ? "" : "Version", blockers.Names());
        Assert.All(blockers, blocker => Assert.Contains(named!, blocker.ToString(), StringComparison.Ordinal));
    }

    [Theory, InlineData("kubelet", "Version"), InlineData("cni-plugins", "")]
    public void Only_plugins_are_upgraded_without_a_service(string program, string names) => Assert.Equal(names, Seen("cniPlugins: v1.9.0")
        .WithHost("w0", $"status: {{programs: [{{name: {program}, version: 1.35.4}}]}}").Forecast().Blockers.Names());

    [Theory]
    [InlineData("v1.35.9", "w0=1.35.4", "cordon w0"), InlineData("v1.35.9", "w0=1.35.10", "complete")]
    [InlineData("v1.35.9", "w0=1.34.1", "complete"), InlineData("v1.36.3", "w0=1.36.1", "complete")]
    [InlineData("v1.35.9", "w0=1.35.9 containerd=2.3.5", "cordon w0")]
    public void Patch_release_that_nobody_named_is_no_step_back_or_to_another_minor(string found, string worker, string next)
    {
        var run = $"run: {{generation: 1, version: {found}, machines: [{{name: w0, uid: a, checked: true}}]}}";
        var seen = Seen("version: v1.35, containerd: v2.3.2", $"c0=1.35.9; {worker}", run).WithHost("w0", "metadata: {uid: a}");

        Assert.Equal(next, seen.Next());
    }

    [Theory, InlineData("", 1), InlineData("system: {updates: All}", 0)]
    public void Machine_counts_as_upgraded_when_nothing_is_left_or_unknown(string spec, int upgraded) =>
        Assert.Equal(upgraded, Seen(spec, "c0=1.36.3; c1; w0").Decided().Upgraded);

    [Theory]
    [InlineData("health: {faults: [{program: kube-proxy}]}", "wait"), InlineData("health: {faults: [{program: containerd}]}", "complete")]
    [InlineData("health: {faults: [{program: kube-proxy, folder: /var}]}", "complete"), InlineData(Unready, "wait")]
    [InlineData(Unready + ", health: {faults: [{program: kubelet}]}", "complete"), InlineData(Unready + ", role: Balancer", "complete")]
    [InlineData("role: Controller", "wait"), InlineData("programs: []", "complete", "hosts: [c0]")]
    public void Upgrade_is_not_complete_while_a_stopped_program_may_be_outdated(string report, string next, string spec = "") =>
        Assert.Equal(next, Seen(spec, "c0=1.36.3; w0=1.36.3").WithHost("w0", $"status: {{{report}}}").Next());

    [Theory]
    [InlineData("c0", "", "v1.36.3", "migrate v1.36.3"), InlineData("c0", "migratedFor: v1.36.3", "v1.36.3", "upgrade c0")]
    [InlineData("c0", "", "v1.36.3", "upgrade c0", "StoredObjects"), InlineData("c0", "target: v1.38.1", "v1.36.3", "migrate v1.36.3")]
    [InlineData("c0=1.36.3; c1=1.37.1", "target: v1.36.3", "v1.37.1", "upgrade c0")]
    [InlineData("c0=1.36.3; w0", "", "v1.36.3", "cordon w0"), InlineData("c0=1.36.3", "target: v1.36.3", "v1.37.1", "wait")]
    [InlineData("c0=1.37.1", "target: v1.38.1, migratedFor: v1.37.1", "v1.38.1", "migrate v1.38.1")]
    [InlineData("c0=1.38.1", "", "v1.38.1", "complete")]
    public void Route_goes_on_from_where_the_apiservers_are(string machines, string status, string target, string next, string known = "")
    {
        var seen = Seen($"{Route}, acknowledge: [{known}]", machines, status);

        Assert.Equal((target, next), (seen.Decided().Target, seen.Next()));
    }

    [Theory, InlineData("c0=1.36.3", "wait"), InlineData("c0=1.38.1", "Order")]
    public void CoreDNS_comes_with_the_last_release(string machines, string next) =>
        Assert.Equal(next, Seen(Route + ", coreDNS: v1.13.2", machines).Next());

    [Fact]
    public void Next_release_of_a_route_needs_its_own_snapshot()
    {
        var seen = Seen(Route, "c0=1.36.3", "target: v1.36.3, begunFor: v1.36.3, startedAt: T") with { Backups = [] };

        Assert.Equal(("blocked by Backup", null), (seen.With(seen.Decided()).Next(), seen.Decided().StartedAt));
    }

    [Theory]
    [InlineData("c0; c1=1.35.9; w0", "", 0), InlineData("w0", "", 1), InlineData("c0=1.34.1; c1; w0", "", 0)]
    [InlineData("c0; w0", "freeDiskBytes: 1", 1), InlineData("c0; w0", "programs: []", 1)]
    [InlineData("c0; w0", "programs: [{name: kubelet, unit: a, version: 1.35.4, fixed: snap}]", 1)]
    public void Obstacles_are_those_of_the_next_patch_release(string machines, string report, int count) =>
        Assert.Equal(count, UpgradeObstacles.Of(Seen("", machines).WithHost("w0", $"status: {{{report}}}").Hosts, Now).Count);
}
