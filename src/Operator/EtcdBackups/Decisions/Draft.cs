using Daytwo.Crds.Backups;
using Daytwo.Crds.Backups.Status;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.EtcdBackups.Effects;
using Daytwo.Operator.EtcdBackups.Observation;
using Daytwo.Operator.Scheduling;
using Daytwo.Runtime.Conditions;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.EtcdBackups.Decisions;

/// <summary>A decision in the making. Each part of the decision adds to it; the first that needs an effect takes it.</summary>
internal sealed class Draft(Seen seen, DateTimeOffset wall)
{
    private const int MessageLength = 1024;
    private readonly List<Notice> _notices = [];
    private DateTimeOffset? _wakeAt;

    public Seen Seen { get; } = seen;

    /// <summary>Now, in whole seconds, as a status can hold it.</summary>
    public DateTimeOffset Now => new(wall.UtcTicks - (wall.UtcTicks % TimeSpan.TicksPerSecond), TimeSpan.Zero);

    public ObjectMeta Meta => Seen.Object.Metadata;

    public EtcdBackupSpec Spec => Seen.Object.Spec;

    public EtcdBackupStatus Status { get; set; } = seen.Object.Status;

    /// <summary>The generation in the store; null while none is known.</summary>
    public string? Generation => Status.Ownership?.Generation;

    /// <summary>Types of the conditions set in this decision.</summary>
    public HashSet<string> Conditioned { get; } = new(StringComparer.Ordinal);

    public Effect? Effect { get; private set; }

    /// <summary>Whether no earlier part of the decision needed the effect.</summary>
    public bool IsFree => Effect is null;

    public void Do(Effect effect) => Effect ??= effect;

    /// <summary>Asks for the next decision after this time, at the latest.</summary>
    public void WakeIn(TimeSpan wait) => WakeAt(wall.AddSafely(wait > TimeSpan.Zero ? wait : TimeSpan.Zero));

    /// <summary>Asks for the next decision at this time, at the latest.</summary>
    public void WakeAt(DateTimeOffset at) => _wakeAt = _wakeAt is { } earlier && earlier <= at ? earlier : at;

    /// <summary>Emits a normal event.</summary>
    public void Report(string action, string reason, string note) => _notices.Add(Notice.Normal(reason, action, note));

    /// <summary>Emits a warning event.</summary>
    public void Warn(string action, string reason, string note) => _notices.Add(Notice.Warning(reason, action, note));

    public Condition? Condition(string type) => Status.Conditions?.FirstOrDefault(c => c.Type == type);

    /// <param name="holds">Null for Unknown.</param>
    public void SetCondition(string type, bool? holds, string reason, string message)
    {
        var status = holds switch { true => ConditionStatus.True, false => ConditionStatus.False, null => ConditionStatus.Unknown };
        var text = message.Length <= MessageLength ? message : message[..(MessageLength - 1)] + "…";
        Conditioned.Add(type);
        Change(list => list.Set(type, status, reason, text));
    }

    public void RemoveCondition(string type) => Change(list => list.Remove(type));

    public Decision<EtcdBackupStatus, Effect> Finish() => new(Status, Effect, _wakeAt, _notices);

    private void Change(Func<ConditionList, ConditionList> change) =>
        Status = Status with { Conditions = change(new ConditionList(Status.Conditions, Meta.Generation, Now)).ToList() };
}
