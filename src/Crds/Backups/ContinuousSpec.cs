using Daytwo.Crds.Schema;

namespace Daytwo.Crds.Backups;

/// <summary>Stores every change between two snapshots, so that any moment can be restored.</summary>
public sealed record ContinuousSpec
{
    /// <summary>How often changes are stored, from 1s to 5m. A disaster loses the changes not yet stored. Defaults to 10s.</summary>
    [Duration(Minimum = "1s", Maximum = "5m")]
    public TimeSpan? Interval { get; init; }

    /// <summary>
    /// How far back any moment can be restored, such as 36h and at least 2h. Overrides spec.retention for the snapshots and changes
    /// needed. Defaults to 7d.
    /// </summary>
    [Duration(AllowDays = true)]
    [Rule(RetentionRules.IsLongEnough, RetentionRules.IsLongEnoughMessage, Computed = true, OptionalOldSelf = true)]
    public TimeSpan? Keep { get; init; }
}
