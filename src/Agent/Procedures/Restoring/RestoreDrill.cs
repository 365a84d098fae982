using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Members;
using Daytwo.Agent.Procedures.Members;
using Daytwo.Agent.Procedures.Sandboxing;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Restoring;

namespace Daytwo.Agent.Procedures.Restoring;

/// <summary>Restores a snapshot into an etcd of its own, with the checks, the code and the flags of a real restore.</summary>
/// <remarks>This is root's part, which checks the machine. All that reads the snapshot is in <see cref="DrillJob"/>.</remarks>
internal sealed class RestoreDrill(Machine machine)
{
    /// <summary>The download of a large database may be slow.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromHours(2);

    /// <summary>The flags of the cluster's etcd that say how it keeps its database.</summary>
    private static readonly string[] SharedFlags = ["quota-backend-bytes", "backend-bbolt-freelist-type"];

    private readonly RestoreChecks _checks = new(machine);

    /// <summary>What would stop the drill of a snapshot taken now; nothing on a machine without an apiserver, which gets none.</summary>
    public async Task<IReadOnlyList<string>> Obstacles(CancellationToken ct)
    {
        var obstacles = new ObstacleList();
        await obstacles.Try(async () =>
        {
            if (await ControlPlaneParts.Read(machine, ct) is not { HasApi: true } parts)
            {
                return;
            }

            obstacles.Add(Sandbox.Obstacle(machine.Files));
            obstacles.Add(await _checks.Obstacles(ct));
            if (parts.HasMember || machine.HasNetwork)
            {
                var model = await DrillModel.Read(machine, ct);
                obstacles.Add(SandboxLimits.LackOfSpace(model.DatabaseBytes, MemberSpace.FreeBytes(machine.Files, Sandbox.Home)));
            }
        });
        return obstacles.Sentences;
    }

    /// <summary>With a snapshot that arrives with the order.</summary>
    /// <inheritdoc cref="Run(EtcdPrograms, Func{Sandbox, Task{DeliveredSnapshot}}, CancellationToken)"/>
    public Task<DrillResult> Run(SnapshotDrill order, Stream snapshot, CancellationToken ct) =>
        Run(new EtcdPrograms(order.Restorer, order.Server), sandbox => sandbox.Receive(snapshot, order.Size, ct), ct);

    /// <exception cref="HostException">The snapshot cannot be restored, or there is no room to try.</exception>
    public async Task<DrillResult> Run(EtcdPrograms programs, Func<Sandbox, Task<DeliveredSnapshot>> deliver, CancellationToken ct)
    {
        var model = await DrillModel.Read(machine, ct);
        var real = model.Setup;
        await using var sandbox = await Sandbox.Create(machine, Limit, ct);
        var readiness = await _checks.OfMachine(ct);
        Refuse(readiness.Obstacles);
        // Before the download, which may be on the same disk.
        var freeForRestore = model.IsLocal ? MemberSpace.FreeBytes(machine.Files, real.Folder) : long.MaxValue;
        var snapshot = await deliver(sandbox);
        Refuse([RestoreChecks.LackOfSpace(real.Folder, snapshot.Size, freeForRestore)]);

        programs.CopyTo(sandbox.FolderOf(DrillJob.Job.Name), machine.Files, model.IsLocal ? real.Start.Binary : null);
        var order = new DrillJobOrder(snapshot, programs.Restorer, readiness.EtcdPrefix, await _checks.Requirements(ct))
        {
            Flags = SharedFlags.Where(real.Flags.ContainsKey).ToDictionary(flag => flag, flag => real.Flags[flag]),
            HasLogFolder = real.LogFolder is not null,
        };
        return await sandbox.Run(DrillJob.Job, order, variables: null, ct);
    }

    private static void Refuse(IEnumerable<string?> problems) => DrillJob.Refuse(problems.OfType<string>());
}
