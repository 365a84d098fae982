using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.Etcd;
using Daytwo.Waiting;

namespace Daytwo.Agent.Machines.Services;

/// <summary>Whether etcd can do without the member of this machine.</summary>
internal static class EtcdQuorum
{
    /// <summary>A member that has just started, or is in an election, answers by then, and the quorum may then depend on it.</summary>
    private static readonly TimeSpan JoinLimit = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    /// <param name="name">Of the component that runs the member.</param>
    /// <param name="readState">Reads that component's state.</param>
    /// <returns>Why the member must not stop; null when it may.</returns>
    public static async Task<string?> ObjectionToStop(
        string name, Func<CancellationToken, Task<ServiceState>> readState, MachineFiles files, TimeProvider time, CancellationToken ct)
    {
        var poll = new Poll(time, PollInterval, JoinLimit);
        if (!(await poll.Until(() => readState(ct), state => !state.IsStarting, ct)).Active)
        {
            return null;
        }

        try
        {
            await poll.Retry(() => LocalMember.Use(files, time, member => member.Works(ct)), ShowsThatMemberFails, ct);
        }
        catch (HostException e) when (ShowsThatMemberFails(e))
        {
            // It has no part in a quorum, and a restart is often its cure.
            return null;
        }
        catch (HostException e)
        {
            return $"it is unknown whether etcd can do without this member, because this machine cannot ask it ({e.Message}). Repair that "
                + $"login, or see for yourself that the other members work and run '{ComponentCommands.Of(name).Restart}'";
        }

        return await LocalMember.Use(files, time, member => member.ObjectionToStop(ct));
    }

    /// <summary>A certificate that is missing, refused or not trusted says nothing about the member: its peers have their own.</summary>
    private static bool ShowsThatMemberFails(Exception failure) => failure.InnerException
        is EtcdException { Retryable: true } or EtcdException { Failure: EtcdFailure.Learner or EtcdFailure.Corrupt };
}
