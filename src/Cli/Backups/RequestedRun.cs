using Daytwo.Cli.CommandLine;
using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Display;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Transport;
using Daytwo.Operator.Scheduling;
using Daytwo.Waiting;

namespace Daytwo.Cli.Backups;

/// <summary>Asks the operator for a run of an EtcdBackup, and waits for it.</summary>
/// <remarks>Guarantee: only a run that started after the command counts, so its snapshot has all that was written before.</remarks>
internal sealed class RequestedRun(KubernetesClient client, EtcdBackup backup, Surroundings around)
{
    /// <summary>Longer than another replica of the operator needs to take over.</summary>
    private static readonly TimeSpan StartLimit = TimeSpan.FromSeconds(60);

    private readonly string?[] _earlier = [backup.Status.CurrentRun?.Id, backup.Status.LastRun?.Id, backup.Status.LastSuccess?.Id];

    /// <summary>For the snapshot; null for none.</summary>
    public string? Note { get; init; }

    private string Name => backup.Metadata.Name;

    /// <exception cref="CliException">The run failed, or none began.</exception>
    public async Task<LastSuccess> Run(CancellationToken ct)
    {
        if (backup.Spec.Schedule is null)
        {
            throw new CliException(
                $"the EtcdBackup {Name} has no schedule, so it runs only once; choose another with --backup", ExitCode.Usage);
        }

        await Request(ct);
        using var line = around.Progress();
        var lastSign = around.Time.GetTimestamp();
        var success = await new Poll(around.Time, TimeSpan.FromMilliseconds(250)).Run(
            Look,
            found => found is not null,
            failure => failure is ApiUnreachableException && around.Time.GetElapsedTime(lastSign) < StartLimit,
            ct);
        return success!;

        async Task<LastSuccess?> Look()
        {
            var now = (await client.Get(Kinds.EtcdBackups, null, Name, ct)).OrNull()
                ?? throw new CliException($"the EtcdBackup {Name} was deleted");
            if (IsAtWork(now))
            {
                lastSign = around.Time.GetTimestamp();
                var progress = now.Status.CurrentRun!.Progress;
                line.Report("backing up", progress?.Bytes ?? 0, progress?.TotalBytes);
            }

            return Outcome(now.Status, hasWaited: around.Time.GetElapsedTime(lastSign) > StartLimit);
        }
    }

    private static string? Obstacle(EtcdBackupStatus status) =>
        status.Conditions?.FirstOrDefault(condition => condition is { Type: ConditionTypes.Ready, Status: "False" })?.Message;

    /// <summary>An operator that died leaves its run in the status. One that lives ends each attempt at its deadline.</summary>
    private bool IsAtWork(EtcdBackup now) => now.Status.CurrentRun is { RetryAt: null } run
        && around.Time.GetUtcNow() - run.StartedAt < TimeSpan.FromSeconds(now.Spec.ActiveDeadlineSeconds) * (run.Attempt ?? 1);

    private LastSuccess? Outcome(EtcdBackupStatus status, bool hasWaited)
    {
        if (status.LastSuccess is { } success && !_earlier.Contains(success.Id))
        {
            return success;
        }

        if (status.LastRun is { Result: RunResult.Failed } failed && !_earlier.Contains(failed.Id))
        {
            throw new CliException($"{failed.Id} failed: {failed.Message}");
        }

        if (status.CurrentRun is { RetryAt: { } retryAt } failing && !_earlier.Contains(failing.Id))
        {
            var when = LocalTime.Of(retryAt, around.Time.LocalTimeZone);
            throw new CliException(
                $"{failing.Id} failed, and the operator tries again at {when}: {Obstacle(status) ?? failing.LastFailureReason}");
        }

        if (hasWaited)
        {
            var why = Obstacle(status) ?? "'daytwo status' shows whether an operator runs; one of an earlier release ignores the request";
            throw new CliException($"no operator has worked on {Name} for {Human.Duration(StartLimit)}, and the request stays: {why}");
        }

        return null;
    }

    /// <summary>The time is later than every run so far, even where this machine's clock is behind.</summary>
    private async Task Request(CancellationToken ct)
    {
        var second = TimeSpan.FromSeconds(1);
        DateTimeOffset?[] times =
            [around.Time.GetUtcNow(), backup.Status.CurrentRun?.StartedAt + second, backup.Status.LastRun?.StartedAt + second];
        (await RunRequest.Send(client, backup, times.Max()!.Value, Note, "daytwo-backup-now", ct)).Required();
    }
}
