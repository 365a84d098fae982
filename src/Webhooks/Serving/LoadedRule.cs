using Daytwo.Crds.Admission;
using Daytwo.Rules;
using Daytwo.Rules.Webhooks;

namespace Daytwo.Webhooks.Serving;

/// <summary>The result of loading one rule.</summary>
/// <param name="Served">What requests are judged by: the rule as it is now, or as it last could be
/// served; null when it never could.</param>
/// <param name="Problem">Why it cannot be served as it is now; null when it can.</param>
internal sealed record LoadedRule(string Uid, long Generation, string Digest, ServedRule? Served, string? Problem)
{
    /// <summary>Annotations of an object share 256 KiB.</summary>
    private const int LongestProblem = 300;

    /// <summary>The outlet it was loaded for, which changes within a generation when policies take over.</summary>
    public RuleOutlet Outlet { get; init; }

    /// <summary>What the replica says of it: as in <see cref="ReplicaReport.Rules"/>.</summary>
    /// <param name="isSynced">Whether the parameters it refers to are known.</param>
    public string Report(Func<ParameterReference, bool> isSynced) =>
        Problem is { } problem
            ? ReplicaReport.NotLoadedFor(problem.Length <= LongestProblem ? problem : problem[..LongestProblem] + "…", Served is not null)
        : Served?.Parameters is { } parameters && !isSynced(parameters) ? ReplicaReport.Waiting
        : Digest;
}
