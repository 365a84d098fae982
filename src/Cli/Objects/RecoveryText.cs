using System.Globalization;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Display;
using Daytwo.Objects.Checking;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Recovery;
using Daytwo.Objects.Search;

namespace Daytwo.Cli.Objects;

/// <summary>Writes a recovery for people: its plan, its progress, and what was found afterwards.</summary>
internal sealed class RecoveryText(TextWriter text, Surroundings around, FoundObjects found)
{
    private const int MostFields = 10;

    private readonly Dictionary<ObjectKey, SavedLife> _lives = found.Search.Lives.ToDictionary(life => life.Key);

    private readonly bool _isOfSeveralNamespaces = found.Search.Lives.Count(life => life.Key.IsNamespace) > 1;

    public void Plan(RecoveryPlan plan)
    {
        text.WriteLine(Origin());
        var table = new TextTable("ACTION", "OBJECT", "NAMESPACE", "NOTES");
        foreach (var step in plan.Steps.Where(step => step.Action != RecoveryAction.LeaveOut))
        {
            var notes = string.Join("; ", step.Notes.Append(DeletedFirst(step)).Append(OtherState(step)).OfType<string>());
            table.Add(
                Action(step.Action), VisibleText.Of(step.Key.ToString()), VisibleText.Of(step.Key.Namespace ?? "-"), VisibleText.Of(notes));
        }

        // There may be thousands of pods and events.
        var leftOut = plan.Steps.Where(step => step.Action == RecoveryAction.LeaveOut);
        foreach (var group in leftOut.GroupBy(step => (step.Key.Resource, step.Key.Namespace, Why: WhyLeftOut(step))))
        {
            table.Add("leave out", $"{group.Count()} {VisibleText.Of(group.Key.Resource)}", VisibleText.Of(group.Key.Namespace ?? "-"), group.Key.Why);
        }

        table.Write(text);
        if (found.Search.Earlier is [{ Deletion: { } last }, ..] earlier)
        {
            var names = VisibleText.Of(RecoverySummary.Names([.. earlier.Select(life => life.Key)]));
            var since = LocalTime.Word(earlier[^1].Deletion!.By);
            text.WriteLine($"Not recovered, because deleted earlier, the last at about {Time(last.By)}: {names}. --since {since} recovers these, too.");
        }

        foreach (var (line, objects) in found.Related)
        {
            var names = string.Join(", ", objects.Select(key => key.Namespace is { } ns ? $"{key} -n {ns}" : key.ToString()));
            text.WriteLine($"Gone too, and probably part of the same application: {VisibleText.Of(names)}. This recovers them:");
            text.WriteLine($"    {VisibleText.Of(line)}");
        }

        if (found.Unsigned is { } warning)
        {
            text.WriteLine(warning);
        }
    }

    public void Written(RecoveryResult result)
    {
        var name = _isOfSeveralNamespaces && result.Key.Namespace is { } ns ? $"{result.Key} -n {ns}" : result.Key.ToString();
        string?[] parts = [name, result.Outcome.ToString().ToLowerInvariant(), result.Why];
        text.WriteLine(VisibleText.Of(string.Join(": ", parts.OfType<string>())));
        foreach (var warning in result.Warnings)
        {
            text.WriteLine($"  warning: {VisibleText.Of(warning)}");
        }
    }

    public void Result(RecoveryOutcomes outcome, string summary)
    {
        // What is wrong comes last, next to the summary.
        foreach (var one in (outcome.Checked ?? []).Where(one => one.IsFailure || one.Fields.Count > 0).OrderBy(one => one.IsFailure))
        {
            var verdict = one.Verdict.ToString().ToLowerInvariant();
            var name = VisibleText.Of(one.Key.Namespace is { } ns ? $"{one.Key} -n {ns}" : one.Key.ToString());
            var reason = one.Reason is null ? "" : ": " + VisibleText.Of(one.Reason);
            text.WriteLine(one.IsFailure ? $"{around.Ink.Bad(verdict)} {name}{reason}" : $"{verdict}, as the plan said: {name}");
            Fields(one);
        }

        text.WriteLine(VisibleText.Of(summary));
    }

    private static string WhyLeftOut(RecoveryStep step) =>
        step.IsRecreated ? "created again by controllers" : VisibleText.Of(step.Notes[0]);

    private void Fields(CheckedObject one)
    {
        foreach (var (change, reason, _) in one.Fields.OrderBy(field => field.IsAnnounced).Take(MostFields))
        {
            var why = reason == one.Reason ? "" : $"  ({VisibleText.Of(reason)})";
            foreach (var (index, line) in FieldText.Of(change.Path, change.Before, change.After).Index())
            {
                text.WriteLine($"    {line}{(index == 0 ? why : "")}");
            }
        }

        if (one.Fields.Count > MostFields)
        {
            text.WriteLine($"    … and {one.Fields.Count - MostFields} more fields, which -o json has");
        }
    }

    private string Origin()
    {
        var main = found.Main;
        var snapshot = found.Snapshots.First(snapshot => snapshot.Name == main.Snapshot);
        var state = string.Create(CultureInfo.InvariantCulture, $"From {main.Snapshot}, revision {main.Revision}");
        var others = found.Snapshots.Count > 1 ? $", and {Human.Count(found.Snapshots.Count - 1, "other snapshot")}" : "";
        if (main.Deletion is { } deletion && deletion.After == deletion.By)
        {
            return $"{state}, before the deletion at about {Time(deletion.By)}{others}:";
        }

        return $"{state}{(snapshot.Time is { } time ? $", as of {Time(time)}" : "")}{others}:";
    }

    private string Action(RecoveryAction action) => action switch
    {
        RecoveryAction.Create => around.Ink.Good("create"),
        RecoveryAction.Finish => around.Ink.Good("finish"),
        RecoveryAction.Replace => around.Ink.Heed("replace"),
        RecoveryAction.Keep => "keep",
        _ => around.Ink.Bad("impossible"),
    };

    /// <summary>It may have been deleted on purpose, which only the user knows.</summary>
    private string? DeletedFirst(RecoveryStep step)
    {
        if (!step.IsDue || step.Saved?.Key is not { Namespace: { } name } key || _lives[key] is not { Deletion: { } deletion } life)
        {
            return null;
        }

        var ns = _lives.GetValueOrDefault(ObjectKey.OfNamespace(name));
        var isFirst =
            ns?.Deletion is not null && (life.Snapshot == ns.Snapshot ? life.Revision < ns.Revision : deletion.By < ns.Deletion.After);
        return isFirst ? $"it was deleted before its namespace, at about {Time(deletion.By)}" : null;
    }

    private string? OtherState(RecoveryStep step) => step.IsDue && found.Search.OtherStates.TryGetValue(step.Saved!.Key, out var other)
        ? $"another of this name, with other content, was deleted at about {Time(other.Deletion!.By)}: --at {other.Revision} recovers that"
        : null;

    private string Time(DateTimeOffset time) => LocalTime.Of(time, around.Time.LocalTimeZone);
}
