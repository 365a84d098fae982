using Daytwo.Crds;
using Daytwo.Crds.Admission.Status;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.AdmissionRules.Effects;
using Daytwo.Operator.AdmissionRules.Observation;
using Daytwo.Rules;
using Daytwo.Runtime.Conditions;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.AdmissionRules.Decisions;

/// <summary>A decision while it is made. Each step adds to it, and the first one that needs an effect sets it.</summary>
internal sealed class Draft(Seen seen, AdmissionRule rule, RenderedRule rendered, DateTimeOffset wall)
{
    private const int MessageLength = 1024;
    private readonly List<Notice> _notices = [];
    private DateTimeOffset? _wakeAt;

    public Seen Seen { get; } = seen;

    public AdmissionRule Rule { get; } = rule;

    public RenderedRule Rendered { get; } = rendered;

    public DateTimeOffset Wall { get; } = wall;

    public AdmissionRuleStatus Status { get; set; } = rule.Status;

    public Effect? Effect { get; private set; }

    public void Do(Effect effect) => Effect ??= effect;

    /// <summary>Decides again at this time at the latest.</summary>
    public void WakeAt(DateTimeOffset? at) => _wakeAt = at is null || _wakeAt < at ? _wakeAt : at;

    public void Notify(NoticeLevel level, string reason, string action, string note) =>
        _notices.Add(new Notice(level, reason, action, note));

    public Condition? Find(string type) => Status.Conditions?.FirstOrDefault(condition => condition.Type == type);

    public void Set(string type, bool holds, string reason, string message) =>
        Change(list => list.Set(type, holds ? ConditionStatus.True : ConditionStatus.False, reason, Reported.Cut(message, MessageLength)));

    /// <summary>For conditions that exist only while they are true.</summary>
    public void Toggle(string type, bool holds, string reason, string message)
    {
        if (holds)
        {
            Set(type, true, reason, message);
        }
        else
        {
            Change(list => list.Remove(type));
        }
    }

    public Decision<AdmissionRuleStatus, Effect> Finish() => new(Status, Effect, _wakeAt, _notices);

    private void Change(Func<ConditionList, ConditionList> change) =>
        Status = Status with { Conditions = change(new ConditionList(Status.Conditions, Rule.Metadata.Generation, Wall)).ToList() };
}
