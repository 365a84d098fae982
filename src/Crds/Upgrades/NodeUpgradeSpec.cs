using Daytwo.Crds.Hosts;
using Daytwo.Crds.Schema;

namespace Daytwo.Crds.Upgrades;

/// <summary>What to upgrade, and how.</summary>
[Rule(
    "(has(self.version) && self.version != '') || has(self.system) || has(self.etcd) || has(self.containerd) || has(self.cniPlugins) || has(self.coreDNS) || self.reboot != 'Never'",
    "there is nothing to do: give version (such as v1.36.3), system or reboot")]
[Rule("!has(self.repeat) || !self.repeat || has(self.window)", "repeat needs a window, which says when each run begins", FieldPath = ".window")]
[Rule(
    "!has(self.repeat) || !self.repeat || !(has(self.etcd) || has(self.containerd) || has(self.cniPlugins) || has(self.coreDNS) || (has(self.version) && self.version.matches('[.].*[.]')))",
    "with a fixed release, repeat would undo later upgrades: write version as v1.36 or leave it out, and leave out etcd, containerd, cniPlugins and coreDNS",
    FieldPath = ".repeat")]
[Rule(
    "!has(self.minReleaseAge) || (has(self.version) && self.version.matches('^v[0-9]+[.][0-9]+$'))",
    "minReleaseAge chooses among patch releases: write version without one, such as v1.36",
    FieldPath = ".minReleaseAge")]
[Rule(
    "!has(self.rehearse) || !self.rehearse || (has(self.version) && self.version != '')",
    "rehearse tries a Kubernetes release: give version, such as v1.37.1",
    FieldPath = ".rehearse")]
[Rule(
    "!(has(self.trial) || has(self.via)) || (has(self.version) && self.version.matches('[.].*[.]') && !has(self.hosts))",
    "trial and via take all machines to another minor release: write version in full, such as v1.37.1, and leave out hosts")]
[Rule("!has(self.trial) || !has(self.etcd)", "a trial cannot undo an upgrade of etcd: give that a NodeUpgrade of its own", FieldPath = ".etcd")]
public sealed record NodeUpgradeSpec
{
    /// <summary>
    /// Kubernetes release of the current or next minor version, such as v1.36.3. The current minor version alone, such as v1.36, means its
    /// newest patch release. If absent, Kubernetes is not upgraded.
    /// </summary>
    [Length(0, 30)]
    [Rule(
        "self.matches('^(v[0-9]{1,9}[.][0-9]{1,9}([.][0-9]{1,9})?)?$')",
        @"'\'' + self + '\' is not a release: write it in full, such as v1.36.3, or v1.36 for its newest patch release'",
        Computed = true)]
    public string Version { get => field ?? ""; init; }

    /// <summary>To cross several minor versions: one release of each intermediate version, oldest first, such as [v1.36.3].</summary>
    [Length(1, 20), ItemLength(1, 30)]
    [Rule("self.all(one, one.matches('^v[0-9]{1,9}[.][0-9]{1,9}[.][0-9]{1,9}$'))", "write each release in full, such as v1.36.3")]
    public IReadOnlyList<string>? Via { get; init; }

    /// <summary>
    /// How long the control plane's new binaries emulate the old minor release while workers wait, such as 24h. Until the trial is
    /// committed, 'daytwo upgrade undo' rolls back without losing data.
    /// </summary>
    [Duration]
    [Rule(NoMonths.Rule, NoMonths.Message, Computed = true, OptionalOldSelf = true)]
    public TimeSpan? Trial { get; init; }

    /// <summary>With a version such as v1.36: skips patch releases younger than this, such as 7d.</summary>
    [Duration(AllowZero = true)]
    [Rule(NoMonths.Rule, NoMonths.Message, Computed = true, OptionalOldSelf = true)]
    public TimeSpan? MinReleaseAge { get; init; }

    /// <summary>Also updates operating system packages, on machines with apt.</summary>
    public SystemSpec? System { get; init; }

    /// <summary>Runs again in every maintenance window.</summary>
    public bool? Repeat { get; init; }

    /// <summary>Also upgrades etcd to this release, such as v3.6.16, before everything else.</summary>
    [Length(1, 30)]
    [Rule(ReleaseRule.Expression, ReleaseRule.Message, Computed = true)]
    public string? Etcd { get; init; }

    /// <summary>Also upgrades containerd on workers to this release, such as v2.4.2, before their kubelet.</summary>
    [Length(1, 30)]
    [Rule(ReleaseRule.Expression, ReleaseRule.Message, Computed = true)]
    public string? Containerd { get; init; }

    /// <summary>Also upgrades the CNI plugins of workers to this release, such as v1.9.0.</summary>
    [Length(1, 30)]
    [Rule(ReleaseRule.Expression, ReleaseRule.Message, Computed = true)]
    public string? CniPlugins { get; init; }

    /// <summary>Also upgrades the CoreDNS that Daytwo installed to this release, such as v1.13.2, after everything else.</summary>
    [Length(1, 30)]
    [Rule(ReleaseRule.Expression, @"'\'' + self + '\' is not a release of CoreDNS: write it with a v and in full, such as v1.13.2'", Computed = true)]
    public string? CoreDNS { get; init; }

    /// <summary>
    /// Whether workers reboot before they are uncordoned; with system or repeat, all other machines too. IfRequired: when the operating
    /// system asks, as after a kernel update.
    /// </summary>
    [Default]
    public UpgradeReboot Reboot { get; init; }

    /// <summary>The upgrade stops when a machine takes longer to reboot. Defaults to 15m.</summary>
    [Duration(Minimum = "30s", Maximum = "1h")]
    public TimeSpan? RebootTimeout { get; init; }

    /// <summary>Limits the upgrade to these Hosts. Defaults to all.</summary>
    [Length(1, 1000), ItemLength(1, 253), ListType("set")]
    public IReadOnlyList<string>? Hosts { get; init; }

    /// <summary>
    /// How many workers may be down at once, including those not Ready: a number or a percentage, such as 10%. Defaults to 1.
    /// </summary>
    [Rule(NumberOrPercent.Rule, NumberOrPercent.Message)]
    public NumberOrPercent? MaxUnavailable { get; init; }

    /// <summary>Workers to upgrade first, as a canary.</summary>
    public CanarySpec? Canary { get; init; }

    /// <summary>
    /// Kubernetes and etcd are upgraded only with a verified snapshot no older than this; an EtcdBackup takes one if needed. Defaults to
    /// 1h. If set, other changes need the snapshot too.
    /// </summary>
    [Duration]
    public TimeSpan? MaxBackupAge { get; init; }

    /// <summary>First tests the new kube-apiserver on a copy of the newest snapshot in S3. Findings become blockers.</summary>
    public bool? Rehearse { get; init; }

    /// <summary>
    /// Blockers to ignore, by their names in status.blockers, such as PodDisruptionBudget/default/db.
    /// </summary>
    [Length(1, 1000), ItemLength(1, 500), ListType("set")]
    public IReadOnlyList<string>? Acknowledge { get; init; }

    /// <summary>
    /// Stops the upgrade, and rolls back a trial, when more probe requests than this fail through the load balancer. By default failures
    /// are only counted.
    /// </summary>
    [Range(0, 1_000_000)]
    public int? MaxFailedRequests { get; init; }

    /// <summary>How workers are drained.</summary>
    public DrainSpec? Drain { get; init; }

    /// <summary>
    /// Maintenance window for starting machines' upgrades; by default, any time. A machine that might reboot must be drained before the
    /// window closes.
    /// </summary>
    public MaintenanceWindow? Window { get; init; }

    /// <summary>Starts no further machine; machines in progress finish.</summary>
    [Default]
    public bool Paused { get; init; }
}

/// <summary>Updates of the operating system.</summary>
public sealed record SystemSpec
{
    /// <summary>
    /// Security: what unattended-upgrades would install, by default also the point releases of the main suite, and versions from sources
    /// whose suite or label has "security" in it. All: whatever apt would upgrade. Both remove old kernels.
    /// </summary>
    [Required]
    public SystemUpdates Updates { get; init; }
}

/// <summary>Which updates are installed.</summary>
public enum SystemUpdates
{
    Security,
    All,
}

/// <summary>Whether machines reboot.</summary>
public enum UpgradeReboot
{
    Never,
    IfRequired,
    Always,
}

/// <summary>Workers to upgrade first, as a canary.</summary>
public sealed record CanarySpec
{
    /// <summary>Names of the canary Hosts. Other workers wait for them.</summary>
    [Required, Length(1, 100), ItemLength(1, 253), ListType("set")]
    public IReadOnlyList<string> Hosts { get => field ?? []; init; }

    /// <summary>How long other workers wait after the canaries, such as 1h, so that you can check and set spec.paused.</summary>
    [Duration]
    public TimeSpan? Soak { get; init; }
}
