using Daytwo.Crds.Schema;

namespace Daytwo.Crds.Hosts;

/// <summary>What the agent should do: exactly one thing.</summary>
[Rule(
    "[has(self.restart), has(self.swap), has(self.upgrade), has(self.renew), has(self.authority), has(self.reboot), has(self.plugins), has(self.drill), has(self.defragment), has(self.key), has(self.system), has(self.findPatch), has(self.rehearse), has(self.trial), has(self.migrateFor), has(self.coreDNS), has(self.trySettings)].filter(given, given).size() == 1",
    "give exactly one of restart, swap, upgrade, renew, authority, reboot, plugins, drill, defragment, key, system, findPatch, rehearse, trial, migrateFor, coreDNS, trySettings")]
public sealed record HostTaskSpec
{
    /// <summary>Restarts a service, and waits until it works.</summary>
    public RestartOrder? Restart { get; init; }

    /// <summary>Swaps a service's binaries, and rolls back if the service fails.</summary>
    public SwapOrder? Swap { get; init; }

    /// <summary>Installs another release of a service, and rolls back if the service fails.</summary>
    public UpgradeOrder? Upgrade { get; init; }

    /// <summary>Renews certificates that services of the host use.</summary>
    public RenewOrder? Renew { get; init; }

    /// <summary>A step in replacing a CA.</summary>
    public AuthorityOrder? Authority { get; init; }

    /// <summary>A step in replacing the service account key or the encryption key.</summary>
    public KeyOrder? Key { get; init; }

    /// <summary>Installs a release of the CNI plugins.</summary>
    public PluginOrder? Plugins { get; init; }

    /// <summary>A step in updating the operating system.</summary>
    public SystemOrder? System { get; init; }

    /// <summary>Looks up the newest patch release of Kubernetes.</summary>
    public FindPatchOrder? FindPatch { get; init; }

    /// <summary>Reboots the machine, unless etcd would lose its quorum.</summary>
    public RebootOrder? Reboot { get; init; }

    /// <summary>Restores an etcd snapshot next to the cluster, as a test.</summary>
    public DrillOrder? Drill { get; init; }

    /// <summary>Starts the kube-apiserver of another release on an etcd snapshot, cut off from the cluster.</summary>
    public RehearseOrder? Rehearse { get; init; }

    /// <summary>Checks whether later releases accept the running programs' flags and configuration.</summary>
    public SettingsOrder? TrySettings { get; init; }

    /// <summary>A step in the trial of a minor release.</summary>
    public TrialOrder? Trial { get; init; }

    /// <summary>Writes stored objects again in their current version, before an upgrade to this release.</summary>
    [Length(1, 30)]
    [Rule(ReleaseRule.Expression, ReleaseRule.Message, Computed = true)]
    public string? MigrateFor { get; init; }

    /// <summary>Upgrades the CoreDNS that Daytwo installed to this release.</summary>
    [Length(1, 30)]
    [Rule(ReleaseRule.Expression, ReleaseRule.Message, Computed = true)]
    public string? CoreDNS { get; init; }

    /// <summary>Defragments the host's etcd member.</summary>
    public DefragmentOrder? Defragment { get; init; }

    /// <summary>
    /// The holder of the Lease daytwo-control-plane that ordered the task. Required for control plane services, so that only one stops at a
    /// time.
    /// </summary>
    [Length(1, 253)]
    public string? Holder { get; init; }

    /// <summary>
    /// For upgrades: SHA-256 of release files on other machines, by publisher's URL. The machine requires the same digests, and reports its
    /// own. Empty for the first machine.
    /// </summary>
    public IReadOnlyDictionary<string, string>? Digests { get; init; }

    /// <summary>The Host's restoreEpoch when the task was ordered.</summary>
    [Default, Range(0, 1_000_000_000_000)]
    public long RestoreEpoch { get; init; }
}

/// <summary>A service to restart.</summary>
public sealed record RestartOrder
{
    /// <summary>Its unit, such as kubelet.service; for a static pod its program, as in etcd.pod.</summary>
    [Required, Length(1, 100)]
    [Rule(UnitRule.Expression, UnitRule.Message, Computed = true)]
    public string Unit { get => field ?? ""; init; }
}

/// <summary>A service that gets other versions of its binaries.</summary>
public sealed record SwapOrder
{
    /// <summary>Its unit, such as kubelet.service.</summary>
    [Required, Length(1, 100)]
    [Rule(UnitRule.Expression, UnitRule.Message, Computed = true)]
    public string Unit { get => field ?? ""; init; }

    /// <summary>The binaries. They must have been sent to the machine.</summary>
    [Required, Length(1, 10), ListType("map", "name")]
    public IReadOnlyList<SwappedProgram> Programs { get => field ?? []; init; }
}

/// <summary>CNI plugins. The machine fetches them.</summary>
public sealed record PluginOrder
{
    /// <summary>The release, such as v1.9.0.</summary>
    [Required, Length(1, 30)]
    [Rule(ReleaseRule.Expression, ReleaseRule.Message, Computed = true)]
    public string Version { get => field ?? ""; init; }
}

/// <summary>A machine to restart.</summary>
public sealed record RebootOrder
{
    /// <summary>The Host's status.bootID, so that the machine does not reboot twice.</summary>
    [Required, Length(1, 100)]
    public string BootID { get => field ?? ""; init; }
}

/// <summary>A snapshot to try.</summary>
public sealed record DrillOrder
{
    /// <summary>The snapshot's id in the store.</summary>
    [Required, Length(1, 253)]
    public string Snapshot { get => field ?? ""; init; }

    /// <summary>How to read the snapshot, sealed by the operator for this host.</summary>
    [Required, Length(1, 60_000)]
    public string Sealed { get => field ?? ""; init; }
}

/// <summary>An etcd member that defragments its database.</summary>
public sealed record DefragmentOrder
{
    /// <summary>The Host's status.etcd.memberID, so that no other member is defragmented.</summary>
    [Required, Length(1, 16)]
    public string MemberID { get => field ?? ""; init; }
}

/// <summary>A service that gets its binaries from another release. The machine fetches them.</summary>
public sealed record UpgradeOrder
{
    /// <summary>Its unit, such as kubelet.service.</summary>
    [Required, Length(1, 100)]
    [Rule(UnitRule.Expression, UnitRule.Message, Computed = true)]
    public string Unit { get => field ?? ""; init; }

    /// <summary>The release to install, such as v1.36.3 for kubelet.</summary>
    [Required, Length(1, 30)]
    [Rule(ReleaseRule.Expression, ReleaseRule.Message, Computed = true)]
    public string Version { get => field ?? ""; init; }
}

/// <summary>Certificates to renew, one after the other.</summary>
public sealed record RenewOrder
{
    /// <summary>Certificate paths, as in the Host's status.certificates.</summary>
    [Required, Length(1, 50), ItemLength(1, 500), ListType("set")]
    public IReadOnlyList<string> Certificates { get => field ?? []; init; }

    /// <summary>Validity of new certificates, such as 90d: from the machine's minimum to the end of their CA. Defaults to a year.</summary>
    [Duration]
    public TimeSpan? Validity { get; init; }
}

/// <summary>
/// A step in replacing a CA. The host takes it only if the current CA has signed the new one.
/// </summary>
[Rule("self.step != 'Receive' || has(self.sealed)", "Receive needs sealed, as another control plane machine's task reported it")]
[Rule("self.step != 'Trust' || has(self.certificates)", "Trust needs certificates: all that the host should trust")]
[Rule("self.step != 'Sign' || has(self.signer)", "Sign needs signer: the CA that should sign, named as in signedBy")]
public sealed record AuthorityOrder
{
    /// <summary>Which CA is replaced.</summary>
    [Required]
    public AuthorityName Name { get; init; }

    /// <summary>What to do.</summary>
    [Required]
    public AuthorityStep Step { get; init; }

    /// <summary>For Prepare: agent certificates (PEM) of the other control plane machines, by host. The key is sealed for each.</summary>
    public IReadOnlyDictionary<string, string>? Receivers { get; init; }

    /// <summary>For Receive: the key, sealed for this host by another control plane machine.</summary>
    [Length(1, 10_000)]
    public string? Sealed { get; init; }

    /// <summary>For Trust: exactly the CA certificates to trust, PEM.</summary>
    [Length(1, 3), ItemLength(1, 10_000)]
    public IReadOnlyList<string>? Certificates { get; init; }

    /// <summary>For Trust: the new CA's certificate, signed by the current CA, PEM.</summary>
    [Length(1, 10_000)]
    public string? Cross { get; init; }

    /// <summary>For Sign: the CA that should sign, named as in signedBy.</summary>
    [Length(16, 16)]
    public string? Signer { get; init; }
}

/// <summary>The steps in replacing a CA.</summary>
public enum AuthorityStep
{
    /// <summary>A control plane machine creates the new CA, and seals its key for the others.</summary>
    Prepare,

    /// <summary>A control plane machine takes the key that another one sealed.</summary>
    Receive,

    /// <summary>The host trusts other CAs.</summary>
    Trust,

    /// <summary>A control plane machine signs with another CA.</summary>
    Sign,
}

/// <summary>A version of a binary.</summary>
public sealed record SwappedProgram
{
    /// <summary>Such as kubelet.</summary>
    [Required, Length(1, 100)]
    public string Name { get => field ?? ""; init; }

    /// <summary>SHA-256 of the file, in hexadecimal.</summary>
    [Required, Length(64, 64)]
    [Rule("self.matches('^[0-9a-f]{64}$')", "sha256 is 64 hexadecimal digits, as sha256sum prints them")]
    public string Sha256 { get => field ?? ""; init; }
}

internal static class ReleaseRule
{
    public const string Expression = "self.matches('^v[0-9]+[.][0-9]+[.][0-9]+$')";
    public const string Message = @"'\'' + self + '\' is not a release: write it in full, such as v1.36.3'";
}

internal static class UnitRule
{
    public const string Expression = @"self.matches('^[A-Za-z0-9_.@-]+[.](service|pod)$')";
    public const string Message = @"'\'' + self + '\' is not the unit of a service: write it with its ending, such as kubelet.service'";
}
