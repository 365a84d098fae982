namespace Daytwo.Cli.Proof.Auditing;

/// <summary>What to report.</summary>
internal sealed record AuditOptions
{
    public const int DefaultMaxResults = 500;

    /// <summary>The most results in one report.</summary>
    public int MaxResults { get; init; } = DefaultMaxResults;

    /// <summary>A report for each namespace and one for the rest, instead of one for all.</summary>
    public bool ByNamespace { get; init; }
}

/// <summary>How far an audit is.</summary>
/// <param name="Step">What is being read, such as <c>pods</c>.</param>
/// <param name="Done">Objects of this step so far.</param>
/// <param name="Total">Of how many; null when unknown.</param>
internal sealed record AuditProgress(string Step, long Done, long? Total);
