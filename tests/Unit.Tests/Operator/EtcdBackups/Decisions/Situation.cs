using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using System.Text.RegularExpressions;
using Daytwo.Backup;
using Daytwo.Backup.Changes.Files;
using Daytwo.Backup.Pruning;
using Daytwo.Crds;
using Daytwo.Operator.EtcdBackups.Decisions;
using Daytwo.Operator.EtcdBackups.Effects;
using Daytwo.Operator.EtcdBackups.Observation;
using Daytwo.Unit.Tests.Operator.EtcdBackups.Model;

namespace Daytwo.Unit.Tests.Operator.EtcdBackups.Decisions;

/// <summary>
/// One decision about an hourly backup, at 09:10, whose run "last" of 09:00 went well. Words say what else is so, and what must follow:
/// those below, conditions, and fields of the object (of its status, unless they say otherwise). An underscore stands for a space.
/// </summary>
internal static class Situation
{
    private const string Shown = "currentRun.progress";
    private const string Calm = "metadata.name=nightly metadata.uid=uid-1 metadata.generation=1 metadata.creationTimestamp=05:30 "
        + "schedule=0_*_*_*_* observedGeneration=1 lastScheduleTime=09:00 ownership.generation=1-first stored=last@09:00 "
        + "lastRun.id=last lastRun.startedAt=09:00 lastRun.result=Succeeded lastSuccess.id=last lastSuccess.snapshot=last "
        + "lastSuccess.startedAt=09:00 lastSuccess.completedAt=09:00 lastSuccess.verifiedAt=09:00";

    private static readonly LineId Line = LineId.Begin(Time("05:00"), "cafe", LineId.OwnerOf("nightly"));

    public static Seen Of(string given) => With(
        new(new(), [], Prerequisites.Met, null, StoreView.Unknown) { Reach = new(true, Prerequisites.Met) }, $"{Calm} {given}".Trim());

    public static DateTimeOffset Time(string time) => DateTimeOffset.Parse($"2026-05-01T{time}Z", CultureInfo.InvariantCulture);

    public static void Check(string given, string expected)
    {
        var now = Time(Words($"now=09:10 {given}").Last(word => word.Key == "now").Value);
        var (status, effect, wake, events) = EtcdBackupDecisions.Decide(Of(given), now);
        var json = JsonSerializer.SerializeToNode(new() { Status = status }, CrdsJson.Default.EtcdBackup)!["status"];
        var conditions = status.Conditions!;
        var messages = string.Join(' ', conditions.Select(one => one.Message).Concat(events.Select(one => one.Note)));
        Assert.Equal(Words(expected), Words(expected).Select(word => (word.Key, word.Key switch
        {
            "do" => Text(effect),
            "wake" => Short(wake?.ToString("s", CultureInfo.InvariantCulture)),
            "events" => string.Join(',', events.Select(one => one.Reason)),
            "says" or "omits" => messages.Contains(word.Value, StringComparison.Ordinal) == (word.Key == "says") ? word.Value : messages,
            [>= 'A' and <= 'Z', ..] => conditions.FirstOrDefault(c => c.Type == word.Key) is { } c ? $"{c.Status}/{c.Reason}" : null,
            _ => Short(word.Key.Split('.').Aggregate(json, (at, k) => int.TryParse(k, out var i) ? at?[i] : at?[k])?.ToString()),
        } is { Length: > 0 } found ? found : "none")));
    }

    private static IEnumerable<(string Key, string Value)> Words(string text) =>
        Regex.Replace(text, @"run-(\d+)", "nightly-20260501-$1-4a49acf8").Split(' ').Select(word => word.Replace('_', ' ').Split('='))
            .Select(pair => (pair[0], pair.ElementAtOrDefault(1) ?? ""));

    private static string Short(string? value) => Regex.Replace(value ?? "", @"^2026-05-01T(.{5})(?::00|(:..)).*", "$1$2");

    private static string? Text(Effect? effect) => effect switch
    {
        Effect.StartRun start => $"Start:{start.Id}{(start.IsRequested ? ":requested" : "")}",
        Effect.CancelRun cancel => $"Cancel:{cancel.Id}",
        Effect.DeleteStored delete => $"Delete:{string.Join(',', delete.Copies.Select(copy => copy.Id))}",
        Effect.Ping ping => $"Ping:{ping.Attempt}",
        _ => effect?.GetType().Name,
    };

    private static Seen With(Seen seen, string words) => Words(words).Aggregate(seen, (next, word) => With(next, word.Key, word.Value));

    private static Seen With(Seen seen, string key, string value)
    {
        var (store, listing, view, parts) = (seen.Store, seen.Store.Content!, seen.Recording.View, value.Split('-', '@', '/'));
        var (number, seconds, state) = (Number(parts[0]), TimeSpan.FromSeconds(Number(parts[0])), store.Content?.State!);
        var run = new RunAttempt("run", seen.Object.Status.CurrentRun?.Attempt ?? 1, default, null, null, null);
        return key switch
        {
            "now" => seen,
            "schedule" => With(With(seen, "spec.schedule", value), "plan.schedule", value),
            "one-off" => With(seen, "spec.schedule=none"),
            "suspended" => With(seen, "spec.suspend=true"),
            "never-ran" => With(seen, "lastRun=none lastSuccess=none stored="),
            "prunable" => With(seen, "spec.retention.keepLast=1 stored=a@07:00,b@08:00,last@09:00"),
            "deleted" => With(
                seen, $"spec.deletionPolicy=Delete metadata.deletionTimestamp=09:10 metadata.finalizers=[\"{Kinds.Finalizer}\"]"),
            "requested" => Set(seen, ["metadata", "annotations", Kinds.RunAnnotation], value),
            "take-over" => Set(seen, ["metadata", "annotations", Kinds.TakeOverAnnotation], "old@there"),
            "held" => Listed(listing with { WasHeld = true }) with { Hold = "restored" },
            "just-held" => seen with { Hold = "restored" },
            "no-secret" => seen with { Prerequisites = new("SecretMissing", "") },
            "new-key" => seen with { Prerequisites = Prerequisites.Met with { KeyId = "new" } },
            "unchecked" => seen with { Reach = new(true, null) },
            "unreachable" => seen with { Reach = new(true, new("Unreachable", "")) },
            "attempt" => With(seen, $"currentRun.id=run currentRun.attempt={value} currentRun.startedAt=09:05"),
            "running" => seen with { Run = run },
            "cancelled" => seen with { Run = run with { CancellingFor = seconds } },
            "sent" => seen with { Run = run with { Progress = new(BackupStage.Transferring, number, 700, 0, default) } },
            "shown" => With(seen, $"{Shown}.step=Transferring {Shown}.bytes={number} {Shown}.observedAt={parts[1]}"),
            "failed" => Ended(new RunOutcome.Failed("Broken", "broken pipe", Final: value == "finally")),
            "succeeded" => Ended(new RunOutcome.Succeeded(listing.Snapshots[0], default)),
            "elapsed" => seen with { Run = (seen.Run ?? run) with { Elapsed = seconds } },
            "calling" => seen with { Ping = new("last", 1) },
            "called" => seen with { Ping = new("last", number) { HasEnded = true } },
            "call-failed" => seen with { Ping = new("last", number) { HasEnded = true, Failure = new("Refused", "teapot") } },
            "stored" => With(seen with { Store = new(null, Listing(value), false, default, null) }, "mirrored", value),
            "mirrored" => seen with { Snapshots = [.. Listing(value).Snapshots.Select(Mirror)] },
            "unlisted" => seen with { Store = StoreView.Unknown },
            "stale" => seen with { Store = store with { Stale = true } },
            "busy" => seen with { Store = store with { Running = StoreWork.Listing } },
            "age" => seen with { Store = store with { Age = seconds } },
            "vanished" => seen with { Store = store with { Vanished = value } },
            "store-failed" => seen with { Store = store with { Fault = new("StoreDown", "", 2, seconds) } },
            "unreadable" => Listed(listing with { Unreadable = [new($"snapshots/{value}/manifest.json", "")] }),
            "archived" => Listed(listing with { Archived = new Dictionary<string, string> { [value] = "thaw it" } }),
            "obstacle" => Listed(listing with { Ownership = listing.Ownership with { Settled = null, Obstacle = (value, "no entry") } }),
            "other-etcd" => Listed(listing with { Ownership = listing.Ownership with { Settled = null, IsOfOtherEtcd = true } }),
            "generation" => Listed(listing with { Ownership = listing.Ownership with { Settled = new() { Generation = value } } }),
            "bad-generation" => Holding(state with { Generations = state.Generations with { Unreadable = ["2.json"] } }),
            "other-key" => Holding(state with { Snapshots = [.. state.Snapshots.Select(s => s with { KeyId = "k", FitsKey = false })] }),
            "files-from" => Holding(state with { Lines = [new(Line, [new(number, number, 1100, Time("09:00"), 1)])] }),
            "recording" => Recorded(With(seen, "spec.continuous.keep=2h")),
            "changes" => Viewing(new() { Line = Line, First = number, Last = Number(parts[1]), Through = Time("09:10") }),
            "through" => Viewing(view with { Through = Time(value) }),
            "gap" => Viewing(view with { Gap = new(Time(parts[0]), Time(parts[1]), "compacted") }),
            "known-gap" => With(seen, $"continuous.lastGap.after={parts[0]} continuous.lastGap.until={parts[1]}"),
            "recorder-failed" => seen with { Recording = seen.Recording with { Fault = new("Lagging", "behind", seconds) } },
            "stamped" => seen with { Snapshots = [.. seen.Snapshots.Select(one => one.Spec.Id == parts[0] ? Stamped(one) : one)] },
            "mirror" => Newest(Set(seen.Snapshots[0], CrdsJson.Default.EtcdSnapshot, parts[0].Split('.'), parts[1])),
            [>= 'A' and <= 'Z', ..] => Set(seen, ["status", "conditions"], $$"""
                [{"type":"{{key}}","status":"{{parts[0]}}","reason":"{{parts[1]}}","message":"earlier","observedGeneration":1}]
                """),
            _ => Set(seen, key.Split('.') is ["spec" or "metadata", ..] path ? path : ["status", .. key.Split('.')], value),
        };

        static int Number(string text) => int.TryParse(text, out var parsed) ? parsed : 0;
        EtcdSnapshot Stamped(EtcdSnapshot one) => one with { Metadata = one.Metadata with { CreationTimestamp = Time(parts[1]) } };
        Seen Ended(RunOutcome outcome) => seen with { Run = run with { Outcome = outcome } };
        Seen Listed(StoreContent content) => seen with { Store = store with { Content = content } };
        Seen Holding(StoreState next) => Listed(listing with { State = next });
        Seen Newest(EtcdSnapshot mirror) => seen with { Snapshots = [mirror, .. seen.Snapshots.Skip(1)] };
        Seen Viewing(Daytwo.Backup.Changes.Recording.RecorderView next) => seen with { Recording = seen.Recording with { View = next } };
        static Seen Recorded(Seen next) => next with { Recording = next.Recording with { Target = RecordTarget.Of(next.Object.Spec) } };
    }

    /// <summary>Copies as <c>ID@TIME/TRAIT</c>, oldest first. Their revisions begin at 1000.</summary>
    private static StoreContent Listing(string copies)
    {
        var store = new ModelStore();
        foreach (var parts in copies.Split(',', StringSplitOptions.RemoveEmptyEntries).Select(copy => copy.Split('@', '/')))
        {
            var (at, trait) = (Time(parts[1]), parts[^1]);
            var health = Enum.TryParse<SnapshotHealth>(trait, out var named) ? named : SnapshotHealth.Verified;
            var copy = store.Add(parts[0], trait == "foreign" ? null : "nightly", at, at, health);
            var facts = copy.Facts with { LockedUntil = trait == "locked" ? Time("23:00") : null };
            store.Copies[^1] = copy with { Facts = facts, Archive = trait == "archived" ? "thaw it" : null };
            store.Requested.UnionWith(trait == "requested" ? [copy.Id] : []);
        }

        return store.Content(Time("09:10"));
    }

    private static EtcdSnapshot Mirror(StoredSnapshot copy) => new()
    {
        Metadata = new() { Name = SnapshotName.Of(new() { Name = "nightly" }, copy), CreationTimestamp = copy.CreatedAt },
        Spec = new() { Id = copy.Id },
        Status = SnapshotStatus.Of(copy, ModelStore.Address, null, copy.CreatedAt),
    };

    private static Seen Set(Seen seen, string[] path, string value) =>
        seen with { Object = Set(seen.Object, CrdsJson.Default.EtcdBackup, path, value) };

    private static T Set<T>(T target, JsonTypeInfo<T> type, string[] path, string value)
    {
        var root = JsonSerializer.SerializeToNode(target, type)!;
        path[..^1].Aggregate(root, (node, key) => node[key] ??= new JsonObject())[path[^1]] = value == "none" ? null
            : Regex.IsMatch(value, @"^(\d+|true|\[.*)$") ? JsonNode.Parse(value)
            : Regex.Replace(Regex.Replace(value, @"^\d\d:\d\d$", "$0:00"), @"^\d\d:\d\d:\d\d$", "2026-05-01T$0Z");
        return root.Deserialize(type)!;
    }
}
