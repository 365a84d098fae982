using Daytwo.Backup.Manifests;
using Daytwo.Storage;

namespace Daytwo.Backup;

/// <summary>How a backup ended.</summary>
public abstract record BackupOutcome
{
    private BackupOutcome()
    {
    }

    /// <param name="AlreadyDone">True when a finished backup of this id was found and nothing was done.</param>
    public sealed record Succeeded(SnapshotManifest Manifest, bool AlreadyDone) : BackupOutcome;

    /// <summary>Nothing was listed.</summary>
    /// <param name="Message">For a person: what failed, where, what to do.</param>
    /// <param name="Store">How the store failed, when it did.</param>
    public sealed record Failed(BackupFailure Reason, string Message, StoreFailure? Store = null) : BackupOutcome
    {
        /// <summary>True when the same request may succeed later without anybody changing anything.</summary>
        public bool IsTransient => Reason switch
        {
            BackupFailure.SourceUnreachable or BackupFailure.SourceInterrupted or BackupFailure.SourceUnfit => true,
            BackupFailure.Store => Store
                is StoreFailure.Unreachable
                    or StoreFailure.Timeout
                    or StoreFailure.Throttled
                    or StoreFailure.Unavailable,
            BackupFailure.SnapshotCorrupt or BackupFailure.VerificationFailed => true,
            _ => false,
        };
    }
}

/// <summary>Why a backup failed. Names are stable: they become reasons of conditions and labels of metrics.</summary>
public enum BackupFailure
{
    /// <summary>No endpoint answered.</summary>
    SourceUnreachable,

    /// <summary>An endpoint answered and refused: certificate, permission.</summary>
    SourceDenied,

    /// <summary>No member may serve: learners, alarms, far behind, no leader.</summary>
    SourceUnfit,

    /// <summary>The stream broke off.</summary>
    SourceInterrupted,

    /// <summary>The bytes do not match etcd's own digest, or are not a snapshot.</summary>
    SnapshotCorrupt,

    /// <summary>The store failed; <see cref="BackupOutcome.Failed.Store"/> says how.</summary>
    Store,

    /// <summary>The data read back from the store is not what was sent. The backup was discarded.</summary>
    VerificationFailed,

    /// <summary>A finished snapshot with this id exists but cannot be trusted: damaged, or not signed with this key.</summary>
    IdTaken,

    /// <summary>No room or no permission for the temporary file that verification needs.</summary>
    Spool,

    /// <summary>No key was given, and the store has encrypted snapshots.</summary>
    KeyMissing,
}
