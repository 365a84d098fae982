using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Crds.Backups.Status;
using Daytwo.Kubernetes.Objects;
using Daytwo.Status;

namespace Daytwo.Unit.Tests.Cli.Status;

/// <summary>Whatever problem is printed also counts in the exit code.</summary>
public sealed class BackupStateTests
{
    private static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData("True", "True", "False", true)]
    [InlineData("True", "Unknown", "False", true)]
    [InlineData("Unknown", "True", "False", false)]
    [InlineData("False", "True", "True", false)]
    [InlineData("True", "False", "False", false)]
    [InlineData("True", "True", "True", false)]
    public void Backup_is_good_exactly_when_there_is_no_problem(string ready, string promise, string degraded, bool good)
    {
        var state = BackupState.Of(Backup(Now.AddMinutes(5), ("Ready", ready), ("RPOMet", promise), ("Degraded", degraded)), Now);

        Assert.Equal((good, good), (state.Good, state.Problem is null));
    }

    [Fact]
    public void Pruning_that_was_paused_by_a_restore_is_no_problem_of_the_backup()
    {
        var backup = Backup(Now.AddMinutes(5), ("Ready", "True"));
        var paused = new Condition { Type = "Degraded", Status = "True", Reason = "ClusterRestored" };
        backup = backup with { Status = backup.Status with { Conditions = [.. backup.Status.Conditions!, paused] } };

        Assert.Null(BackupState.Of(backup, Now).Problem);
    }

    [Fact]
    public void Silent_operator_is_a_problem()
    {
        Assert.Contains("no operator has processed", BackupState.Of(Backup(null), Now).Problem, StringComparison.Ordinal);
        var late = BackupState.Of(Backup(Now.AddHours(-1), ("Ready", "True")), Now);
        Assert.False(late.Good);
        Assert.Contains("has not started", late.Problem, StringComparison.Ordinal);
    }

    [Fact]
    public void Backup_that_the_clock_shows_too_old_is_a_new_concern_and_a_gap()
    {
        var degraded = Backup(Now.AddMinutes(5), ("Ready", "True"), ("RPOMet", "True"), ("Degraded", "True"));
        var backup = degraded with
        {
            Spec = degraded.Spec with { Rpo = TimeSpan.FromMinutes(5) },
            Status = degraded.Status with { LastSuccess = new LastSuccess { StartedAt = Now.AddMinutes(-30) } },
        };
        var earlier = Now.AddMinutes(-29);

        Assert.Equal(("Why", "BackupTooOld"), (BackupState.Of(backup, earlier).Concern?.Reason, BackupState.Of(backup, Now).Concern?.Reason));
        Assert.Empty(BackupPromise.Gaps(backup, earlier));
        Assert.Equal([new BackupGap { From = Now.AddMinutes(-25) }], BackupPromise.Gaps(backup, Now));
    }

    private static EtcdBackup Backup(DateTimeOffset? next, params (string Type, string Status)[] conditions) =>
        new()
        {
            Metadata = new ObjectMeta { Name = "nightly" },
            Spec = new EtcdBackupSpec { Schedule = "0 * * * *" },
            Status = new EtcdBackupStatus
            {
                NextRunTime = next,
                Conditions =
                    conditions.Length == 0
                        ? null
                        :
                        [
                            .. conditions.Select(c => new Condition
                            {
                                Type = c.Type,
                                Status = c.Status,
                                Reason = "Why",
                                Message = "because",
                            }),
                        ],
            },
        };
}
