using System.Text.Json;
using Daytwo.Crds.Hosts;
using Daytwo.Etcd;
using Daytwo.Etcd.Snapshots;
using Daytwo.Hosts;
using Daytwo.Hosts.Description;
using Daytwo.Hosts.KeyRotation;
using Daytwo.Hosts.Members;
using Daytwo.Hosts.Programs;
using Daytwo.Hosts.Restoring;

namespace Daytwo.Agent.Rehearsing;

/// <summary>Starts the running apiserver and then that of another release on a snapshot, in a <see cref="Sandbox"/>.</summary>
internal sealed class Rehearsal(Machine machine, RehearseOrder order)
{
    /// <summary>The operator gives a task an hour.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(45);

    /// <param name="program">The SHA-256 of the other release's kube-apiserver, which the machine has.</param>
    /// <exception cref="HostException">There is no result.</exception>
    public async Task<RehearsalResult> Run(SnapshotDrill drill, Stream snapshot, string program, CancellationToken ct)
    {
        using var late = new CancellationTokenSource(Limit, machine.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(late.Token, ct);
        await using var sandbox = await Sandbox.Create(machine, drill.Size, ct);
        try
        {
            return await Compare(sandbox, drill, snapshot, ProgramStore.PathOf(program), either.Token);
        }
        catch (OperationCanceledException e) when (late.IsCancellationRequested)
        {
            throw new HostException($"it was not finished after {Limit.TotalMinutes:0} minutes", e);
        }
        catch (Exception e) when (e is EtcdException or SnapshotDamagedException or JsonException or UnauthorizedAccessException)
        {
            throw new HostException($"the copy of the cluster's data does not work: {e.Message}", e);
        }
    }

    private async Task<RehearsalResult> Compare(Sandbox sandbox, SnapshotDrill drill, Stream snapshot, string program, CancellationToken ct)
    {
        var real = (await ApiServerSetup.Read(machine, ct)).Server;
        var start = NextStart.Of(real, real.StartedAt, machine.Files);
        var flags = ServerFlags.Of(start.Server.Arguments);
        var encryption = await new ServerFiles(machine, real, sandbox).Copy(flags, ct);
        using var etcd = new CopiedEtcd(machine, sandbox);
        var content = new ClusterContent(await etcd.Restore(drill, snapshot, ApiServerEtcd.Prefix(start.Server.Flags), ct))
        {
            Flags = start.Server.Flags,
            Encryption = encryption,
            UntriedFile = start.IsKnown ? null : start.EditedFile,
        };
        await Prepare(etcd, content.Stored, ct);

        var running = new ReleaseView("v" + await ProgramVersion.Of(real.NextProgram, machine.Files, ct));
        var next = new ReleaseView(order.Version);
        await Survey(running, real.NextProgram, async server => content = await ReadContent(server, running, content, ct));
        if (running.Fault is { } fault)
        {
            var damaged = new RehearsalVerdict(content, running, next).Damaged().Take(3).Select(finding => "; " + finding.Message);
            var edit = start is { IsKnown: true, EditedFile: { } file } ? $" and the flags of {file}, which was edited after its start" : "";
            throw new HostException(
                $"{running.Release} itself does not work on the copy, with {sandbox.MemoryBytes >> 20} MiB of memory{edit}: {fault}{string.Concat(damaged)}");
        }

        await Survey(next, program, _ => Task.CompletedTask);
        return await sandbox.EndOf(Sandbox.EtcdUnit, ct) is { } end
            ? throw new HostException($"the copy's etcd has failed: {end}")
            : new RehearsalVerdict(content, running, next).Decide();

        async Task Survey(ReleaseView view, string file, Func<CopiedServer, Task> whileItWorks)
        {
            using var server = new CopiedServer(sandbox, file, flags, machine.Time);
            await server.Start(ct);
            StoredKey[] present = [.. content.Stored.Where(stored => !stored.NeedsKms && !running.Unreadable.Contains(stored))];
            await new ReleaseSurvey(server, etcd, present, view, machine.Time).Run(ct);
            if (view.Fault is null)
            {
                await whileItWorks(server);
            }

            await sandbox.Stop(Sandbox.ServerUnit, ct);
            view.Writes = FirstWrite.Read(await File.ReadAllTextAsync(sandbox.Locate(ServerFlags.AuditLog), ct));
        }
    }

    private async Task Prepare(CopiedEtcd etcd, IReadOnlyList<StoredKey> stored, CancellationToken ct)
    {
        if (!stored.Any(one => one.Folder == "daytwo.dev/etcdbackups" && one.Name == order.Backup))
        {
            throw new HostException($"the snapshot is not of this cluster, because it lacks its own EtcdBackup {order.Backup}");
        }

        if (stored.Any(one => one is { NeedsKms: true, Folder: "namespaces" }))
        {
            throw new HostException("a KMS plugin encrypts even the namespaces, and a rehearsal asks none");
        }

        foreach (var encrypted in stored.Where(one => one.NeedsKms))
        {
            await etcd.Delete(encrypted, ct);
        }
    }

    private static async Task<ClusterContent> ReadContent(CopiedServer server, ReleaseView view, ClusterContent known, CancellationToken ct)
    {
        var releases = new List<HelmRelease>();
        foreach (var path in view.HelmRecords)
        {
            releases.Add(HelmRelease.Of(await server.Get(path, ct)));
        }

        return known with { HelmReleases = HelmRelease.Newest(releases), Webhooks = await StoredWebhooks.Read(server, ct) };
    }
}
