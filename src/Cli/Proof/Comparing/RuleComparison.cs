using Daytwo.Cli.Proof.Replaying;

namespace Daytwo.Cli.Proof.Comparing;

/// <summary>What comparing one rule on one apiserver came to.</summary>
/// <param name="Requests">Requests sent through each outlet.</param>
/// <param name="Judged">Those that reached the rule: the API would do them without it, and its conditions hold.</param>
/// <param name="Different">How often policy and webhook answered differently.</param>
/// <param name="EngineDiffers">How often the engine in this program says otherwise than the policy,
/// of the requests that the API would do without the rule.</param>
/// <param name="Verdicts">How often which verdict, of the policy.</param>
/// <param name="Differences">The first of them, whole.</param>
internal sealed record RuleComparison(
    string Rule,
    string Apiserver,
    string Mode,
    long Requests,
    long Judged,
    long Different,
    long EngineDiffers,
    IReadOnlyDictionary<AnswerKind, long> Verdicts,
    double Seconds,
    IReadOnlyList<ItemDifference> Differences)
{
    public bool Equal => Different == 0 && EngineDiffers == 0;
}

/// <summary>A request that policy, webhook and engine do not all answer alike.</summary>
/// <param name="Mode">Of the rule: Enforce or Warn.</param>
/// <param name="Request">What was sent.</param>
/// <param name="Aspects">In what policy and webhook differ; none when it is the engine alone that differs.</param>
/// <param name="Engine">In what the engine in this program differs from the policy, a line for each
/// aspect; null where it agrees or had no say.</param>
internal sealed record ItemDifference(
    string Apiserver, string Mode, string Request, IReadOnlyList<AspectDifference> Aspects, string? Engine);

/// <summary>One aspect in which two answers differ; long values are cut.</summary>
internal sealed record AspectDifference(Aspect Aspect, string Policy, string Webhook);

/// <summary>What of two answers can differ.</summary>
internal enum Aspect
{
    Verdict,
    Code,
    Reason,
    Message,
    Warnings,
    Object,
}
