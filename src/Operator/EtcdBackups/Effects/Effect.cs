using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.EtcdBackups.Observation;

namespace Daytwo.Operator.EtcdBackups.Effects;

/// <summary>The one thing that a decision may ask for besides writing its status. Each can be repeated without harm.</summary>
internal abstract record Effect
{
    private Effect()
    {
    }

    /// <summary>Starts an attempt of a run. The status already names it.</summary>
    public sealed record StartRun(string Id, int Attempt, DateTimeOffset? ScheduledTime) : Effect
    {
        /// <summary>Whether somebody waits for it. A scheduled run can serve a request, too.</summary>
        public bool IsRequested { get; init; }

        public string? Generation { get; init; }
    }

    /// <summary>Cancels the running attempt, which then fails with this reason.</summary>
    public sealed record CancelRun(string Id, string Reason, string Message) : Effect;

    /// <summary>Checks from now on whether etcd, the key and the store of the present spec can be reached.</summary>
    public sealed record WatchReach : Effect;

    /// <summary>Calls the URL of spec.ping, to say that this run has succeeded.</summary>
    public sealed record Ping(string Id, int Attempt) : Effect;

    /// <summary>Lists the store.</summary>
    public sealed record RefreshInventory : Effect;

    /// <summary>Deletes stored copies, each only if it is still the copy decided on, and may still go.</summary>
    public sealed record DeleteStored(IReadOnlyList<StoredSnapshot> Copies) : Effect;

    /// <summary>Creates or corrects the EtcdSnapshot of a stored copy.</summary>
    public sealed record UpsertSnapshot(StoredSnapshot Copy, string Location) : Effect;

    /// <summary>Deletes the EtcdSnapshot of a copy that is gone.</summary>
    public sealed record DeleteSnapshot(string Name, Precondition Precondition) : Effect;

    /// <summary>Follows the changes of etcd from now on, as the present spec says.</summary>
    public sealed record Record : Effect;

    public sealed record StopRecording : Effect;

    /// <summary>Deletes all stored changes of the object, except for locked ones.</summary>
    public sealed record DeleteChanges : Effect;

    public sealed record AddFinalizer : Effect;

    public sealed record RemoveFinalizer : Effect;
}
