using System.Security.Cryptography;
using System.Text.Json;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.Agent.Rehearsing;
using Daytwo.Agent.Snapshots;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Programs;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Restoring;
using Daytwo.AgentApi.State;
using Daytwo.Backup.Reading;
using Daytwo.Crds.Hosts;

namespace Daytwo.Agent.Tasks;

/// <summary>The tasks that restore a snapshot beside the cluster. This process opens neither the store nor the snapshot.</summary>
internal static class DrillStep
{
    /// <returns>What the restored data had.</returns>
    public static Task<string> Do(HostSession session, Machine machine, DrillOrder order, CancellationToken ct) => AsTask(async () =>
    {
        var delivery = new SnapshotDelivery(machine, Open(machine, order));
        var programs = await FetchEtcd(session, machine, ct);
        var result = await new RestoreDrill(machine).Run(programs, sandbox => delivery.Into(sandbox, ct), ct);
        var restored = $"{delivery.Name} was restored: {result.Keys:N0} keys at revision {result.Revision}";
        return string.Join("; ", [restored, result.Secrets, .. delivery.Warnings]);
    });

    /// <summary>Lets the apiserver of another release try the restored data.</summary>
    public static Task<RehearsalResult> Rehearse(HostSession session, Machine machine, RehearseOrder order, CancellationToken ct) =>
        AsTask(async () =>
        {
            var delivery = new SnapshotDelivery(machine, Open(machine, order.Source) with { AnyMoment = false });
            var program = (await Fetch(session, machine, new ReleasedProgram("kube-apiserver", order.Version), ct))[0].Digest;
            var etcd = await FetchEtcd(session, machine, ct);
            var rehearsal = new Rehearsal(machine, order) { PublishedServer = await FetchRunningServer(session, machine, ct) };
            var result = await rehearsal.Run(etcd, program, sandbox => delivery.Into(sandbox, ct), ct);
            return result with { Warnings = delivery.Warnings is [] ? null : delivery.Warnings };
        });

    /// <summary>Any other exception would leave the task begun, and it would count as interrupted.</summary>
    private static async Task<T> AsTask<T>(Func<Task<T>> work)
    {
        try
        {
            return await work();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or FormatException)
        {
            throw new HostException(e.Message, e);
        }
    }

    private static SnapshotAccess Open(Machine machine, DrillOrder order)
    {
        try
        {
            using var box = KeyBox.Of(machine.Files.Read(KeyPaths.Agent) ?? throw new HostException("the agent of this machine has no key"));
            return SnapshotAccess.FromSecret(box.Open(SealedKeys.FromBase64(order.Sealed)));
        }
        catch (Exception e) when (e is CryptographicException or JsonException or FormatException)
        {
            throw new HostException("the order was sealed for another machine, or for a key that was renewed since", e);
        }
    }

    /// <summary>In a session of its own, so that others may change the machine as soon as the programs are there.</summary>
    private static async Task<WantedProgram[]> Fetch(HostSession session, Machine machine, ReleasedProgram wanted, CancellationToken ct)
    {
        await using var fetching = await HostSession.Here(session.Host, machine, ct);
        return await fetching.Ask(Verbs.FetchPrograms, wanted, ct);
    }

    /// <returns>Null when the machine has the file of its kube-apiserver.</returns>
    private static async Task<string?> FetchRunningServer(HostSession session, Machine machine, CancellationToken ct)
    {
        if (ClusterProcesses.ServiceOf("kube-apiserver", machine.Files) is not { Image: { } image } server)
        {
            return null;
        }

        return (await Fetch(session, machine, new ReleasedProgram(server.Name, "v" + ProgramVersion.OfImage(image)), ct))[0].Digest;
    }

    /// <summary>Fetches the release that a restore would use.</summary>
    private static async Task<EtcdPrograms> FetchEtcd(HostSession session, Machine machine, CancellationToken ct)
    {
        var release = RestorerRelease.For((await DrillModel.Read(machine, ct)).Version);
        var programs = await Fetch(session, machine, new ReleasedProgram("etcd", release) { New = true }, ct);
        var restorer = DigestOf("etcdutl") ?? throw new HostException($"the release {release} of etcd has no etcdutl");
        return new EtcdPrograms(restorer, DigestOf("etcd"));

        string? DigestOf(string name) => programs.FirstOrDefault(program => program.Name == name)?.Digest;
    }
}
