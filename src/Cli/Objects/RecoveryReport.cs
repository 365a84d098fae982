using System.Text.Json.Nodes;
using Daytwo.Objects.Checking;
using Daytwo.Objects.Recovery;
using Daytwo.Objects.Search;

namespace Daytwo.Cli.Objects;

/// <summary>What <c>backup recover -o json</c> prints.</summary>
/// <param name="Snapshot">Where the namespace comes from, or else the object that was deleted last.</param>
/// <param name="Revision">The state of that object.</param>
/// <param name="Signed">Whether all snapshots that objects come from were made with the key that was given.</param>
/// <param name="DryRun">Whether nothing was written.</param>
internal sealed record RecoveryReport(string Snapshot, long Revision, bool Signed, bool DryRun, IReadOnlyList<RecoveryRow> Objects)
{
    /// <summary>Whether everything is as the plan said; in a dry run, whether that is possible. Otherwise the exit code is 1.</summary>
    public required bool Complete { get; init; }

    /// <summary>The last line that people get.</summary>
    public required string Summary { get; init; }

    /// <summary>What was deleted too long before the others; absent when there is nothing.</summary>
    public IReadOnlyList<EarlierRow>? DeletedEarlier { get; init; }

    /// <summary>What is gone too and probably belongs to the objects, but was not selected; absent when there is nothing.</summary>
    public IReadOnlyList<RelatedRow>? Related { get; init; }

    /// <summary>Gaps and damage in the backup; absent when none were met.</summary>
    public IReadOnlyList<string>? Warnings { get; init; }

    public static RecoveryReport Of(FoundObjects found, RecoveryOutcomes outcome, string summary)
    {
        var (main, results) = (found.Main, outcome.Results.ToDictionary(result => result.Key));
        var lives = found.Search.Lives.ToDictionary(life => life.Key);
        var rows = outcome.Plan.Steps.Select((step, index) =>
        {
            var life = lives[step.Saved!.Key];
            var row = RecoveryRow.Of(step, results.GetValueOrDefault(step.Key), outcome.Checked?[index]);
            return row with { Snapshot = life.Snapshot, Revision = life.Revision };
        });
        EarlierRow[] earlier = [.. found.Search.Earlier.Select(EarlierRow.Of)];
        RelatedRow[] related =
        [
            .. from command in found.Related
               from key in command.Objects
               select new RelatedRow(key.Resource, key.Namespace, key.Name, command.Line),
        ];
        return new RecoveryReport(main.Snapshot, main.Revision, found.Unsigned is null, DryRun: true, [.. rows])
        {
            Complete = outcome.IsComplete,
            Summary = summary,
            DeletedEarlier = earlier.Length > 0 ? earlier : null,
            Related = related.Length > 0 ? related : null,
        };
    }
}

/// <summary>One object of a recovery.</summary>
/// <param name="Outcome">What its write came to; absent for what was not due, and in a dry run.</param>
/// <param name="Refusal">The API's own words; absent when it did not refuse.</param>
internal sealed record RecoveryRow(
    string Resource,
    string? Namespace,
    string Name,
    RecoveryAction Action,
    IReadOnlyList<string> Notes,
    RecoveryOutcome? Outcome,
    string? Refusal)
{
    /// <summary>Where its saved state is.</summary>
    public string? Snapshot { get; init; }

    public long? Revision { get; init; }

    /// <summary>What the API warned of; absent when it did not.</summary>
    public IReadOnlyList<string>? Warnings { get; init; }

    /// <summary>What was read back; absent in a dry run.</summary>
    public Verdict? Result { get; init; }

    /// <summary>Whether that is not what the plan said; absent in a dry run.</summary>
    public bool? Failed { get; init; }

    /// <summary>Why it is missing, left out or unknown, or what went wrong with it.</summary>
    public string? Reason { get; init; }

    /// <summary>Absent when there are none.</summary>
    public IReadOnlyList<CheckedFieldRow>? Differences { get; init; }

    public static RecoveryRow Of(RecoveryStep step, RecoveryResult? result, CheckedObject? found) =>
        new(step.Key.Resource, step.Key.Namespace, step.Key.Name, step.Action, step.Notes, result?.Outcome, result?.Why)
        {
            Warnings = result?.Warnings is [_, ..] warnings ? warnings : null,
            Result = found?.Verdict,
            Failed = found?.IsFailure,
            Reason = found?.Reason,
            Differences = found?.Fields is [_, ..] fields ? [.. fields.Select(CheckedFieldRow.Of)] : null,
        };
}

/// <summary>A field that is not as it was saved. Values of Secrets are hidden.</summary>
/// <param name="Announced">Whether the plan had said so.</param>
internal sealed record CheckedFieldRow(string Path, JsonNode? Saved, JsonNode? Found, string Reason, bool Announced)
{
    public static CheckedFieldRow Of(CheckedField field) =>
        new(field.Change.Path, field.Change.Before, field.Change.After, field.Reason, field.IsAnnounced);
}

/// <summary>An object that is gone, and is not recovered.</summary>
internal sealed record EarlierRow(string Resource, string? Namespace, string Name, DateTimeOffset DeletedBy)
{
    public static EarlierRow Of(SavedLife life) => new(life.Key.Resource, life.Key.Namespace, life.Key.Name, life.Deletion!.By);
}

/// <summary>An object that is gone, and was not selected.</summary>
/// <param name="Command">What recovers it.</param>
internal sealed record RelatedRow(string Resource, string? Namespace, string Name, string Command);
