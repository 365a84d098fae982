using Daytwo.Agent.Procedures.Protocol;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Upkeep;

/// <summary>Whether an alarm keeps etcd from taking writes. Then the API stores no Lease either, and nobody can hold one.</summary>
public static class WriteStop
{
    /// <param name="open">Connects to a machine. Those that do not answer say nothing.</param>
    public static async Task<bool> IsOn(
        ClusterSpec spec, Func<MachineSpec, CancellationToken, Task<HostSession>> open, CancellationToken ct)
    {
        await using var members = new MembersBySsh(spec, open, (_, _) => { });
        return (await members.Read(ct)).Any(member => member.Facts?.Alarms.Count > 0);
    }
}
