using System.Globalization;
using System.Text;
using Daytwo.Backup;
using Daytwo.Backup.Changes.Recording;
using Daytwo.Backup.Pruning;
using Daytwo.Crds.Backups;
using Daytwo.Crds.Backups.Status;
using Daytwo.Operator.EtcdBackups.Effects;
using Daytwo.Operator.EtcdBackups.Observation;
using Daytwo.Operator.Receivers;
using Daytwo.Runtime.Rules;
using Daytwo.Unit.Tests.Operator.EtcdBackups.Model;

namespace Daytwo.Unit.Tests.Operator.EtcdBackups;

/// <summary>
/// Plays a story: lines say what happens, and after each, decisions are made and carried out until nothing is left to do. They are recorded
/// in lines that begin with <c>&gt;</c>; a story file holds both, so it is its own expectation.
/// </summary>
internal sealed class Story
{
    private static readonly DateTimeOffset Midnight = new(2026, 5, 1, 0, 0, 0, TimeSpan.Zero);
    private readonly StringBuilder _played = new();
    private readonly Dictionary<string, string> _conditions = new(StringComparer.Ordinal);
    private World? _world;
    private EtcdBackupSpec _spec = new() { Schedule = "0 * * * *" };

    public static string Play(string text)
    {
        var story = new Story();
        foreach (var line in text.Split('\n').Where(l => !l.StartsWith('>')))
        {
            story._played.Append(line).Append('\n');
            if (line.Length > 0 && !line.StartsWith('#'))
            {
                story.Happen(line.Split(' '), line);
            }
        }

        return story._played.ToString().TrimEnd('\n') + "\n";
    }

    private void Happen(string[] words, string line)
    {
        if (words[0] == "spec")
        {
            _spec = With(_spec, words[1], line[(6 + words[1].Length)..]);
            if (_world is not null)
            {
                _world.Edit(_ => _spec);
                Settle();
            }

            return;
        }

        if (words[0] == "at")
        {
            At(words[1]);
        }
        else
        {
            Happen(words, _world!);
        }

        Settle();
    }

    private void At(string time)
    {
        var days = time.Contains('+', StringComparison.Ordinal) ? int.Parse(time.Split('+')[1], CultureInfo.InvariantCulture) : 0;
        var moment = Midnight.AddDays(days) + TimeSpan.Parse(time.Split('+')[0], CultureInfo.InvariantCulture);
        if (_world is null)
        {
            _world = new World(moment, _spec);
        }
        else
        {
            _world.Pass(moment - _world.Now);
        }
    }

    private static void Happen(string[] words, World world)
    {
        var rest = string.Join(' ', words.Skip(2));
        switch (words[0], words.ElementAtOrDefault(1))
        {
            case ("run", "succeeds"):
                world.Succeed(rest.Length == 0 ? null : rest);
                break;
            case ("run", "locks"):
                world.Succeed(locked: Enum.Parse<SnapshotLock>(rest));
                break;
            case ("run", "skips"):
                world.Succeed(health: SnapshotHealth.Unknown);
                break;
            case ("ping", "succeeds"):
                world.Process.Ping = world.Process.Ping! with { HasEnded = true };
                break;
            case ("ping", "fails"):
                world.Process.Ping = world.Process.Ping! with { HasEnded = true, Failure = ReceiverFailure.TimedOut };
                break;
            case ("run", "fails"):
                world.EndRun(new RunOutcome.Failed(words[2], string.Join(' ', words.Skip(3))));
                break;
            case ("run", "stops"):
                world.EndRun(new RunOutcome.Failed(world.Process.Attempt!.Cancelled!.Reason, world.Process.Attempt.Cancelled.Message));
                break;
            case ("run", "progresses"):
                world.Process.Attempt!.Progress = Progress(
                    Enum.Parse<BackupStage>(words[2]), long.Parse(words[3], CultureInfo.InvariantCulture));
                break;
            case ("user", "requests"):
                var at = (Midnight + TimeSpan.Parse(words[2], CultureInfo.InvariantCulture)).ToString("O");
                var annotations = new Dictionary<string, string> { [Daytwo.Crds.Kinds.RunAnnotation] = at };
                world.Object = world.Object! with { Metadata = world.Object.Metadata with { Annotations = annotations } };
                break;
            case ("operator", "crashes"):
                world.Crash();
                break;
            case ("cluster", "restored"):
                world.Hold = "nobody has looked";
                break;
            case ("cluster", "resumed"):
                world.Hold = null;
                break;
            case ("store", "breaks"):
                world.Store.Broken = (words[2], string.Join(' ', words.Skip(3)));
                break;
            case ("store", "heals"):
                world.Store.Broken = null;
                break;
            case ("store", "holds"):
                world.Store.Add(words[2], words.ElementAtOrDefault(3), world.Now, world.Now);
                world.Process.Stale = true;
                break;
            case ("store", "pins"):
                world.Store.Pinned.Add(words[2]);
                world.Process.Stale = true;
                break;
            case ("cluster", "cloned"):
                world.Store.Clone(world.Now);
                world.Process.Stale = true;
                break;
            case ("owner", "unknown"):
                world.Store.Obstacle = (words[2], string.Join(' ', words.Skip(3)));
                world.Process.Stale = true;
                break;
            case ("store", "loses"):
                world.Store.Copies.RemoveAll(c => c.Id == words[2]);
                world.Process.Stale = true;
                break;
            case ("store", "damages"):
                world.Store.Damage(
                    world.Store.Copies.FindIndex(c => c.Id == words[2]), words.Length > 3 ? string.Join(' ', words.Skip(3)) : null);
                world.Process.Stale = true;
                break;
            case ("store", "locks"):
                var locked = world.Store.Copies.FindIndex(c => c.Id == words[2]);
                world.Store.Copies[locked] = world.Store.Copies[locked] with
                {
                    Facts = world.Store.Copies[locked].Facts with { LockedUntil = world.Now.AddDays(7) },
                };
                world.Process.Stale = true;
                break;
            case ("changes", "begin"):
                world.BeginLine(
                    long.Parse(words[2], CultureInfo.InvariantCulture),
                    words.Length > 3 ? new HistoryGap(world.Now.AddMinutes(-5), world.Now, string.Join(' ', words.Skip(3))) : null);
                break;
            case ("changes", "reach"):
                world.StoreChanges(long.Parse(words[2], CultureInfo.InvariantCulture));
                break;
            case ("changes", "fail"):
                world.Process.Recording = world.Process.Recording with
                {
                    Fault = new RecordingFault(words[2], string.Join(' ', words.Skip(3)), TimeSpan.FromMinutes(1)),
                };
                break;
            case ("secret", "missing"):
                world.Prerequisites = new Prerequisites("SecretMissing", rest);
                break;
            case ("secret", "present"):
                world.Prerequisites = Prerequisites.Met;
                break;
            case ("snapshot", "deleted"):
                world.Mirrors.Remove(words[2]);
                break;
            case ("clock", "jumps"):
                world.Now += TimeSpan.Parse(words[2], CultureInfo.InvariantCulture);
                break;
            case ("object", "deleted"):
                world.Object = world.Object! with { Metadata = world.Object.Metadata with { DeletionTimestamp = world.Now } };
                break;
            default:
                throw new FormatException($"No story line: {string.Join(' ', words)}");
        }
    }

    private static BackupProgress Progress(BackupStage stage, long bytes) => new(stage, bytes, 1000 - bytes, 0, TimeSpan.Zero);

    private void Settle()
    {
        for (var step = 0; ; step++)
        {
            Assert.True(step < 30, $"does not come to rest:\n{_played}");
            if (_world!.Object is null)
            {
                _played.Append("> gone\n");
                return;
            }

            var before = _world.Object.Status;
            var decision = _world.Decide();
            _world.Write(decision.Status);
            Record(before, decision);
            if (decision.Effect is null)
            {
                _played.Append(decision.WakeAt is { } wake ? $"> wake {Time(wake)}\n" : "> wake never\n");
                return;
            }

            _world.Act(decision.Effect);
        }
    }

    private void Record(EtcdBackupStatus before, Decision<EtcdBackupStatus, Effect> decision)
    {
        var now = _world!.Object!.Status;
        if (now.CurrentRun != before.CurrentRun)
        {
            _played.Append(
                now.CurrentRun is { } run
                    ? $"> run {run.Id} attempt {run.Attempt}{(run.RetryAt is { } at ? $" again {Time(at)}" : "")}{(run.Progress is { } p ? $" {p.Step} {p.Bytes}" : "")}\n"
                    : "> run none\n");
        }

        foreach (var notice in decision.Events)
        {
            _played.Append(CultureInfo.InvariantCulture, $"> event {notice.Level} {notice.Reason}: {notice.Note}\n");
        }

        var types = (now.Conditions ?? []).ToDictionary(c => c.Type, c => $"{c.Status} {c.Reason}", StringComparer.Ordinal);
        foreach (var gone in _conditions.Keys.Except(types.Keys).Order(StringComparer.Ordinal).ToArray())
        {
            _conditions.Remove(gone);
            _played.Append(CultureInfo.InvariantCulture, $"> {gone} gone\n");
        }

        foreach (var (type, text) in types.Where(t => _conditions.GetValueOrDefault(t.Key) != t.Value))
        {
            _conditions[type] = text;
            _played.Append(CultureInfo.InvariantCulture, $"> {type} {text}\n");
        }

        if (now.History?.Gaps is [.., var gap] && gap != before.History?.Gaps?[^1])
        {
            _played.Append($"> gap {Time(gap.From)} to {(gap.Until is { } until ? Time(until) : "now")}{(gap.Reason is null ? "" : $": {gap.Reason}")}\n");
        }

        if (now.NextRunTime != before.NextRunTime)
        {
            _played.Append(now.NextRunTime is { } next ? $"> next {Time(next)}\n" : "> next none\n");
        }

        if (now.MissedRuns != before.MissedRuns && now.MissedRuns is not null and not 0)
        {
            _played.Append(CultureInfo.InvariantCulture, $"> missed {now.MissedRuns}\n");
        }

        if (now.Continuous != before.Continuous && now.Continuous is { } changes)
        {
            _played.Append(
                $"> changes {(changes.Since is { } since ? Time(since) : "?")} to {(changes.Through is { } through ? Time(through) : "?")}, revision {changes.Revision}{(changes.LastGap is { } missing ? $", gap until {Time(missing.Until!.Value)}" : "")}{(changes.Message is { } message ? $": {message}" : "")}\n");
        }

        if (now.LastPing != before.LastPing)
        {
            _played.Append(CultureInfo.InvariantCulture, $"> ping {Text(now.LastPing)}\n");
        }

        if (decision.Effect is { } effect)
        {
            _played.Append(CultureInfo.InvariantCulture, $"> do {Text(effect)}\n");
        }
    }

    private static string Text(LastPing? ping) => ping switch
    {
        null => "none",
        { RetryAt: { } at } => $"{ping.Id} {ping.Result} again {Time(at)}",
        _ => $"{ping.Id} {ping.Result}",
    };

    private static string Text(Effect effect) => effect switch
    {
        Effect.Ping ping => $"Ping {ping.Id} attempt {ping.Attempt}",
        Effect.StartRun start => $"StartRun {start.Id} attempt {start.Attempt}",
        Effect.CancelRun cancel => $"CancelRun {cancel.Id} {cancel.Reason}",
        Effect.DeleteStored delete => $"DeleteStored {string.Join(' ', delete.Copies.Select(c => c.Id))}",
        Effect.UpsertSnapshot upsert => $"UpsertSnapshot {upsert.Copy.Id}",
        Effect.DeleteSnapshot delete => $"DeleteSnapshot {delete.Name}",
        _ => effect.GetType().Name,
    };

    private static string Time(DateTimeOffset time) =>
        time.ToString("HH:mm:ss", CultureInfo.InvariantCulture) + ((time - Midnight).Days is not 0 and var days ? $"+{days}" : "");

    private static EtcdBackupSpec With(EtcdBackupSpec spec, string field, string value) => field switch
    {
        "schedule" => spec with { Schedule = value == "none" ? null : value },
        "timeZone" => spec with { TimeZone = value },
        "suspend" => spec with { Suspend = bool.Parse(value) },
        "startingDeadlineSeconds" => spec with { StartingDeadlineSeconds = long.Parse(value, CultureInfo.InvariantCulture) },
        "activeDeadlineSeconds" => spec with { ActiveDeadlineSeconds = long.Parse(value, CultureInfo.InvariantCulture) },
        "keepLast" => spec with { Retention = new RetentionSpec { KeepLast = int.Parse(value, CultureInfo.InvariantCulture) } },
        "maxAge" => spec with { Retention = new RetentionSpec { MaxAge = TimeSpan.Parse(value, CultureInfo.InvariantCulture) } },
        "bucket" => spec with { Store = new() { S3 = new() { Bucket = value } } },
        "insecureUnencrypted" => spec with { InsecureUnencrypted = bool.Parse(value) },
        "rpo" => spec with { Rpo = value == "none" ? null : TimeSpan.Parse(value, CultureInfo.InvariantCulture) },
        "deletionPolicy" => spec with { DeletionPolicy = Enum.Parse<BackupDeletionPolicy>(value) },
        "continuous" => spec with
        {
            Continuous = value == "none" ? null : new ContinuousSpec { Keep = TimeSpan.Parse(value, CultureInfo.InvariantCulture) },
        },
        "ping" => spec with { Ping = value == "none" ? null : new PingSpec { UrlSecret = new() { Name = value } } },
        "verification" => spec with { Verification = Enum.Parse<BackupVerification>(value) },
        _ => throw new FormatException($"No such field in stories: {field}"),
    };
}
