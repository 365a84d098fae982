namespace Daytwo.Lab.Tests;

/// <summary>A NodePool with one worker, on the lab's EC2.</summary>
internal static class LabPool
{
    /// <param name="limits">Lines of its spec, with <c>max</c>.</param>
    public static async Task StartPool(this TestLab lab, params string[] limits)
    {
        var pool = await File.ReadAllTextAsync(lab.File("nodepool.yaml"));
        await lab.Apply(pool.Replace("max: 3", string.Join("\n  ", ["min: 1", .. limits]), StringComparison.Ordinal));
    }

    /// <returns>The name of the pool's one worker, when it is Ready and its agent reports.</returns>
    public static async Task<string> AwaitPoolWorker(this TestLab lab, string other = "")
    {
        var name = await lab.Until(
            "nodeclaims", "{.items[?(@.status.readyAt)].metadata.name}", found => found.Split(' ') is [not ""] && found != other);
        await lab.Until($"host/{name}", "{.status.reportedAt}", at => at != "");
        return name;
    }
}
