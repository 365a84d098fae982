using Daytwo.Agent.Machines.Components;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.Etcd;
using Daytwo.Releases;
using Daytwo.Waiting;

namespace Daytwo.Agent.Machines.Services;

/// <summary>Takes a component out of service with care for etcd's quorum and the API's clients, whatever runs it.</summary>
internal sealed class ComponentOutage(IComponent component, MachineFiles files, TimeProvider time)
{
    /// <summary>A member that has just started, or is in an election, answers by then, and the quorum may then depend on it.</summary>
    private static readonly TimeSpan JoinLimit = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    private bool IsApiServer => component.Program == ComponentPrograms.ApiServer;

    /// <inheritdoc cref="IServices.ObjectionToStop"/>
    public async Task<string?> Objection(CancellationToken ct)
    {
        if (component.Program != ComponentPrograms.Etcd)
        {
            return null;
        }

        var poll = new Poll(time, PollInterval, JoinLimit);
        if (!(await poll.Until(() => component.ReadState(ct), state => !state.IsStarting, ct)).Active)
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
                + $"login, or see for yourself that the other members work and run '{ComponentCommands.Of(component.Name).Restart}'";
        }

        return await LocalMember.Use(files, time, member => member.ObjectionToStop(ct));
    }

    /// <summary>An apiserver without its etcd keeps its clients waiting. If there are others, it ends first.</summary>
    public async Task<string?> Dependent(CancellationToken ct)
    {
        if (ProfileFile.Read(files)?.ApiServerBeside(component.Name) is not { } server)
        {
            return null;
        }

        // One that does not run ended for this restart, which was interrupted.
        var hasEnded = !(await Component.Named(server, files).ReadState(ct)).Active;
        return hasEnded || (await Works(ct) && await LocalMember.Use(files, time, member => member.HasPeers(ct))) ? server : null;
    }

    /// <inheritdoc cref="IServices.StandInFor"/>
    public async Task<IAsyncDisposable?> StandIn(CancellationToken ct) =>
        IsApiServer && (await component.ReadState(ct)).Active ? await ApiRelay.Start(files, time, ct) : null;

    public Task Stop(CancellationToken ct) => Drain(() => component.Stop(time, ct), ct);

    public async Task Kill(CancellationToken ct)
    {
        if ((await component.ReadState(ct)).Active)
        {
            await component.Kill(ct);
        }

        await Stop(ct);
    }

    /// <summary>An apiserver that has a stand-in was stopped before.</summary>
    public async Task Restart(CancellationToken ct)
    {
        if (IsApiServer && !ApiShutdown.IsDelayed(component.Flags))
        {
            await ApiShutdown.Hurry(() => component.Restart(time, ct), () => MainProcess(ct), time, ct);
            return;
        }

        await Drain(() => component.Restart(time, ct), ct);
        if (component.Program == ComponentPrograms.Containerd && ProfileFile.IsAdopted(files))
        {
            // It has no health check, and without Type=notify it counts as started before it has read its configuration.
            await Task.Delay(TimeSpan.FromSeconds(2), time, ct);
        }
    }

    /// <summary>A certificate that is missing, refused or not trusted says nothing about the member: its peers have their own.</summary>
    private static bool ShowsThatMemberFails(Exception failure) => failure.InnerException
        is EtcdException { Retryable: true } or EtcdException { Failure: EtcdFailure.Learner or EtcdFailure.Corrupt };

    private Task Drain(Func<Task> stop, CancellationToken ct) =>
        IsApiServer ? ApiShutdown.Drain(stop, () => MainProcess(ct), component.Flags, files, time, ct) : stop();

    private async Task<bool> Works(CancellationToken ct) => await ComponentHealth.Fault(component, files, time, ct) is null;

    private async Task<int?> MainProcess(CancellationToken ct) => (await component.ReadState(ct)).MainProcess;
}
