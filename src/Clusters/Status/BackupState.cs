using System.Text.Json.Serialization;
using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.EtcdBackups.Decisions;
using Daytwo.Operator.EtcdClients;

namespace Daytwo.Status;

/// <summary>What <c>daytwo status</c> reports about one EtcdBackup.</summary>
public sealed record BackupState(
    string Name,
    string? Schedule,
    bool Suspended,
    string Ready,
    string PromiseMet,
    DateTimeOffset? LastSuccess,
    long? Revision,
    DateTimeOffset? NextRun,
    int? Snapshots,
    string? Store)
{
    /// <summary>If a run has not started this long after its time, the operator is probably not running.</summary>
    private static readonly TimeSpan Late = TimeSpan.FromMinutes(5);

    /// <summary>What is wrong with a cluster that could have backups and has none.</summary>
    public static Concern NoBackup { get; } =
        new(Concern.Cluster, "backups", "There is no EtcdBackup: this cluster is not backed up", "kubectl explain etcdbackup.spec")
        {
            Reason = ConcernReasons.NoBackup,
        };

    /// <param name="hasOperator">False when no operator keeps the conditions up.</param>
    public static BackupState Of(EtcdBackup backup, DateTimeOffset now, bool hasOperator = true)
    {
        var status = backup.Status;
        var (promiseMet, tooOld) = BackupPromise.Of(backup, Value(backup, ConditionTypes.RpoMet), hasOperator, now);
        // The operator does not keep up the conditions of a backup that it cannot read.
        var isReadable = backup.Metadata.Unreadable is null;
        var isKnown = isReadable && (hasOperator || Value(backup, ConditionTypes.Complete) == "True");
        return new BackupState(
            backup.Metadata.Name,
            backup.Spec.Schedule ?? (isReadable ? null : "unknown"),
            backup.Spec.Suspend,
            isKnown ? Value(backup, ConditionTypes.Ready) : "Unknown",
            isReadable ? promiseMet : "Unknown",
            status.LastSuccess?.CompletedAt,
            status.LastSuccess?.Revision,
            status.NextRunTime,
            status.Snapshots?.Count,
            status.Store)
        {
            Concern = ConcernOf(backup, tooOld, now),
        };
    }

    /// <summary>Whether nobody needs to act: it is ready, its newest backup is recent enough, and nothing is degraded.</summary>
    public bool Good => Ready == "True" && Problem is null;

    /// <summary>Named as the column and the condition are.</summary>
    public string RpoMet => PromiseMet;

    /// <summary>What needs a person; null when nothing does.</summary>
    public string? Problem => Concern?.Problem;

    [JsonIgnore]
    public Concern? Concern { get; private init; }

    private static string Value(EtcdBackup backup, string type) => Find(backup, type)?.Status ?? "Unknown";

    /// <param name="tooOld">What the clock says of the promise; null when it is kept.</param>
    /// <returns>The gravest; null when there is none.</returns>
    private static Concern? ConcernOf(EtcdBackup backup, string? tooOld, DateTimeOffset now)
    {
        if (Find(backup, ConditionTypes.Ready) is not { } ready)
        {
            return About(backup, Fault("NotObserved", "no operator has processed it yet; check that 'daytwo operator' is running"));
        }

        if (backup.Status.NextRunTime is { } next && now - next > Late)
        {
            return About(backup, Fault("OperatorSilent", $"the run of {next:u} has not started; check that 'daytwo operator' is running", next));
        }

        Condition?[] faults =
        [
            ready.Status != "True" ? ready : null,
            Find(backup, ConditionTypes.RpoMet) is { Status: "False" } promise ? promise : null,
            tooOld is null ? null : Fault("BackupTooOld", tooOld),
            // The machines show whether a restore waits for 'daytwo resume'. The condition outlasts that by up to a minute.
            Find(backup, ConditionTypes.Degraded) is { Status: "True", Reason: not Reasons.ClusterRestored } degraded ? degraded : null,
        ];
        if (faults.OfType<Condition>().FirstOrDefault() is not { } fault)
        {
            return FailedDrill(backup);
        }

        // The remedy is part of the finding, because it is still needed when a cause has passed.
        var finding = RemedyOf(backup, fault) is { } remedy ? fault with { Message = $"{fault.Message.TrimEnd('.')}. {remedy}" } : fault;
        var waitsForRun = ready.Status == "True";
        return waitsForRun && backup.Spec.Suspend ? Suspension(About(backup, finding), "No run starts") : About(backup, finding);
    }

    /// <summary>A fault that only the next run can end stays for as long as runs are suspended.</summary>
    private static Concern Suspension(Concern concern, string consequence) => concern with
    {
        Advice = $". {consequence} while the backup is suspended",
        Command = Remedies.SwitchOff(nameof(EtcdBackup), concern.Name, "suspend"),
    };

    private static Concern? FailedDrill(EtcdBackup backup)
    {
        if (backup.Status.LastDrill is not { Result: RunResult.Failed } drill)
        {
            return null;
        }

        var fault = Fault("DrillFailed", $"{drill.Snapshot} failed its restore test: {drill.Message}", drill.CompletedAt);
        var concern = About(backup, fault) with { Machines = drill.Host is { } host ? [host] : [] };
        if (backup.Spec.Suspend)
        {
            return Suspension(concern, "No test runs");
        }

        return concern with { Advice = drill.NextTryAt is { } again ? $"; the next try is at {again:u}, or as soon as the spec changes" : "" };
    }

    /// <summary>It has the reason of the fault, so that a grave one is announced although a slight one was before it.</summary>
    private static Concern About(EtcdBackup backup, Condition fault) =>
        Concern.Quoting(nameof(EtcdBackup), backup.Metadata.Name, fault, $"{fault.Reason}: ") with { Reason = fault.Reason };

    /// <summary>What ends a fault that does not pass by itself, where the operator's message does not say so.</summary>
    private static string? RemedyOf(EtcdBackup backup, Condition fault)
    {
        if (Value(backup, ConditionTypes.Failed) == "True")
        {
            return $"This one-off has given up: remove it with 'kubectl delete etcdbackup {backup.Metadata.Name}'";
        }

        var isOfInstall = backup.Spec.Source.Endpoints?.ClientCertificateSecret?.Name == EtcdClientDecisions.SecretName;
        return fault.Reason == "CertificateRejected" && isOfInstall
            ? "After a change of etcd's CA, 'daytwo install --spec cluster.yaml' renews the certificate"
            : null;
    }

    private static Condition? Find(EtcdBackup backup, string type) => backup.Status.Conditions?.FirstOrDefault(c => c.Type == type);

    private static Condition Fault(string reason, string message, DateTimeOffset? since = null) =>
        new() { Reason = reason, Message = message, LastTransitionTime = since };
}
