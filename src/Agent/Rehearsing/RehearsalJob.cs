using System.Text.Json;
using Daytwo.Agent.Procedures.Members;
using Daytwo.Agent.Procedures.Sandboxing;
using Daytwo.AgentApi;
using Daytwo.Crds.Hosts;
using Daytwo.Etcd;
using Daytwo.Etcd.Snapshots;
using Daytwo.Kubernetes.Encryption;

namespace Daytwo.Agent.Rehearsing;

/// <summary>The part of a rehearsal that reads the snapshot and its objects. It runs in a sandbox, with only loopback.</summary>
internal sealed class RehearsalJob(Inside inside)
{
    /// <summary>Of all records together. Anyone who may create a ConfigMap can write some, and must not prevent a result.</summary>
    private const int MaxHelmKinds = 50_000;

    /// <inheritdoc cref="MaxHelmKinds"/>
    private static readonly TimeSpan HelmLimit = TimeSpan.FromMinutes(5);

    public static SandboxJob<RehearsalPlan, RehearsalResult> Job { get; } =
        new(Sandbox.RehearsalJob, RehearsalJson.Default.RehearsalPlan, RehearsalJson.Default.RehearsalResult);

    /// <exception cref="HostException">There is no result.</exception>
    public async Task<RehearsalResult> Run(RehearsalPlan plan, CancellationToken ct)
    {
        await Inside.CheckSnapshot(plan.Snapshot, ct);
        try
        {
            return await Compare(plan, ct);
        }
        catch (Exception e) when (e is EtcdException or SnapshotDamagedException or JsonException)
        {
            throw new HostException($"the copy of the cluster's data does not work: {e.Message}", e);
        }
    }

    private async Task<RehearsalResult> Compare(RehearsalPlan plan, CancellationToken ct)
    {
        using var etcd = new CopiedEtcd(inside, GoLimits(plan.MemoryBytes / 4));
        var content = new ClusterContent(await etcd.Restore(plan.Restorer, ApiServerEtcd.Prefix(plan.Flags), ct))
        {
            Flags = plan.Flags,
            Encryption = plan.Keys is null ? [] : EncryptionConfiguration.ReadToRewrite(plan.Keys, ServerFiles.KeysName).Entries,
            UntriedFile = plan.IsEditTried ? null : plan.EditedFile,
        };
        await Prepare(etcd, content.Stored, plan.Backup, ct);

        var (running, next) = (new ReleaseView(plan.Running.Release), new ReleaseView(plan.Next.Release));
        await Survey(running, plan.Running, async server => content = await ReadContent(server, running, content, ct));
        if (running.Fault is { } fault)
        {
            var damaged = new RehearsalVerdict(content, running, next).Damaged().Take(3).Select(finding => "; " + finding.Message);
            var edit = plan is { IsEditTried: true, EditedFile: { } file } ? $" and the flags of {file}, which was edited after its start" : "";
            throw new HostException(
                $"{running.Release} itself does not work on the copy, with a memory limit of {plan.MemoryBytes >> 20} MiB{edit}: {fault}{string.Concat(damaged)}");
        }

        await Survey(next, plan.Next, _ => Task.CompletedTask);
        return await etcd.End(ct) is { } end
            ? throw new HostException($"the copy's etcd has failed: {end}")
            : new RehearsalVerdict(content, running, next).Decide();

        async Task Survey(ReleaseView view, ServerStart start, Func<CopiedServer, Task> whileItWorks)
        {
            using var server = new CopiedServer(inside, start, GoLimits(plan.MemoryBytes / 2));
            await server.Start(ct);
            StoredKey[] present = [.. content.Stored.Where(stored => !stored.NeedsKms && !running.Unreadable.Contains(stored))];
            await new ReleaseSurvey(server, etcd, present, view, inside.Time).Run(ct);
            if (view.Fault is null)
            {
                await whileItWorks(server);
            }

            await server.Stop(ct);
            view.Writes = FirstWrite.Read(await File.ReadAllTextAsync(ServerFlags.AuditLog, ct));
        }
    }

    /// <summary>Go cannot see the limits of its unit from in here.</summary>
    private static (string Name, string Value)[] GoLimits(long memoryBytes) =>
        [("GOMEMLIMIT", $"{memoryBytes}"), ("GOMAXPROCS", $"{(SandboxLimits.Processors / 2) + 1}")];

    private static async Task Prepare(CopiedEtcd etcd, IReadOnlyList<StoredKey> stored, string backup, CancellationToken ct)
    {
        if (!stored.Any(one => one.Folder == "daytwo.dev/etcdbackups" && one.Name == backup))
        {
            throw new HostException($"the snapshot is not of this cluster, because it lacks its own EtcdBackup {backup}");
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

    private async Task<ClusterContent> ReadContent(CopiedServer server, ReleaseView view, ClusterContent known, CancellationToken ct)
    {
        var (releases, began) = (new List<HelmRelease>(), inside.Time.GetTimestamp());
        var kinds = 0;
        foreach (var path in view.HelmRecords)
        {
            var isRead = kinds < MaxHelmKinds && inside.Time.GetElapsedTime(began) < HelmLimit;
            releases.Add(isRead ? HelmRelease.Of(await server.Get(path, ct)) : new HelmRelease(path, Kinds: null));
            kinds += releases[^1].Kinds?.Count ?? 0;
        }

        return known with { HelmReleases = HelmRelease.Newest(releases), Webhooks = await StoredWebhooks.Read(server, ct) };
    }
}
