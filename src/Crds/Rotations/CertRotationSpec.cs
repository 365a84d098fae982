using Daytwo.Crds.Hosts;
using Daytwo.Crds.Schema;

namespace Daytwo.Crds.Rotations;

/// <summary>Which certificates to renew, and when.</summary>
[Rule(
    "!self.distrustOld || has(self.authority) || (has(self.key) && self.key == 'ServiceAccounts')",
    "distrustOld needs authority, or key: ServiceAccounts. An old encryption key goes by itself when nothing needs it",
    FieldPath = ".distrustOld")]
[Rule("!self.distrustOld || !self.undo", "distrustOld and undo exclude each other: keep one", FieldPath = ".undo")]
[Rule("!self.undo || has(self.authority) || has(self.key)", "undo needs authority or key: only their replacement can be undone", FieldPath = ".undo")]
[Rule("!has(self.authority) || !has(self.key)", "authority and key exclude each other: create a CertRotation for each", FieldPath = ".key")]
[Rule("!has(self.key) || !has(self.hosts)", "all apiservers share a key: leave out hosts", FieldPath = ".hosts")]
[Rule(
    "!(has(self.renewLegacyTokens) || has(self.published)) || (has(self.key) && self.key == 'ServiceAccounts')",
    "renewLegacyTokens and published need key: ServiceAccounts",
    FieldPath = ".key")]
[Rule(
    "has(self.key) == has(oldSelf.key) && (!has(self.key) || self.key == oldSelf.key)",
    "key cannot be changed: create another CertRotation",
    FieldPath = ".key")]
[Rule(
    "has(self.authority) == has(oldSelf.authority) && (!has(self.authority) || self.authority == oldSelf.authority)",
    "authority cannot be changed: create another CertRotation",
    FieldPath = ".authority")]
public sealed record CertRotationSpec
{
    /// <summary>
    /// Replaces this CA once, and renews everything it signed. The CertRotation does nothing else, and can be deleted once Complete.
    /// </summary>
    public AuthorityName? Authority { get; init; }

    /// <summary>
    /// Replaces this key once, and drops the old key when nothing uses it. The CertRotation does nothing else, and can be deleted once
    /// Complete.
    /// </summary>
    public KeyName? Key { get; init; }

    /// <summary>Secrets with legacy tokens, as NAMESPACE/NAME, that get a new token. Their old tokens stop working at once.</summary>
    [Length(1, 100), ItemLength(3, 320), ListType("set")]
    public IReadOnlyList<string>? RenewLegacyTokens { get; init; }

    /// <summary>Confirms that you have published status.key.jwks. Needed only if the token issuer is not the API itself.</summary>
    public bool? Published { get; init; }

    /// <summary>
    /// Stops trusting the old CA: certificates that it signed, such as in kubeconfigs, stop working. Until then both CAs are trusted, so
    /// that outside clients can get new certificates. Also drops a leaked service account key without waiting for status.key.users.
    /// </summary>
    [Default]
    public bool DistrustOld { get; init; }

    /// <summary>Rolls back to the previous CA or key, while all machines still trust it.</summary>
    [Default]
    public bool Undo { get; init; }

    /// <summary>Renews a certificate after this percentage of its lifetime.</summary>
    [Default, Range(1, 95)]
    public long RenewAfterPercent { get => field == 0 ? 66 : field; init; }

    /// <summary>Once this time has come, renews every certificate issued before it, for example after a key has leaked.</summary>
    public DateTimeOffset? RenewIssuedBefore { get; init; }

    /// <summary>
    /// How long new certificates are valid, such as 90d; never longer than their CA. Defaults to a year. Less than a day stalls the
    /// rotation, unless the machines allow it.
    /// </summary>
    [Duration]
    [Rule(NoMonths.Rule, NoMonths.Message, Computed = true, OptionalOldSelf = true)]
    // CEL knows no days: they count once as hours and once as nothing, which leaves 24 hours for each.
    [Rule(
        "24 * duration(self.replace('d', 'h')).getSeconds() - 23 * duration(self.replace('d', 'ns')).getSeconds() >= 600",
        @"'\'' + self + '\' is too short: write at least 1d, or 0h10m if the machines allow it'",
        Computed = true)]
    public TimeSpan? Validity { get; init; }

    /// <summary>
    /// Maintenance window for starting renewals; by default, any time. Ignored while a certificate is in the last tenth of its lifetime.
    /// </summary>
    public MaintenanceWindow? Window { get; init; }

    /// <summary>Limits the rotation to these Hosts. Defaults to all.</summary>
    [Length(1, 1000), ItemLength(1, 253), ListType("set")]
    public IReadOnlyList<string>? Hosts { get; init; }

    /// <summary>Starts nothing new; work in progress finishes.</summary>
    [Default]
    public bool Paused { get; init; }

    /// <summary>
    /// Approve: approves kubelets' requests for serving certificates that have the machine's own name and address, and denies the rest.
    /// Ignore: leaves the requests to another approver.
    /// </summary>
    [Default]
    public KubeletRequests KubeletRequests { get; init; }
}

/// <summary>What happens to requests for certificates that kubelets make themselves.</summary>
public enum KubeletRequests
{
    /// <summary>They are approved or denied.</summary>
    Approve,

    /// <summary>They are left to others.</summary>
    Ignore,
}
