using Daytwo.Cli.Proof.Files;
using Daytwo.Crds.Admission;

namespace Daytwo.Cli.Proof.Comparing;

/// <summary>What to compare, and with how much.</summary>
internal sealed record ComparisonOptions
{
    /// <summary>Requests to generate for each rule.</summary>
    public int Generated { get; init; } = 1000;

    /// <summary>Makes the generated requests; the same seed makes the same.</summary>
    public int Seed { get; init; } = 1;

    /// <summary>Objects of files to replay.</summary>
    public IReadOnlyList<FileObject> Given { get; init; } = [];

    /// <summary>The most stored objects of each resource to replay; 0 for none.</summary>
    public int Live { get; init; }

    /// <summary>Modes in which each rule is tried.</summary>
    public IReadOnlyList<RuleMode> Modes { get; init; } = [RuleMode.Enforce, RuleMode.Warn];

    /// <summary>What the policy is compared with; with Policy itself, a control run that must find nothing.</summary>
    public RuleOutlet Against { get; init; } = RuleOutlet.Webhook;

    /// <summary>Requests in flight.</summary>
    public int Concurrency { get; init; } = 16;

    /// <summary>
    /// Whether objects may be stored in the run's namespace, so that updates and deletions can be
    /// generated: in clusters made for this only.
    /// </summary>
    public bool MayStore { get; init; }
}

/// <summary>How far a run is.</summary>
/// <param name="Step">What is done now.</param>
/// <param name="Done">Requests of this step that are done.</param>
/// <param name="Total">Of how many; null when unknown.</param>
internal readonly record struct ComparisonProgress(string Step, long Done, long? Total);
