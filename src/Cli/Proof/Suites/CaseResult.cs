namespace Daytwo.Cli.Proof.Suites;

/// <summary>The result of a case.</summary>
/// <param name="Problems">How it differs from what was expected, a line for each; none when it passed.</param>
/// <param name="Cost">What the rule's expressions cost, in the units of the apiserver's budgets.</param>
internal sealed record CaseResult(string File, string Rule, string Case, IReadOnlyList<string> Problems, long Cost)
{
    public bool Passed => Problems.Count == 0;

    /// <summary>What an API may not take as the case has it, though the verdict holds.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];
}

/// <summary>The verdict that a case expects for its request.</summary>
internal enum Expectation
{
    /// <summary>It passes, and nothing is said.</summary>
    Allow,

    /// <summary>It is refused when the rule is in mode Enforce.</summary>
    Deny,

    /// <summary>It passes with a warning when the rule is in mode Warn.</summary>
    Warn,
}
