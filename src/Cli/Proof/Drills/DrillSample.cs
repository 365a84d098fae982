namespace Daytwo.Cli.Proof.Drills;

/// <summary>One request of a drill as it went.</summary>
/// <param name="Sent">Since the drill began, as <paramref name="Answered"/>.</param>
/// <param name="Bad">Whether the rule forbids it.</param>
/// <param name="Text">What the user saw; empty when it passed.</param>
internal readonly record struct DrillSample(TimeSpan Sent, TimeSpan Answered, bool Bad, DrillVerdict Verdict, string Text)
{
    public bool IsRight => Verdict == DrillVerdict.Right;

    public double Milliseconds => (Answered - Sent).TotalMilliseconds;
}

/// <summary>What an answer was, measured by what the rule says.</summary>
internal enum DrillVerdict
{
    /// <summary>As the rule says, in the rule's words.</summary>
    Right,

    /// <summary>The rule forbids it, and it got through.</summary>
    Gap,

    /// <summary>The rule allows it, and it did not get through.</summary>
    Outage,

    /// <summary>The rule forbids it and it did not get through, but for another reason: the user saw a failure, not the rule.</summary>
    Unjudged,
}
