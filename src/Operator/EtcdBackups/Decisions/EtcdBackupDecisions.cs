using Daytwo.Crds.Backups.Status;
using Daytwo.Operator.EtcdBackups.Effects;
using Daytwo.Operator.EtcdBackups.Observation;
using Daytwo.Operator.Hosts;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.EtcdBackups.Decisions;

/// <summary>
/// Decides what to do next for an EtcdBackup. Pure: the same observation and time give the same decision, and once a decision has been
/// carried out, the next one asks for nothing more.
/// </summary>
/// <remarks>
/// Guarantees: a run is in the status before it starts; an object never has two attempts at once; the newest verified copy is never deleted
/// while the object exists; every state that needs a person has a reason.
/// </remarks>
internal sealed class EtcdBackupDecisions : IRules<Seen, EtcdBackupStatus, Effect>
{
    public static Decision<EtcdBackupStatus, Effect> Decide(Seen seen, DateTimeOffset wall)
    {
        var draft = new Draft(seen, wall);
        OwnershipDecisions.Remember(draft);
        if (draft.Meta.DeletionTimestamp is not null)
        {
            DeletionDecisions.Apply(draft);
            return draft.Finish();
        }

        var timetable = Timetable.Of(draft.Meta, draft.Spec, draft.Now);
        ScheduleDecisions.Apply(draft, timetable);
        DeletionDecisions.KeepFinalizer(draft);
        ContinuousDecisions.Follow(draft);
        if (draft.IsFree)
        {
            RunDecisions.Apply(draft, timetable);
            PingDecisions.Apply(draft);
            ReachDecisions.Apply(draft);
            StoreDecisions.Apply(draft);
        }

        if (seen.Hold is not null)
        {
            // No event tells of 'daytwo resume', after which a lost snapshot is replaced.
            draft.WakeIn(RestoreHold.PollInterval);
        }

        ContinuousDecisions.Report(draft);
        ConditionDecisions.Apply(draft, timetable);
        return draft.Finish();
    }
}
