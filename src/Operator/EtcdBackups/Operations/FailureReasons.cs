using Daytwo.Backup;
using Daytwo.Backup.Sources;
using Daytwo.Kubernetes.Results;
using Daytwo.Operator.EtcdBackups.Decisions;
using Daytwo.Operator.Secrets;
using Daytwo.Storage;

namespace Daytwo.Operator.EtcdBackups.Operations;

/// <summary>Reasons of conditions for everything that can fail. They are stable, because metrics and alerts use them too.</summary>
public static class FailureReasons
{
    public const string InternalError = "InternalError";
    public const string ApiUnreachable = "ApiUnreachable";
    public const string ReachTimeout = "ReachTimeout";

    private const string EtcdUnreachable = "EtcdUnreachable";
    private const string EtcdInterrupted = "EtcdInterrupted";
    private const string NoHealthyMember = "NoHealthyMember";

    /// <summary>The reason and the message for people.</summary>
    public static (string Reason, string Message) Describe(Exception failure) => failure switch
    {
        SecretProblemException e => (e.Reason, e.Message),
        SnapshotSourceException e => (Of(new BackupOutcome.Failed(e.Failure, e.Message)), e.Message),
        StoreException e => (Of(e.Failure), e.Message),
        OperationCanceledException => ("StoreTimeout", "The store did not answer in time."),
        ApiErrorException or IOException => (ApiUnreachable, failure.Message),
        _ => (InternalError, failure.Message),
    };

    public static string Of(BackupOutcome.Failed failed) => failed.Reason switch
    {
        BackupFailure.SourceUnreachable => EtcdUnreachable,
        BackupFailure.SourceDenied => "CertificateRejected",
        BackupFailure.SourceUnfit => NoHealthyMember,
        BackupFailure.SourceInterrupted => EtcdInterrupted,
        BackupFailure.Store when failed.Store is { } store => Of(store),
        BackupFailure.Spool => "SpoolFailed",
        _ => failed.Reason.ToString(),
    };

    public static string Of(StoreFailure failure) => failure switch
    {
        StoreFailure.CredentialsMissing
        or StoreFailure.CredentialsExpired
        or StoreFailure.CredentialsInvalid
        or StoreFailure.ClockSkewed => failure.ToString(),
        StoreFailure.NoSuchBucket => "BucketMissing",
        _ => $"Store{failure}",
    };

    /// <summary>Whether the loss of an etcd member or an apiserver can cause it. That may also cost the operator its Lease.</summary>
    public static bool IsOfControlPlane(string reason) =>
        reason is EtcdUnreachable or EtcdInterrupted or NoHealthyMember or ApiUnreachable or ReachTimeout or Reasons.Interrupted;

    /// <summary>Whether another attempt of the same run cannot succeed, whatever is repaired.</summary>
    public static bool IsFinal(BackupOutcome.Failed failed) => failed.Reason == BackupFailure.IdTaken;
}
