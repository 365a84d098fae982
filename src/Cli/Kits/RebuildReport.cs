using Daytwo.Bootstrap.Rebuilding;

namespace Daytwo.Cli.Kits;

/// <summary>What <c>restore plan -o json</c> prints while machines are empty.</summary>
/// <param name="Restores">What follows the rebuild, for a person.</param>
internal sealed record RebuildReport(IReadOnlyList<RebuildRow> Rebuilds, string Restores)
{
    public static RebuildReport Of(IEnumerable<RebuildPlan> plans, string restores) => new([.. plans.Select(RebuildRow.Of)], restores);
}

internal sealed record RebuildRow(
    string Machine,
    string Copy,
    DateTimeOffset SealedAt,
    bool Continues,
    IReadOnlyList<string> Warnings,
    IReadOnlyList<PathChanges> Changes)
{
    public static RebuildRow Of(RebuildPlan plan) =>
        new(plan.Machine.Name, plan.Copy.Name, plan.Copy.SealedAt, plan.Continues, plan.Warnings, plan.Copy.Changes);
}
