using Daytwo.Agent.Machines;
using Daytwo.AgentApi.Joining;
using Daytwo.Cloud.Notices;

namespace Daytwo.Agent.Reporting;

/// <summary>Reports when EC2 is about to take this machine back, so that its pods have the two minutes until then to move.</summary>
internal sealed class SpotWatch(Machine machine, HostReporter reporter)
{
    /// <summary>Whether the machine is an instance that EC2 may take back.</summary>
    public bool IsNeeded => machine.Files.Exists(JoinOrder.SpotFile);

    public async Task Run(CancellationToken ct)
    {
        using var notices = new OwnNotices(new Uri(machine.Files.Read(JoinOrder.SpotFile)!.Trim()), machine.Time);
        reporter.TakenBackAt = await notices.Interruption(ct);
        reporter.Hurry();
    }
}
