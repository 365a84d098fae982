using Daytwo.Display;
using Daytwo.Objects.Checking;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Recovery;
using Daytwo.Objects.Search;

namespace Daytwo.Cli.Objects;

/// <summary>What became of a plan.</summary>
internal sealed record RecoveryOutcomes(RecoveryPlan Plan)
{
    /// <summary>What the API answered to the writes.</summary>
    public IReadOnlyList<RecoveryResult> Results { get; init; } = [];

    /// <summary>What was read back, in the order of the plan; null when nothing was.</summary>
    public IReadOnlyList<CheckedObject>? Checked { get; init; }

    /// <summary>How to make a second run finish this one.</summary>
    public string Again { get; init; } = "run the command again";

    /// <summary>Whether everything is as the plan said; before the check, whether that is possible.</summary>
    public bool IsComplete =>
        Checked is null ? Plan.Steps.All(step => step.Action != RecoveryAction.Impossible) : !Checked.Any(one => one.IsFailure);
}

/// <summary>The last line of a recovery. Someone who reads only this must know of everything that is not back.</summary>
internal sealed class RecoverySummary(RecoveryOutcomes outcome, SearchResult search)
{
    private const int MostNames = 10;

    private IReadOnlyList<RecoveryStep> Steps => outcome.Plan.Steps;

    public static string Names(IReadOnlyCollection<ObjectKey> keys)
    {
        var isOfSeveral = keys.Select(key => key.Namespace).OfType<string>().Distinct().Skip(1).Any();
        var names = keys.Take(MostNames).Select(key => isOfSeveral && key.Namespace is { } ns ? $"{key} -n {ns}" : key.ToString());
        return string.Join(", ", names) + (keys.Count > MostNames ? $" and {Human.Count(keys.Count - MostNames)} more" : "");
    }

    public string Line()
    {
        IEnumerable<string?> sentences = outcome.Checked is { } found ? [Counts(found), .. Failures(found), .. Remarks(found)] : DryRun();
        return string.Join(' ', sentences.OfType<string>());
    }

    private static string? Listed(string what, IEnumerable<ObjectKey> keys) =>
        keys.ToArray() is { Length: > 0 } all ? $"{Human.Count(all.Length)} {what}: {Names(all)}." : null;

    private string?[] DryRun() =>
    [
        outcome.Plan.IsEmpty && outcome.IsComplete ? "Nothing is missing." : "Nothing was changed.",
        Listed("cannot be recovered", Steps.Where(step => step.Action == RecoveryAction.Impossible).Select(step => step.Key)),
        Related(),
        Earlier(),
        outcome.Plan.IsEmpty ? null : "Run the command without --dry-run to do this.",
    ];

    private string Counts(IReadOnlyList<CheckedObject> found)
    {
        var recovered = Steps.Zip(found).Count(one => one.First.IsDue && !one.Second.IsFailure);
        var start = outcome.Plan.IsEmpty && outcome.IsComplete ? "Nothing is missing." : $"{Human.Count(recovered, "object")} recovered.";
        (int Count, string What)[] counts =
        [
            (found.Count(one => one.Verdict == Verdict.Same), "the same as saved"),
            (found.Count(one => one is { Verdict: Verdict.Different, IsFailure: false }), "different as the plan said"),
            (found.Count(one => one is { Verdict: Verdict.Unknown, IsFailure: false }), "not compared"),
            (found.Count(one => one.Verdict == Verdict.LeftOut), "left out on purpose"),
        ];
        string[] parts = [.. counts.Where(one => one.Count > 0).Select(one => $"{Human.Count(one.Count)} {one.What}")];
        return parts.Length == 0 ? start : $"{start} Checked: {string.Join(", ", parts)}.";
    }

    private string?[] Failures(IReadOnlyList<CheckedObject> found)
    {
        var failures = found.Where(one => one.IsFailure).ToLookup(one => one.Verdict, one => one.Key);
        ObjectKey[] impossible = [.. Steps.Where(step => step.Action == RecoveryAction.Impossible).Select(step => step.Key)];
        var created = Steps.Zip(found).Where(one => one.First.Action == RecoveryAction.Create).Select(one => one.Second);
        var mayHelp = created.Any(one => one is { IsFailure: true, Verdict: Verdict.Different });
        var overwrite = mayHelp ? "; --overwrite writes those again that differ" : "";
        return
        [
            Listed("MISSING", failures[Verdict.Missing]),
            Listed("DIFFERENT, and impossible to replace", failures[Verdict.Different].Intersect(impossible)),
            Listed("DIFFERENT although the plan did not say so", failures[Verdict.Different].Except(impossible)),
            Listed("could not be checked", failures[Verdict.Unknown]),
            outcome.IsComplete ? null : $"Correct the causes above, then {outcome.Again}{overwrite}.",
        ];
    }

    private string?[] Remarks(IReadOnlyList<CheckedObject> found)
    {
        var lost = Steps.Where(step => step.HasLostVolume);
        var kept = Steps.Zip(found).Where(one => one.First.Action == RecoveryAction.Keep && one.Second.Verdict == Verdict.Different);
        return
        [
            Listed("LOST the data of a volume", lost.Select(step => step.Key)),
            Listed("had been deleted twice, with different content", Steps.Where(HasOtherState).Select(step => step.Key)),
            Listed("existed, and stayed different", kept.Select(one => one.First.Key)),
            .. Steps.Select(step => step.FollowUp).OfType<string>().Take(MostNames).Select(followUp => followUp + "."),
            Related(),
            Earlier()
                ?? (outcome.Plan.IsEmpty && outcome.IsComplete ? "--since looks for older deletions, and --at chooses a moment." : null),
        ];
    }

    private bool HasOtherState(RecoveryStep step) => step.IsDue && search.OtherStates.ContainsKey(step.Saved!.Key);

    private string? Related() => Listed("gone too, but not selected", search.Related.Select(life => life.Key))
        ?? Listed("outside of the release's namespace, and not copied", search.NotCopied);

    private string? Earlier() => Listed("deleted earlier, and not recovered", search.Earlier.Select(life => life.Key));
}
