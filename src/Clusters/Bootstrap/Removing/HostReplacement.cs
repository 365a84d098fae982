using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Removing;

/// <summary>Decides how the place of a machine becomes free for its successor, which has its name.</summary>
public static class HostReplacement
{
    /// <param name="open">Connects to a machine.</param>
    /// <param name="startAnew">Whether the machine may be the old one, and loses what it has.</param>
    /// <returns>Whether the old machine is gone, so that only what others know of it is to be removed.</returns>
    /// <exception cref="BootstrapException">There is no successor, or it is the old machine.</exception>
    public static async Task<bool> IsGone(
        ClusterSpec spec, Func<MachineSpec, CancellationToken, Task<HostSession>> open, string name, bool startAnew, CancellationToken ct)
    {
        var machine = spec.Machine(name);
        try
        {
            await using var session = await open(machine, ct);
            return IsGone(machine, (await session.Ask(Verbs.Facts, Nothing.Value, ct)).Profile, startAnew);
        }
        catch (HostException e)
        {
            throw new BootstrapException(
                $"{e.Message}\n{name} is replaced by a new machine that answers ssh under this name: start one, and write its address into the spec if that has changed", e);
        }
    }

    /// <param name="profile">What the machine that answers was set up as; null when it is new.</param>
    internal static bool IsGone(MachineSpec machine, HostProfile? profile, bool startAnew) => profile is null || (startAnew
        ? false
        : throw new BootstrapException(
            $"{machine.Name} ({machine.Address}) is not new: it still has what {profile.Name} of '{profile.Cluster}' had. "
            + "If it was just being replaced, 'daytwo cluster apply' continues; to wipe it and set it up again, add --start-anew"));
}
