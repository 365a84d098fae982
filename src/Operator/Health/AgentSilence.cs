using Daytwo.Crds;
using Daytwo.Operator.Hosts;

namespace Daytwo.Operator.Health;

/// <summary>How the last sign of life of a machine's agent stands to the clock.</summary>
public enum Hearing
{
    Heard,
    Silent,
    NeverReported,
    ClockAhead,
    ClockBehind,

    /// <summary>The API is down, so no agent can be heard.</summary>
    NoApi,
}

/// <param name="At">The last report or heartbeat, by the machine's clock.</param>
public sealed record SignOfLife(Hearing Hearing, DateTimeOffset? At)
{
    /// <summary>When the answer changes without a further sign; null when it does not.</summary>
    public DateTimeOffset? HoldsUntil { get; init; }
}

/// <summary>The one answer to whether an agent is heard.</summary>
public static class AgentSilence
{
    /// <summary>Reasons of the conditions Reporting and Ready.</summary>
    public const string Silent = "Silent", ClockAhead = "ClockAhead", ClockBehind = "ClockBehind";

    /// <summary>By how much two clocks may differ.</summary>
    public static readonly TimeSpan ClockTolerance = TimeSpan.FromSeconds(30);

    /// <summary>For all but the operator's watch of heartbeats, whose conditions are evidence while an operator runs.</summary>
    public static SignOfLife Hear(Host host, DateTimeOffset? beat, bool hasOperator, DateTimeOffset now)
    {
        var sign = Judge(host, beat, beatSeenAt: null, now);
        // The operator's mark stands in for a heartbeat that was not read.
        var isMarked = beat is null && hasOperator && HostDecisions.IsMarkedSilent(host);
        if (sign.Hearing == Hearing.NeverReported || (sign.Hearing != Hearing.Silent && !isMarked))
        {
            return sign;
        }

        var isBehind = hasOperator
            && host.Status.Conditions?.Any(one => one is { Type: ConditionTypes.Reporting, Status: "False", Reason: ClockBehind }) == true;
        return new SignOfLife(isBehind ? Hearing.ClockBehind : Hearing.Silent, sign.At);
    }

    /// <summary>By the report, the heartbeat and the clock alone.</summary>
    /// <param name="beatSeenAt">When the caller saw the heartbeat arrive. Only that tells a slow clock from silence.</param>
    public static SignOfLife Judge(Host host, DateTimeOffset? beat, DateTimeOffset? beatSeenAt, DateTimeOffset now)
    {
        if (LastSign(host, beat) is not var (heard, deadline))
        {
            return new SignOfLife(Hearing.NeverReported, null);
        }

        if (heard > now + ClockTolerance)
        {
            return new SignOfLife(Hearing.ClockAhead, heard) { HoldsUntil = heard };
        }

        var nextBeat = beatSeenAt + Kinds.HeartbeatDuration;
        if (beatSeenAt - beat > ClockTolerance && nextBeat > now)
        {
            return new SignOfLife(Hearing.ClockBehind, heard) { HoldsUntil = nextBeat };
        }

        return deadline > now ? new SignOfLife(Hearing.Heard, heard) { HoldsUntil = deadline } : new SignOfLife(Hearing.Silent, heard);
    }

    /// <param name="beat">When the agent last renewed its Lease; null when it has none, as agents of earlier releases.</param>
    /// <returns>Its last sign of life, and when it is silent without another; null when it has never reported.</returns>
    private static (DateTimeOffset Heard, DateTimeOffset Deadline)? LastSign(Host host, DateTimeOffset? beat)
    {
        if (host.Status.ReportedAt is not { } reported)
        {
            return null;
        }

        var reportDeadline = reported + HostOrders.ReportTimeout;
        if (beat is not { } beaten || !Beats(host, beaten))
        {
            return (reported, reportDeadline);
        }

        // An agent that beats and cannot report is silent, too: plans depend on its reports.
        var heard = beaten > reported ? beaten : reported;
        return heard < reportDeadline - Kinds.HeartbeatDuration ? (heard, heard + Kinds.HeartbeatDuration) : (reported, reportDeadline);
    }

    /// <summary>
    /// Whether the agent keeps up its Lease, and with it the findings in its Host. One that has reported after its Lease ran out does not,
    /// as after a return to an earlier release.
    /// </summary>
    public static bool Beats(Host host, DateTimeOffset? beat) =>
        host.Status.Health is not null && beat is not null && !(host.Status.ReportedAt - beat > Kinds.HeartbeatDuration);
}
