using System.Reflection;
using System.Security.Cryptography;
using Daytwo.Backup.Catalog;
using Daytwo.Backup.Gzip;
using Daytwo.Backup.Manifests;
using Daytwo.Backup.Sources;
using Daytwo.Backup.Verification;
using Daytwo.Storage;

namespace Daytwo.Backup.Pipeline;

/// <summary>Takes backups.</summary>
/// <remarks>
/// Guarantees: memory does not grow with the snapshot; plaintext never touches a disk; a backup is listed only when it is complete and has
/// passed the requested verification; a failed run leaves nothing listed and removes what it stored if the store can be reached (a sweep
/// removes the rest); a store that fails for some minutes does not cost the backup; two runs with one id never mix, and the first to finish
/// wins.
/// </remarks>
public sealed class BackupPipeline
{
    private static readonly TimeSpan CleanupTime = TimeSpan.FromSeconds(20);

    private readonly TimeProvider _time;
    private readonly bool _byIsa;

    public BackupPipeline(TimeProvider time)
        : this(time, OperatingSystem.IsLinux() && IsaDeflate.IsAvailable)
    {
    }

    /// <param name="byIsa">Whether to compress with ISA-L, which must be installed, instead of the runtime.</param>
    internal BackupPipeline(TimeProvider time, bool byIsa)
    {
        _time = time;
        _byIsa = byIsa;
    }

    /// <summary>Program and version, as manifests name it.</summary>
    public static string Tool { get; } =
        "daytwo "
        + (typeof(BackupPipeline).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()?.InformationalVersion ?? "unknown");

    /// <exception cref="OperationCanceledException">The caller cancelled; nothing was listed.</exception>
    public async Task<BackupOutcome> Run(BackupRequest request, IProgress<BackupProgress>? progress, CancellationToken ct)
    {
        try
        {
            return await FindFinished(request, ct) ?? await PlainSnapshots.Refusal(request, ct) ?? await Take(request, progress, ct);
        }
        catch (Exception e) when (!ct.IsCancellationRequested && BackupFailures.Describe(e) is { } failed)
        {
            return failed;
        }
    }

    private static async Task<BackupOutcome?> FindFinished(BackupRequest request, CancellationToken ct)
    {
        var problems = new List<InventoryProblem>();
        var found = await InventoryReader.Find(request.Store, request.Id, request.Key, problems, ct);
        return found switch
        {
            { Health: Pruning.SnapshotHealth.Untrusted or Pruning.SnapshotHealth.Damaged } => new BackupOutcome.Failed(
                BackupFailure.IdTaken,
                $"{request.Store.Address} already has a snapshot '{request.Id}', which is {found.Health}. Remove it or use another id."),
            { } => new BackupOutcome.Succeeded(found.Manifest, AlreadyDone: true),
            null when problems.Count > 0 => new BackupOutcome.Failed(
                BackupFailure.IdTaken, $"{request.Store.Address} already has {problems[0].Key}: {problems[0].Message}"),
            null => null,
        };
    }

    private async Task<BackupOutcome> Take(BackupRequest request, IProgress<BackupProgress>? progress, CancellationToken ct)
    {
        ProgressMeter.Begin(BackupStage.Connecting, progress, _time);
        var createdAt = _time.GetUtcNow();
        await using var transfer = await request.Source.Open(ct);
        var name = SnapshotLayout.DataName(Attempt(), request.Compression, request.Key is not null);
        var listing = false;
        try
        {
            var meter = ProgressMeter.Begin(BackupStage.Transferring, progress, _time);
            var (plain, stored) = await new SnapshotTransport(new SnapshotStorer(request, _byIsa)).Carry(transfer, name, meter, ct);
            meter.Report();
            var release = request.ReadKubernetesVersion is { } read ? await read(ct) : null;
            var described = Describe(request, transfer, createdAt, plain, stored) with { KubernetesVersion = release };
            var manifest = await Verify(request, described, progress, ct);
            listing = true;
            return await Finish(request, manifest, progress, ct);
        }
        catch (Exception e) when (!listing || e is StoreException { IsTransient: false })
        {
            // Unless the store clearly refused it, the manifest may have reached the store, or still will, and must not be there without
            // its data.
            await RemoveData(request, name);
            throw;
        }
    }

    private static string Attempt() => RandomNumberGenerator.GetHexString(16, lowercase: true);

    private SnapshotManifest Describe(
        BackupRequest request, SnapshotTransfer transfer, DateTimeOffset createdAt, PlainBytes plain, StoredBytes stored) => new()
        {
            Id = request.Id.Value,
            CreatedAt = createdAt,
            CompletedAt = _time.GetUtcNow(),
            Origin = transfer.Origin,
            StorageVersion = transfer.StorageVersion,
            Revision = transfer.Revision,
            Plain = plain,
            Stored = stored,
            Compression = request.Compression,
            KeyId = request.Key?.Id,
            Tool = Tool,
            Owner = request.Owner,
            Trigger = request.Trigger,
            ScheduledAt = request.ScheduledAt,
            Note = request.Note,
        };

    private async Task<SnapshotManifest> Verify(
        BackupRequest request, SnapshotManifest manifest, IProgress<BackupProgress>? progress, CancellationToken ct)
    {
        var verification = new VerificationRequest
        {
            Store = request.Store,
            Manifest = manifest,
            Key = request.Key,
            Level = request.Verification,
            SpoolDirectory = request.SpoolDirectory,
        };
        var outcome = await StoreRetry.Run(() => new SnapshotVerifier(_time).Verify(verification, progress, ct), _time, ct);
        return outcome.Fault is null
            ? manifest with
            {
                CompletedAt = _time.GetUtcNow(),
                Verification = request.Verification == VerificationLevel.None ? null : outcome.Record,
                Content = outcome.Content,
                Revision = outcome.Content?.Revision ?? manifest.Revision,
            }
            : throw new VerificationFailedException(
                $"The data read back from {request.Store.Address} is not what was sent: {outcome.Record.Detail} The backup was discarded; check that store.");
    }

    private async Task<BackupOutcome> Finish(
        BackupRequest request, SnapshotManifest manifest, IProgress<BackupProgress>? progress, CancellationToken ct)
    {
        ProgressMeter.Begin(BackupStage.Finishing, progress, _time);
        var document = ManifestDocument.Write(manifest, request.Key);
        var options = PutOptions.Json with { OnlyIfAbsent = true, Lock = request.Lock };
        try
        {
            await StoreRetry.Run(() => request.Store.Put(SnapshotLayout.Manifest(request.Id), document, options, ct), _time, ct);
            return new BackupOutcome.Succeeded(manifest, AlreadyDone: false);
        }
        catch (StoreException e) when (e.Failure == StoreFailure.Exists)
        {
            // Another run's, or our own if the response to its upload was lost.
            if (await StoreRetry.Run(() => FindFinished(request, ct), _time, ct) is not { } winner)
            {
                throw;
            }

            if (winner is not BackupOutcome.Succeeded won || won.Manifest.Stored.Name != manifest.Stored.Name)
            {
                await RemoveData(request, manifest.Stored.Name);
            }

            return winner;
        }
    }

    /// <summary>Best effort: data that cannot be removed now belongs to no snapshot, and a sweep removes it later.</summary>
    private async Task RemoveData(BackupRequest request, string name)
    {
        using var limit = new CancellationTokenSource(CleanupTime, _time);
        try
        {
            await request.Store.Delete(SnapshotLayout.Data(request.Id, name), limit.Token);
        }
        catch (Exception e) when (e is StoreException or OperationCanceledException)
        {
            // The failure that led here is the one to report.
        }
    }
}
