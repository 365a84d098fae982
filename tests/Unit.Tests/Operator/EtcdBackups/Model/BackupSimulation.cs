using System.Text.Json;
using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Operator.EtcdBackups.Decisions;
using Daytwo.Operator.EtcdBackups.Observation;

namespace Daytwo.Unit.Tests.Operator.EtcdBackups.Model;

/// <summary>
/// Lives through a day of one EtcdBackup in virtual time, with everything going wrong that a seed draws: crashes between any two steps,
/// lost writes, failures, outages, clocks that jump. Then all is well again, and the object must be too.
/// </summary>
internal sealed class BackupSimulation
{
    private static readonly DateTimeOffset Start = new(2026, 5, 1, 0, 7, 31, TimeSpan.Zero);
    private readonly Random _random;
    private readonly World _world;
    private readonly TimeSpan _skew;
    private bool _faults = true;

    public BackupSimulation(int seed)
    {
        _random = new Random(seed);
        var oneOff = _random.Next(5) == 0;
        _world = new World(
            Start,
            new EtcdBackupSpec
            {
                Schedule = oneOff ? null : Pick("0 * * * *", "*/15 * * * *", "* * * * *", "7 */2 * * *"),
                Jitter = oneOff ? null : TimeSpan.FromSeconds(Pick(0, 0, 20, 3000)),
                StartingDeadlineSeconds = oneOff || _random.Next(2) == 0 ? null : 300,
                ActiveDeadlineSeconds = 900,
                Retention =
                    oneOff || _random.Next(3) == 0
                        ? null
                        : new RetentionSpec { KeepLast = _random.Next(4), KeepHourly = _random.Next(1, 5) },
                DeletionPolicy = Pick(BackupDeletionPolicy.Retain, BackupDeletionPolicy.Delete),
            });
        _skew = _random.Next(4) == 0 ? TimeSpan.FromDays(_random.Next(1, 3000)) : TimeSpan.FromMinutes(_random.Next(90));
    }

    public World World => _world;

    /// <summary>A day of trouble.</summary>
    public void Suffer()
    {
        for (var i = 0; i < 150; i++)
        {
            Trouble();
            Settle();
            Pass(TimeSpan.FromSeconds(_random.Next(1, 1200)));
        }
    }

    /// <summary>Some hours in which nothing fails.</summary>
    public void Recover()
    {
        _faults = false;
        (_world.Store.Broken, _world.Prerequisites) = (null, Prerequisites.Met);
        _world.Edit(spec => spec with { Suspend = false });
        for (var i = 0; i < 500; i++)
        {
            Settle();
            if (_world.Process.Attempt is { Outcome: null } attempt)
            {
                Pass(TimeSpan.FromSeconds(20));
                if (attempt.Cancelled is null)
                {
                    _world.Succeed();
                }
                else
                {
                    EndAttempt();
                }

                Settle();
            }

            Pass(TimeSpan.FromSeconds(47));
        }
    }

    /// <summary>Whether deciding again, even by a process that knows nothing, changes nothing more.</summary>
    public void AssertRest()
    {
        Settle();
        var writes = _world.StatusWrites;
        for (var i = 0; i < 3; i++)
        {
            var decision = _world.Decide();
            Assert.Null(decision.Effect);
            Assert.False(_world.Write(decision.Status));
        }

        Assert.Equal(writes, _world.StatusWrites);
    }

    private void Trouble()
    {
        EndAttempt();
        switch (_random.Next(24))
        {
            case 0:
                _world.Crash();
                break;
            case 1:
                _world.Store.Broken = ("StoreUnreachable", "connection refused");
                break;
            case 2 or 3:
                _world.Store.Broken = null;
                break;
            case 4:
                _world.Prerequisites = new Prerequisites("SecretMissing", "create it");
                break;
            case 5 or 6:
                _world.Prerequisites = Prerequisites.Met;
                break;
            case 7:
                _world.Now += Pick(1, -1) * _skew;
                break;
            case 8 when _world.Object!.Spec.Schedule is not null:
                _world.Edit(spec => spec with { Suspend = !spec.Suspend });
                break;
            case 9 when _world.Mirrors.Count > 0:
                _world.Mirrors.Remove(_world.Mirrors.Keys.ElementAt(_random.Next(_world.Mirrors.Count)));
                break;
            case 10 when _world.Store.Copies.Count > 0:
                _world.Store.Damage(_random.Next(_world.Store.Copies.Count));
                break;
            case 11:
                _world.Store.Add($"by-hand-{_world.Now.Ticks}", null, _world.Now, _world.Now);
                break;
        }
    }

    private void EndAttempt()
    {
        if (_world.Process.Attempt is not { Outcome: null } attempt)
        {
            return;
        }

        if (attempt.Cancelled is { } cancelled)
        {
            _world.EndRun(new RunOutcome.Failed(cancelled.Reason, cancelled.Message));
        }
        else if (_random.Next(3) == 0 && _world.Store.Broken is null)
        {
            _world.Succeed();
        }
        else if (_random.Next(3) == 0)
        {
            _world.EndRun(new RunOutcome.Failed("EtcdUnreachable", "no endpoint answered"));
        }
    }

    /// <summary>Decides until there is nothing to do, with a crash or a lost write between any two steps.</summary>
    private void Settle()
    {
        for (var step = 0; ; step++)
        {
            var decision = _world.Decide();
            Assert.True(step < 5000, $"does not come to rest at {_world.Now:u}: {decision.Effect}, {decision.Status.CurrentRun}");
            if (Strikes(60))
            {
                continue; // the status did not reach the API; the effect is not carried out
            }

            _world.Write(decision.Status);
            if (Strikes(60))
            {
                _world.Crash(); // the intent is written, the effect is not carried out
                continue;
            }

            if (decision.Effect is null)
            {
                return;
            }

            _world.Act(decision.Effect);
            Assert.NotNull(_world.Object);
            if (Strikes(60))
            {
                _world.Crash();
            }
        }
    }

    private bool Strikes(int oneIn) => _faults && _random.Next(oneIn) == 0;

    private void Pass(TimeSpan time) => _world.Pass(time);

    private T Pick<T>(params T[] values) => values[_random.Next(values.Length)];

    public static bool Mirrors(World world) => world.Store.Copies
        .Select(c => SnapshotName.Of(world.Object!.Metadata, c)).Order(StringComparer.Ordinal)
        .SequenceEqual(world.Mirrors.Keys.Order(StringComparer.Ordinal), StringComparer.Ordinal);

    public static string? Condition(World world, string type) =>
        world.Object!.Status.Conditions?.FirstOrDefault(c => c.Type == type)?.Status;

    /// <summary>The end of a life, for the message of a failed test.</summary>
    public static string Describe(World world) =>
        $"at {world.Now:u}: {JsonSerializer.Serialize(world.Object!, CrdsJson.Default.EtcdBackup)}\n{string.Join(' ', world.Store.Copies.Select(c => $"{c.Id}:{c.Health}"))}";

    public static string Ready(World world) => Condition(world, ConditionTypes.Ready) ?? "";
}
