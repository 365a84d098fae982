using System.Text.Json;
using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Crds.Backups.Status;
using Daytwo.Operator.EtcdBackups.Decisions;
using Daytwo.Operator.EtcdBackups.Effects;
using Daytwo.Unit.Tests.Operator.EtcdBackups.Model;
using FsCheck;
using FsCheck.Fluent;

namespace Daytwo.Unit.Tests.Operator.EtcdBackups;

/// <summary>
/// Days in which someone edits schedule, time zone, suspend and rpo at any moment, with the operator running or away, while nothing fails.
/// Beside the rules runs an account of what was really planned.
/// </summary>
[Trait("clock", "virtual")]
public sealed class PlanTests
{
    private static readonly string[] Schedules =
    [
        "* * * * *", "*/15 * * * *", "0 * * * *", "0 3 * * *", "30 2 * * 1-5", "0 0 1 1 *", "0 0 30 2 *",
    ];
    private static readonly string?[] Zones = [null, "Europe/Berlin", "America/New_York", "Asia/Kolkata", "No/Where"];

    public static IEnumerable<TheoryDataRow<int>> Lives => [new(5), new(60) { Traits = { ["tier"] = ["long"] } }];

    [Theory, MemberData(nameof(Lives))]
    public void Only_what_was_planned_is_missed_and_all_that_is_planned_runs(int lives) => Check(lives, (life, random) =>
    {
        if (random.Next(3) == 0)
        {
            life.BeAway(TimeSpan.FromMinutes(random.Next(1, 300)), Edit(random));
        }

        life.Edit(Edit(random));
        life.Live(TimeSpan.FromSeconds(random.Next(1, 20_000)));
    });

    [Theory, MemberData(nameof(Lives))]
    public void With_the_operator_running_nothing_is_ever_missed(int lives) => Check(lives, (life, random) =>
    {
        life.Edit(Edit(random));
        life.Live(TimeSpan.FromSeconds(random.Next(1, 20_000)));
        Assert.Equal(0, life.Missed);
    });

    private static void Check(int lives, Action<Life, Random> step) =>
        Prop.ForAll(Gen.Choose(0, int.MaxValue - 1).ToArbitrary(), seed =>
        {
            var random = new Random(seed);
            var life = new Life(
                new EtcdBackupSpec
                {
                    Schedule = Schedules[random.Next(Schedules.Length)],
                    Jitter = TimeSpan.FromSeconds(random.Next(2) * 40),
                });
            try
            {
                for (var i = 0; i < 12; i++)
                {
                    step(life, random);
                }
            }
            catch (Exception e)
            {
                throw new InvalidOperationException($"seed {seed}, {life}: {e}");
            }
        }).Check(Config.QuickThrowOnFailure.WithMaxTest(lives));

    private static Func<EtcdBackupSpec, EtcdBackupSpec> Edit(Random random) => random.Next(5) switch
    {
        0 => spec => spec with { Suspend = !spec.Suspend },
        1 => spec => spec with { TimeZone = Zones[random.Next(Zones.Length)] },
        2 => spec => spec with { Rpo = random.Next(3) == 0 ? null : TimeSpan.FromMinutes(random.Next(1, 3000)) },
        3 => spec => spec with { StartingDeadlineSeconds = random.Next(2) == 0 ? null : 120 },
        _ => spec => spec with { Schedule = Schedules[random.Next(Schedules.Length)] },
    };

    private sealed class Life(EtcdBackupSpec first)
    {
        private readonly World _world = new(new DateTimeOffset(2026, 5, 1, 0, 7, 31, TimeSpan.Zero), first);
        private readonly HashSet<DateTimeOffset> _planned = [];
        private readonly HashSet<DateTimeOffset> _ran = [];

        public long Missed => _world.Object!.Status.MissedRuns ?? 0;

        public void Edit(Func<EtcdBackupSpec, EtcdBackupSpec> change) => _world.Edit(change);

        /// <summary>The operator does not run; the spec is edited half-way.</summary>
        public void BeAway(TimeSpan time, Func<EtcdBackupSpec, EtcdBackupSpec> change)
        {
            Pass(time / 2);
            _world.Edit(change);
            Pass(time / 2);
            _world.Crash();
        }

        /// <summary>The operator looks when something happens, and when it asked to.</summary>
        public void Live(TimeSpan time)
        {
            for (var end = _world.Now + time; ;)
            {
                var wake = Settle() is { } at && at < end ? at : end;
                Assert.True(Missed <= _planned.Except(_ran).Count(), $"{Missed} missed of {_planned.Count} planned, {_ran.Count} ran");
                Pass((wake - _world.Now) / 2);
                if (_world.Now < wake)
                {
                    AssertCurrent();
                }

                if (_world.Now >= end)
                {
                    return;
                }

                Pass(wake - _world.Now);
            }
        }

        public override string ToString() => $"at {_world.Now:u}: {JsonSerializer.Serialize(_world.Object!, CrdsJson.Default.EtcdBackup)}";

        private void Pass(TimeSpan time)
        {
            var until = _world.Now + time;
            if (!_world.Object!.Spec.Suspend
                && Timetable.Of(_world.Object.Metadata, _world.Object.Spec, _world.Now).Schedule is { } schedule)
            {
                for (
                    var at = schedule.Next(_world.Now);
                    at is { } start && start.ScheduledFor <= until;
                    at = schedule.Next(start.ScheduledFor))
                {
                    _planned.Add(start.ScheduledFor);
                }
            }

            _world.Pass(time);
        }

        private DateTimeOffset? Settle()
        {
            for (var step = 0; ; step++)
            {
                Assert.True(step < 200, "does not come to rest");
                var decision = _world.Decide();
                _world.Write(decision.Status);
                if (decision.Effect is null)
                {
                    return decision.WakeAt;
                }

                _world.Act(decision.Effect);
                if (decision.Effect is Effect.StartRun { ScheduledTime: { } time })
                {
                    _ran.Add(time);
                    _world.Succeed();
                }
            }
        }

        /// <summary>
        /// Until it wakes, deciding would change nothing: what the status and with it the metrics say holds at every moment.
        /// </summary>
        private void AssertCurrent()
        {
            var decision = _world.Decide();
            Assert.Null(decision.Effect);
            Assert.Equal(Text(_world.Object!.Status), Text(decision.Status));
        }

        private static string Text(EtcdBackupStatus status) =>
            string.Join(' ', (status.Conditions ?? []).Select(c => $"{c.Type}={c.Status}/{c.Reason}"))
            + $" next {status.NextRunTime:u} missed {status.MissedRuns}";
    }
}
