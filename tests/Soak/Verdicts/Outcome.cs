namespace Daytwo.Soak.Verdicts;

/// <summary>One assertion of a run.</summary>
/// <param name="Basis">How much was looked at.</param>
internal sealed record Outcome(string Assertion, string Basis, IReadOnlyList<string> Problems)
{
    /// <summary>Ends with the line that every tier of <c>./test</c> ends with.</summary>
    /// <returns>The exit code.</returns>
    public static int Report(IReadOnlyList<Outcome> outcomes, TextWriter output)
    {
        foreach (var outcome in outcomes)
        {
            output.WriteLine($"{(outcome.Problems.Count == 0 ? "ok" : "FAILED"),-8}{outcome.Assertion} ({outcome.Basis})");
            foreach (var problem in outcome.Problems)
            {
                output.WriteLine($"        - {problem}");
            }
        }

        var failed = outcomes.Count(outcome => outcome.Problems.Count > 0);
        output.WriteLine($"{outcomes.Count - failed} passed, {failed} failed, 0 skipped");
        return failed == 0 ? 0 : 1;
    }
}
