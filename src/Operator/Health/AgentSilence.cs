using Daytwo.Crds;
using Daytwo.Operator.Hosts;

namespace Daytwo.Operator.Health;

/// <summary>How the last sign of life of a machine's agent stands to the clock.</summary>
internal enum Hearing
{
    Heard,
    Silent,
    NeverReported,
    ClockAhead,
    ClockBehind,

    /// <summary>The API is down, so no agent can be heard.</summary>
    NoApi,
}

/// <summary>The one answer to whether an agent is heard.</summary>
internal static class AgentSilence
{
    /// <summary>Reasons of the conditions Reporting and Ready.</summary>
    public const string Silent = "Silent", ClockAhead = "ClockAhead", ClockBehind = "ClockBehind";

    /// <summary>By how much two clocks may differ.</summary>
    public static readonly TimeSpan ClockTolerance = TimeSpan.FromSeconds(30);

    /// <returns>With its last sign of life.</returns>
    public static (Hearing Hearing, DateTimeOffset? HeardAt) Hear(Host host, DateTimeOffset? beat, bool hasOperator, DateTimeOffset now)
    {
        if (Of(host, beat) is not var (heard, deadline))
        {
            return (Hearing.NeverReported, null);
        }

        // The operator's mark stands in for a heartbeat that was not read.
        var isMarked = beat is null && hasOperator && HostDecisions.IsMarkedSilent(host);
        if (deadline > now && !isMarked)
        {
            return (heard > now + ClockTolerance ? Hearing.ClockAhead : Hearing.Heard, heard);
        }

        // The operator sees each heartbeat arrive, so it can tell a slow clock from silence.
        var isBehind = hasOperator
            && host.Status.Conditions?.Any(one => one is { Type: ConditionTypes.Reporting, Status: "False", Reason: ClockBehind }) == true;
        return (isBehind ? Hearing.ClockBehind : Hearing.Silent, heard);
    }

    /// <param name="beat">When the agent last renewed its Lease; null when it has none, as agents of earlier releases.</param>
    /// <returns>Its last sign of life, and when it is silent without another; null when it has never reported.</returns>
    public static (DateTimeOffset Heard, DateTimeOffset Deadline)? Of(Host host, DateTimeOffset? beat)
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
