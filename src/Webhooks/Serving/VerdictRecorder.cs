using System.Collections.Concurrent;
using Daytwo.Admission.Mutating;
using Daytwo.Admission.Requests;
using Daytwo.Admission.Validating;
using Daytwo.Crds.Admission;
using Daytwo.Crds.Admission.Status;
using Daytwo.Rules;
using Microsoft.Extensions.Logging;

namespace Daytwo.Webhooks.Serving;

/// <summary>
/// Keeps what rules said of live requests: counts it, compares it with the policies in force where the API was asked before us, and logs
/// some of what mode Shadow let pass. Safe from any thread.
/// </summary>
internal sealed class VerdictRecorder(TimeProvider time, ILogger logger)
{
    private readonly ShadowSample _sample = new(time);

    public void Validated(ServedRule rule, AdmissionRequest request, ValidationVerdict verdict, TimeSpan took)
    {
        var name = Name(rule, verdict);
        rule.Series.Count(name, took);
        rule.Tally.Count(name);
        if (rule is { PolicyInForce: true, Spec.Mode: RuleMode.Enforce })
        {
            // The policy was asked before us, and what it refuses never gets here.
            Compare(rule, request, verdict.Denial?.Message);
        }

        if (rule.Spec.Mode == RuleMode.Shadow && verdict.Findings.Count > 0 && _sample.Take(rule.Name))
        {
            logger.Shadowed(
                rule.Name,
                OperationNames.Of(request.Operation),
                request.Resource.Resource,
                request.Namespace,
                request.Name,
                KeptMessage.Of(request.Resource.Group, request.Resource.Resource, verdict.Findings[0].Message));
        }
    }

    /// <param name="changing">What the rules said whose changes are answered.</param>
    /// <param name="compared">What those said whose changes the apiserver has made already.</param>
    public void Changed(Candidates candidates, AdmissionRequest request, MutationVerdict changing, MutationVerdict compared, TimeSpan took)
    {
        Count(candidates, changing, RuleSeries.Changed, took);
        Count(candidates, compared, RuleSeries.Differs, took);
        foreach (var (policy, changed) in Completed(compared))
        {
            if (candidates.Find(policy) is { PolicyInForce: true } rule)
            {
                Compare(rule, request, changed ? "it would still be changed" : null);
            }
        }
    }

    /// <param name="said">What the webhook says where the policy said nothing; null when it says nothing either.</param>
    private void Compare(ServedRule rule, AdmissionRequest request, string? said)
    {
        rule.Series.Compared(said is null);
        if (said is null)
        {
            rule.Tally.Agree();
        }
        else
        {
            rule.Tally.Differ(DifferenceSample.Of(request, said, time.GetUtcNow()));
        }
    }

    private static void Count(Candidates candidates, MutationVerdict verdict, string changed, TimeSpan took)
    {
        foreach (var (policy, applied) in Completed(verdict))
        {
            var rule = candidates.Find(policy);
            rule?.Series.Count(applied ? changed : RuleSeries.Passed, took);
            if (applied)
            {
                rule?.Tally.Count(changed);
            }
        }

        foreach (var policy in Failed(verdict))
        {
            var rule = candidates.Find(policy);
            rule?.Series.Count(RuleSeries.Error, took);
            rule?.Tally.Count(RuleSeries.Error);
        }
    }

    /// <summary>A policy that failed is among the applied ones too.</summary>
    private static IEnumerable<(string Policy, bool Changed)> Completed(MutationVerdict verdict) =>
        verdict.Applied.Where(applied => !Failed(verdict).Contains(applied.Policy));

    private static IEnumerable<string> Failed(MutationVerdict verdict)
    {
        var failed = verdict.Failures.Select(failure => failure.Policy);
        if (verdict is { Fatal: not null, Applied: [.., var last] })
        {
            // A fatal error names no policy, but nothing is applied after it.
            failed = failed.Append(last.Policy);
        }

        return failed.Distinct();
    }

    private static string Name(ServedRule rule, ValidationVerdict verdict) =>
        verdict.Findings.Any(finding => finding.IsError) ? RuleSeries.Error
        : verdict.Findings.Count == 0 ? RuleSeries.Passed
        : rule.Spec.Mode switch
        {
            RuleMode.Enforce => RuleSeries.Denied,
            RuleMode.Warn => RuleSeries.Warned,
            RuleMode.Audit => RuleSeries.Audited,
            _ => RuleSeries.Shadowed,
        };
}

/// <summary>Picks some of many: one of a rule every ten seconds.</summary>
internal sealed class ShadowSample(TimeProvider time)
{
    private static readonly TimeSpan Period = TimeSpan.FromSeconds(10);
    private readonly ConcurrentDictionary<string, long> _last = new(StringComparer.Ordinal);

    public bool Take(string rule)
    {
        var now = time.GetTimestamp();
        if (!_last.TryGetValue(rule, out var last))
        {
            return _last.TryAdd(rule, now);
        }

        return time.GetElapsedTime(last, now) >= Period && _last.TryUpdate(rule, now, last);
    }
}

/// <summary>Writes down a request that the outlets answered differently: which object, and nothing of what it holds.</summary>
internal static class DifferenceSample
{
    private const int LongestMessage = 256;

    public static OutletDifference Of(AdmissionRequest request, string said, DateTimeOffset at) =>
        new()
        {
            At = at,
            Request =
                $"{OperationNames.Of(request.Operation)} {request.Resource.Resource}{(request.Subresource.Length > 0 ? "/" + request.Subresource : "")} {(request.Namespace.Length > 0 ? request.Namespace + "/" : "")}{request.Name}",
            Policy = "let it pass as it is",
            Webhook = Short(KeptMessage.Of(request.Resource.Group, request.Resource.Resource, said)),
        };

    private static string Short(string message) => message.Length <= LongestMessage ? message : message[..LongestMessage] + "…";
}

internal static partial class RuleLog
{
    [LoggerMessage(2301, LogLevel.Information, "AdmissionRule {Rule} is in force, digest {Digest}")]
    public static partial void Loaded(this ILogger logger, string rule, string digest);

    [LoggerMessage(2302, LogLevel.Warning, "AdmissionRule {Rule} cannot be put in force: {Reason}")]
    public static partial void NotLoaded(this ILogger logger, string rule, string reason);

    [LoggerMessage(
        2303,
        LogLevel.Information,
        "AdmissionRule {Rule} in shadow mode would have refused {Operation} of {Resource} {Namespace}/{Name}: {Reason}")]
    public static partial void Shadowed(
        this ILogger logger, string rule, string operation, string resource, string @namespace, string name, string reason);
}
