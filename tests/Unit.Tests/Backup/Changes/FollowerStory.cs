using System.Globalization;
using System.Text;
using Daytwo.Backup.Changes.Files;
using Daytwo.Backup.Changes.Following;
using Daytwo.Backup.Changes.Recording;
using Daytwo.Backup.Verification;
using Daytwo.Etcd;
using Daytwo.Etcd.Watching;

namespace Daytwo.Unit.Tests.Backup.Changes;

/// <summary>Plays a story: each line is a time and what etcd or the store answers, and the indented lines are the steps taken.</summary>
/// <remarks>
/// <c>wake</c> ends a wait. Steps on files and leases succeed at once, unless <c>next STEP FAILURE</c> came before. A revision is its
/// number, or <c>NUMBER=KEY,KEY</c>: the key <c>gone</c> is deleted, <c>leased</c> has a lease, and <c>huge</c> fills a file.
/// </remarks>
internal sealed class FollowerStory
{
    private const string Owner = "owner";

    private readonly FollowerMachine _machine = new(Owner, TimeSpan.FromSeconds(3));
    private readonly Dictionary<string, Exception> _failures = [];
    private readonly StringBuilder _played = new();
    private string _uploader = "busy";

    public string Play(string story)
    {
        foreach (var line in story.TrimEnd('\n').Split('\n').Where(line => !line.StartsWith(' ')))
        {
            _played.Append(line).Append('\n');
            switch (line.Split(' '))
            {
                case [""] or ["#", ..]: break;
                case ["uploader", var state]: _uploader = state; break;
                case ["next", var step, var failure]: _failures.Add(step, Failure(failure)); break;
                case [var time, .. var words]: Advance(Time(time), Result(words)); break;
            }
        }

        Assert.Empty(_failures);
        return _played.ToString();
    }

    private void Advance(DateTimeOffset at, StepResult? result)
    {
        var now = new FollowerContext(at - DateTimeOffset.UnixEpoch, at, _uploader == "idle", _uploader == "full");
        while (result is not null)
        {
            var steps = _machine.Next(result, now);
            _played.Append("    ").AppendJoin("; ", steps.Select(step => $"{step.GetType().Name} {Details(step)}".TrimEnd())).Append('\n');
            result = ResultAtOnce(steps[^1]);
        }
    }

    private StepResult? ResultAtOnce(FollowerStep step) => step switch
    {
        _ when _failures.Remove(step.GetType().Name, out var failure) => new StepResult.Failed(failure),
        FollowerStep.Append append => new StepResult.Appended(append.Revision, Size(append.Revision.Content)),
        FollowerStep.CreateFile or FollowerStep.CompleteFile or FollowerStep.LookUpLeases => new StepResult.Done(),
        _ => null,
    };

    private static StepResult Result(string[] words) => words switch
    {
        ["start" or "wake"] => new StepResult.Done(),
        ["cluster", var cluster, "at", var revision] => new StepResult.Connected(cluster, Number(revision)),
        ["no", "tail"] => new StepResult.TailFound(null),
        ["tail", var last] => new StepResult.TailFound(new HistoryTail(new LineId(Time("0s"), "a", Owner), 2, Revision(last), Time("5s"))),
        ["no", "snapshots"] => new StepResult.SnapshotsListed([]),
        ["snapshots", .. var all] => new StepResult.SnapshotsListed([.. all.Select(Snapshot)]),
        ["member", "at", var revision] => new StepResult.Watching(Number(revision)),
        ["revisions", .. var all] => new StepResult.Received([.. all.Select(Revision)]),
        ["fails", var failure] => new StepResult.Failed(Failure(failure)),
        _ => throw new FormatException($"unknown line: {string.Join(' ', words)}"),
    };

    private static string Details(FollowerStep step) => step switch
    {
        FollowerStep.Watch watch => $"from {watch.From}",
        FollowerStep.CreateFile create => Text(create.Line),
        FollowerStep.Append { Revision: var revision } => $"{revision.Content.Revision} {(revision.IsLate ? "late" : "")}",
        FollowerStep.Wait wait => $"{wait.Time.TotalSeconds}s",
        FollowerStep.ReportNewLine report => $"{Text(report.Line)} from {report.First}{Text(report.Gap)}",
        FollowerStep.ReportContinued { Tail: var tail } => $"{Text(tail.Line)} {tail.First}..{tail.Last.Revision}",
        FollowerStep.ReportIdle report => Text(report.At),
        FollowerStep.ReportFault { Fault: EtcdException etcd } => etcd.Failure.ToString(),
        FollowerStep.ReportFault report => report.Fault?.Message ?? "none",
        _ => "",
    };

    private static Exception Failure(string name) => name switch
    {
        "DiskFull" => new SpoolException(name, new IOException()),
        "StoreAway" => new IOException(name),
        _ => new EtcdException(new Uri("https://localhost"), Enum.Parse<EtcdFailure>(name), default, name),
    };

    /// <summary>From <c>CLUSTER:REVISION@TIME</c>.</summary>
    private static LineStart Snapshot(string text)
    {
        var parts = text.Split(':', '@');
        return new LineStart(parts[0], Number(parts[1]), Time(parts[2]));
    }

    private static ChangedRevision Revision(string text)
    {
        var parts = text.Split('=', ',');
        var keys = parts.Skip(1).DefaultIfEmpty("key");
        return new ChangedRevision(
            Number(parts[0]), [.. keys.Select(key => new ChangedKey(key == "gone", Encoding.UTF8.GetBytes(key), key == "leased" ? 1 : 0))]);
    }

    private static long Size(ChangedRevision revision) => revision.Changes[0].Record.Span.SequenceEqual("huge"u8) ? 17 << 20 : 100;

    private static long Number(string text) => long.Parse(text, CultureInfo.InvariantCulture);

    private static DateTimeOffset Time(string text) => DateTimeOffset.FromUnixTimeSeconds(Number(text.TrimEnd('s')));

    private static string Text(DateTimeOffset time) => $"{time.ToUnixTimeSeconds()}s";

    private static string Text(LineId line) => $"{line.ClusterId}@{Text(line.Since)}";

    private static string Text(HistoryGap? gap) => gap is null ? "" : $", gap {Text(gap.After)}..{Text(gap.Until)} ({gap.Cause})";
}
