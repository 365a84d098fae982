using System.Text.Json.Serialization;

namespace Daytwo.Cli.Proof.AuditLog;

/// <summary>What audit logs contain about rules with both outlets.</summary>
/// <param name="Differences">The first of them.</param>
internal sealed record LogReport(long Events, IReadOnlyList<LoggedRule> Rules, IReadOnlyList<LoggedDifference> Differences)
{
    public long Requests => Rules.Sum(rule => rule.Requests);

    public long Different => Rules.Sum(rule => rule.Different);
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(LogReport))]
internal sealed partial class LogJson : JsonSerializerContext;

/// <summary>The requests about one rule in a log.</summary>
/// <param name="Requests">Requests of which both verdicts are logged.</param>
/// <param name="Broken">Those among them that break the rule, as the webhook says.</param>
/// <param name="Unknown">Requests of which the policy's verdict is not logged: an apiserver may log
/// only one failing policy of a request.</param>
internal sealed record LoggedRule(string Rule, long Requests, long Broken, long Different, long Unknown);

/// <summary>A request that policy and webhook judged differently.</summary>
/// <param name="AuditId">Finds the event again.</param>
/// <param name="Policy">Its messages; none when it let the request pass.</param>
/// <param name="Webhook">Its messages; none when it let the request pass.</param>
internal sealed record LoggedDifference(
    string Rule, string Time, string Request, string AuditId, IReadOnlyList<string> Policy, IReadOnlyList<string> Webhook);
