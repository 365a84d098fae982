using System.Text.RegularExpressions;
using Daytwo.Operator.NodeUpgrades;
using static Daytwo.Unit.Tests.Operator.NodeUpgrades.Blockers.Given;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades.Blockers;

public sealed class MachineForecastTests
{
    private const string Edited = "programs: [{name: kube-apiserver, unit: a, version: 1.35.4}, {name: etcd, edited: flags}]";
    private const string Quick = "--shutdown-watch-termination-grace-period=1s --shutdown-delay-duration=10s";

    [Theory]
    [InlineData("freeDiskBytes: 1073741824", ""), InlineData("freeDiskBytes: 1073741823", "Disk/c0")]
    [InlineData("certificatesExpireAt: T+24h1s", ""), InlineData("certificatesExpireAt: T+24h", "Certificates/c0")]
    [InlineData("freeDiskBytes: 1, certificatesExpireAt: T", "Certificates/c0", "acknowledge: [Disk/c0]")]
    [InlineData("freeDiskBytes: 1", "", "version: v1.35.4, hosts: [w0]")]
    [InlineData("cgroupVersion: 1", "", "version: v1.35.4", "c0=1.34.1"), InlineData(Edited, "")]
    [InlineData(Edited, "Edited/etcd/c0", "etcd: v3.6.16"), InlineData("reportedAt: T-1h", "Host/c0")]
    [InlineData("conditions: [{type: Ready, status: 'False'}]", "Host/c0")]
    [InlineData("deprecatedApis: [{name: a, removedIn: '1.36'}]", "API/a", "", "c0; c1=1.36.3")]
    public void Report_of_a_machine_blocks(string report, string names, string spec = "", string machines = "c0; w0") =>
        Assert.Equal(names, Seen(spec, machines).WithHost("c0", $"status: {{{report}}}").Forecast().Blockers.Names());

    [Theory]
    [InlineData("etcd: v3.6.16", "c0 etcd=3.5.35 --proxy-dial-timeout=1 --enable-v2x=1 --debug=1", "Flag/etcd/proxy-dial-timeout")]
    [InlineData("etcd: v3.6.16", "c0 --enable-v2=1 etcd=3.5.35", ""), InlineData("", "c0 etcd=3.5.35 --feature-gates=KubeletPSI=false", "")]
    [InlineData("", "c0 --feature-gates=A=true,_KubeletPSI=false", "FeatureGate/kube-apiserver/KubeletPSI")]
    [InlineData("version: v1.35.4", "c0; w0=1.34.3 --pod-infra-container-image=a kubeadm=1.34.3", "")]
    [InlineData("containerd: v2.4.2", "c0; w0 containerd=2.3.2 --deprecation.a=removed_in_containerd_v2.4", "Deprecation/containerd/a")]
    [InlineData("containerd: v2.4.2", "c0; w0 containerd=2.3.2 --config.bin_dirs=true; w1 containerd=1.7.28", "Containerd/v1.7")]
    public void Setting_blocks_only_the_program_that_loses_it_on_the_way(string spec, string machines, string names) =>
        Assert.Equal(names, Seen(spec, machines).Forecast().Blockers.Names());

    [Theory, InlineData("", "Node/w1"), InlineData("maxUnavailable: 2", ""), InlineData("hosts: [c0]", "")]
    public void Node_that_is_down_blocks_if_no_further_one_may_be(string spec, string names) =>
        Assert.Equal(names, Seen(spec, "c0; w0; w1; w2").WithNode("w1", "status: null").Forecast().Blockers.Names());

    [Theory, InlineData("api/all=true", "", "api/all"), InlineData("api/beta=true", "", null), InlineData("api/all", "a, b, c, d, e", null)]
    [InlineData("api/beta=true", "a, b, c, d, e, f, g", "e and 2")]
    public void Removed_api_names_five_callers_or_the_flag_that_may_call_it(string config, string callers, string? named)
    {
        var seen = Seen("", $"c0 --runtime-config={config}; c1 --runtime-config=v1; c2")
            .WithHost("c2", $"status: {{deprecatedApis: [{{name: x, removedIn: '1.36', callers: [{callers}]}}]}}");

        Assert.Equal(named ?? "", Regex.Match(Assert.Single(seen.Forecast().Blockers).Message, @"api/all|\be and -?\d").Value);
    }

    [Theory]
    [InlineData("", "c0; w0; w1; w2", 30 + 9), InlineData("maxUnavailable: 2", "c0; w0; w1; w2", 30 + 6)]
    [InlineData("maxUnavailable: 2", "c0; w0; w1; w2; w3", 30 + 6), InlineData("", "c0 kube-scheduler=1.35.4; c1", 90 + 3 + 90)]
    [InlineData("", $"c0 {Quick}; c1 {Quick}; c2 {Quick}", 3 * 20)]
    [InlineData("etcd: v3.6.16", $"c0 {Quick} etcd=3.6.15; c1 {Quick} etcd=3.6.15; c2 {Quick}", 30 + 30 + 30 + 20 + 20)]
    public void Time_adds_up_servers_their_pauses_and_rounds_of_workers(string spec, string machines, int seconds) =>
        Assert.Equal(seconds, Seen(spec, machines).Forecast().Seconds);

    [Theory, InlineData("", true), InlineData("trial: {programs: [kube-apiserver]}", false)]
    public void Snapshot_is_announced_unless_a_trial_has_begun(string report, bool isNeeded) =>
        Assert.Equal(isNeeded, Seen().WithHost("c0", $"status: {{{report}}}").Forecast().NeedsSnapshot);

    [Theory]
    [InlineData("etcd: v3.6.16", "Etcd/a Etcd/b"), InlineData("etcd: v3.6.16, hosts: [c0, b]", "Etcd/b"), InlineData("hosts: [a]", "")]
    [InlineData("etcd: v3.6.16, acknowledge: [Etcd/b]", "Etcd/a")]
    public void Unlisted_etcd_blocks_an_upgrade_of_etcd_that_covers_its_machine(string spec, string names) =>
        Assert.Equal(names, UpgradeBlockers.Etcd(Seen(spec).Upgrade.Spec, ["a", "b"]).Names());

    [Theory, InlineData("Other", "Edited/etcd/c0"), InlineData("Edited/etcd/c0", "")]
    public void Edit_stops_a_restart_until_it_is_acknowledged(string acknowledged, string names)
    {
        var seen = Seen($"etcd: v3.6.16, acknowledge: [{acknowledged}]").WithHost("c0", $"status: {{{Edited}}}");

        Assert.Equal(names, UpgradeBlockers.Edits(seen.Upgrade.Spec, seen.Hosts).Names());
    }

    [Fact]
    public void Removed_api_blocks_once_with_the_callers_that_any_apiserver_has_seen()
    {
        var seen = Seen("", "c0; c1").WithHost("c0", Calls("ann, bob")).WithHost("c1", Calls("bob, cid"));

        Assert.EndsWith(" ann, bob, cid", Assert.Single(seen.Forecast().Blockers).Message, StringComparison.Ordinal);

        static string Calls(string callers) => $"status: {{deprecatedApis: [{{name: x, removedIn: '1.36', callers: [{callers}]}}]}}";
    }

    [Theory, InlineData("a b c d e a", "a, b, c, d, e$"), InlineData("a b c d e f", "a, b, c, d, e [a-z]+ 1 ")]
    public void List_has_five_different_names_and_counts_the_rest(string names, string listed) =>
        Assert.Matches("^" + listed, UpgradeBlockers.List(names.Split(' ')));

    [Theory, InlineData(1, 400), InlineData(2, 200), InlineData(3, 200)]
    public void Workers_that_are_drained_together_share_the_grace_period(int atOnce, int seconds)
    {
        var seen = Seen($"maxUnavailable: {atOnce}", "c0; w0; w1; w2; w3");
        var pods = seen.Nodes.Select(node => PodOn(node.Metadata.Name, node.Metadata.Name));

        Assert.Equal(seconds, seen.Forecast([.. pods.Select(pod => pod.With("spec: {terminationGracePeriodSeconds: 100}"))]).GraceSeconds);
    }
}
