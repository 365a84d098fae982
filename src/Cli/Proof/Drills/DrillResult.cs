namespace Daytwo.Cli.Proof.Drills;

/// <summary>The result of one drill, outlet by outlet.</summary>
internal sealed record DrillResult(string Name, string Title, string How, IReadOnlyList<OutletResult> Outlets);

/// <summary>The results of requests through one outlet. Times are seconds since the fault began.</summary>
/// <param name="HealedAt">When mending began.</param>
/// <param name="EndedAt">When the last request was sent.</param>
/// <param name="Requests">Sent since the fault began.</param>
/// <param name="Gap">Got through though the rule forbids them.</param>
/// <param name="Outage">Did not get through though the rule allows them.</param>
/// <param name="Unjudged">Rightly refused, but with a failure as the reason, not the rule.</param>
/// <param name="RightAgain">Seconds from the fault until verdicts were right while it lasted: 0
/// when none was wrong, null when wrong ones came to the end.</param>
/// <param name="RightAgainAfterHealing">Seconds from the begin of mending until verdicts were right
/// for good: 0 when none was wrong, null when they never were.</param>
/// <param name="Before">Time of answers before the fault.</param>
/// <param name="During">Time of answers to requests sent while it lasted.</param>
/// <param name="Errors">What users saw instead of a verdict, most frequent first.</param>
/// <param name="SliceSeconds">The length of each slice.</param>
internal sealed record OutletResult(
    DrillOutlet Outlet,
    double HealedAt,
    double EndedAt,
    int Requests,
    int Gap,
    int Outage,
    int Unjudged,
    double? RightAgain,
    double? RightAgainAfterHealing,
    DrillLatency Before,
    DrillLatency During,
    IReadOnlyList<DrillError> Errors,
    double SliceSeconds,
    IReadOnlyList<DrillSlice> Slices)
{
    /// <summary>Whether verdicts were right in the end.</summary>
    public bool Recovered => RightAgainAfterHealing is not null;
}

/// <summary>What users saw, and how often.</summary>
/// <param name="Text">One of those that differ only in numbers.</param>
internal sealed record DrillError(string Text, int Count);

/// <summary>Milliseconds from request to answer.</summary>
internal sealed record DrillLatency(double P50, double P99, double Longest);

/// <summary>Requests sent within a short time.</summary>
/// <param name="At">Seconds since the fault began; negative before it.</param>
/// <param name="Milliseconds">The median time of their answers.</param>
internal sealed record DrillSlice(double At, int Right, int Gap, int Outage, int Unjudged, double Milliseconds);
