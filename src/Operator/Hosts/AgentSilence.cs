using Daytwo.Crds;

namespace Daytwo.Operator.Hosts;

/// <summary>When an agent counts as silent. The operator and <c>daytwo status</c> judge alike.</summary>
internal static class AgentSilence
{
    /// <summary>Reasons of the conditions Reporting and Ready.</summary>
    public const string Silent = "Silent", ClockAhead = "ClockAhead", ClockBehind = "ClockBehind";

    /// <summary>By how much two clocks may differ.</summary>
    public static readonly TimeSpan ClockTolerance = TimeSpan.FromSeconds(30);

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
