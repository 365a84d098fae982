namespace Daytwo.Soak.Verdicts;

/// <summary>Everything ends healthy.</summary>
internal static class EndVerdict
{
    /// <param name="failedSteps">Operations that did not end, and accidents from which the cluster did not recover.</param>
    /// <param name="faults">What the checker sees after the last step.</param>
    /// <param name="status">Asked after the last step.</param>
    public static IEnumerable<string> Of(IEnumerable<string> failedSteps, IEnumerable<Fault> faults, Answer status)
    {
        var problems = failedSteps.Concat(faults.Select(fault => $"at the end, {fault}"));
        if (status is { Code: 0, Good: true })
        {
            return problems;
        }

        return problems.Append($"at the end, status exits with {status.Code}: {status.Says}");
    }
}
