using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Procedures.KeyRotation;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.Agent.Procedures.Sandboxing;
using Daytwo.AgentApi;
using Daytwo.Crds.Hosts;

namespace Daytwo.Agent.Rehearsing;

/// <summary>Starts the running apiserver and then that of another release on a snapshot.</summary>
/// <remarks>This is root's part, which copies the machine's files. All that reads the snapshot is in <see cref="RehearsalJob"/>.</remarks>
internal sealed class Rehearsal(Machine machine, RehearseOrder order)
{
    private const long MinAvailableBytes = 1L << 30;

    /// <summary>The operator gives a task an hour.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(45);

    /// <summary>The SHA-256 of the published kube-apiserver of the running release. It stands in for one that is in an image.</summary>
    public string? PublishedServer { get; init; }

    /// <param name="program">The SHA-256 of the other release's kube-apiserver, which the machine has.</param>
    /// <exception cref="HostException">There is no result.</exception>
    public async Task<RehearsalResult> Run(
        EtcdPrograms etcd, string program, Func<Sandbox, Task<DeliveredSnapshot>> deliver, CancellationToken ct)
    {
        await using var sandbox = await Sandbox.Create(machine, Limit, ct);
        if (sandbox.Limits.AvailableBytes is < MinAvailableBytes and var available)
        {
            throw new HostException($"{available >> 20} MiB of memory are available, and a rehearsal needs {MinAvailableBytes >> 20}; free some");
        }

        var real = (await ApiServerSetup.Read(machine, ct)).Server;
        var start = NextStart.Of(real, machine.Components[real.Unit], real.StartedAt, machine.Files);
        var flags = ServerFlags.Of(start.Server.Arguments);
        var snapshot = await deliver(sandbox);

        var folder = sandbox.FolderOf(RehearsalJob.Job.Name);
        var keys = await new ServerFiles(machine, real, folder).Copy(flags, ct);
        etcd.CopyTo(folder, machine.Files, ownServer: null);
        var own = PublishedServer is null ? real.NextProgram : ProgramStore.PathOf(PublishedServer);
        var running = Server("running", "v" + await machine.Components[real.Unit].ReadRelease(ct), own);
        var plan = new RehearsalPlan(snapshot, etcd.Restorer, order.Backup, running, Server("next", order.Version, ProgramStore.PathOf(program)))
        {
            Flags = start.Server.Flags,
            Keys = keys,
            EditedFile = start.EditedFile,
            IsEditTried = start.IsKnown,
            MemoryBytes = sandbox.Limits.MemoryBytes,
        };
        return WithinLimits(await sandbox.Run(RehearsalJob.Job, plan, variables: null, ct));

        ServerStart Server(string place, string release, string file)
        {
            var copy = $"{SandboxPaths.Programs}{place}/kube-apiserver";
            folder.CopyProgram(machine.Files.Locate(file), copy);
            return new ServerStart(release, copy, [.. flags.Select(flag => $"--{flag.Name}={flag.Value}")]);
        }
    }

    /// <summary>The API would refuse more for ever, and the task would keep the control plane's Lease.</summary>
    private static RehearsalResult WithinLimits(RehearsalResult reported) => reported with
    {
        From = Reported.Cut(reported.From, Reported.MaxName),
        Findings = reported.Findings?.OfType<RehearsalFinding>().DistinctBy(finding => finding.Name).Take(Reported.MaxShortList).ToArray(),
    };
}
