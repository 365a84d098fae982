using System.Collections.Concurrent;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Restoring;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Restoring;

/// <summary>Tries the machines that a restore is told to do without.</summary>
internal sealed class GoneMachines(
    ClusterSpec spec, Func<MachineSpec, CancellationToken, Task<HostSession>> open, Action<string, string> progress)
{
    /// <summary>Those that are said to be gone, but answer and would start a member of etcd.</summary>
    /// <exception cref="BootstrapException">One answers, and does not say whether it still has the data.</exception>
    public async Task<IReadOnlyDictionary<string, RestorableMember>> Describe(IReadOnlyList<string> without, CancellationToken ct)
    {
        var found = new ConcurrentDictionary<string, RestorableMember>(StringComparer.Ordinal);
        await Task.WhenAll(ExternalEtcd.ControlPlane(spec).Where(machine => without.Contains(machine.Name)).Select(async machine =>
        {
            try
            {
                await using var session = await OpenGone(machine, ct);
                if (session is not null && await session.Ask(RestoreVerbs.MemberStarts, Nothing.Value, ct))
                {
                    found[machine.Name] = await session.Ask(Verbs.DescribeMember, Nothing.Value, ct);
                }
                else if (session is not null && !ExternalEtcd.IsListed(spec, machine.Name))
                {
                    await RefuseApiServer(session, ct);
                }
            }
            catch (HostException e)
            {
                throw new BootstrapException(
                    $"{e.Message}\n{machine.Name} answers, so it is not gone, and its etcd may still have the cluster's data. "
                    + "If it must not come back, disable its etcd and kube-apiserver first, or turn it off. "
                    + $"If another machine answers in its place, set 'ssh' of {machine.Name} in the spec to a port where nothing listens",
                    e);
            }
        }));
        return found;
    }

    /// <returns>Null when it cannot be reached, as the user has said. A refused login or a full disk shows that it lives.</returns>
    private async Task<HostSession?> OpenGone(MachineSpec machine, CancellationToken ct)
    {
        try
        {
            return await open(machine, ct);
        }
        catch (HostException e) when (e.Reason is HostFailure.NoAnswer or HostFailure.Replaced)
        {
            progress(machine.Name, $"it cannot be reached, so it counts as gone: {e.Message}");
            return null;
        }
    }

    /// <summary>It would serve what it has cached, and write to the restored etcd before the members were compared.</summary>
    private static async Task RefuseApiServer(HostSession machine, CancellationToken ct)
    {
        var found = await machine.Ask(Verbs.Describe, Nothing.Value, ct);
        if (found.Programs.FirstOrDefault(program => program.Name == "kube-apiserver") is { } server)
        {
            throw new BootstrapException(
                $"{machine.Host} answers, and its kube-apiserver would keep running during the restore. Leave it out of --without, "
                + $"or run '{ComponentCommands.Of(server.Unit).Disable}' there first");
        }
    }
}
