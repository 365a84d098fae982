using Daytwo.Tests.Support.Checkout;

namespace Daytwo.Tests.Support.RealPrograms;

/// <summary>The real Helm, as a user runs it.</summary>
internal sealed class Helm(string program, string kubeconfig)
{
    public static string Chart { get; } = Repository.Path("charts", "daytwo");

    /// <summary>Skips the test without Helm.</summary>
    public static Helm Require(string kubeconfig = "/dev/null") => new(Programs.Require("helm").Path, kubeconfig);

    public Task<ProcessResult> Run(params string[] words) =>
        DaytwoProgram.Run(program, new Dictionary<string, string> { ["KUBECONFIG"] = kubeconfig }, null, words);

    /// <summary>Installs or upgrades Daytwo's chart.</summary>
    public Task<ProcessResult> Daytwo(string command, params string[] options) =>
        Run([command, "daytwo", Chart, "--namespace=daytwo-system", .. options]);

    /// <summary>Installs or upgrades a user's chart of these objects, and waits for them.</summary>
    public async Task<ProcessResult> Await(string release, string yaml)
    {
        var chart = Directory.CreateTempSubdirectory("daytwo-chart-");
        try
        {
            await File.WriteAllTextAsync(Path.Combine(chart.FullName, "Chart.yaml"), "{apiVersion: v2, name: own, version: 1.0.0}");
            await File.WriteAllTextAsync(Path.Combine(chart.CreateSubdirectory("templates").FullName, "objects.yaml"), yaml);
            return await Run("upgrade", "--install", release, chart.FullName, "--wait", "--timeout=3m");
        }
        finally
        {
            chart.Delete(recursive: true);
        }
    }

    /// <summary>Helm has given up because an object is Stalled, and not because its time was over.</summary>
    public static void AssertStalled(ProcessResult result, string says)
    {
        Assert.NotEqual(0, result.Code);
        Assert.Contains("status: Failed", result.Error, StringComparison.Ordinal);
        Assert.Contains(says, result.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("deadline", result.Error, StringComparison.Ordinal);
    }
}
