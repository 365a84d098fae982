namespace Daytwo.Cluster.Tests.Cli;

public sealed class DemoTests
{
    /// <summary>Both wait for the next minute, so they wait together.</summary>
    [Fact]
    public async Task Demo_shows_backups_and_rules_with_real_programs_and_with_what_the_program_carries()
    {
        Programs.Require("etcd");
        Programs.Require("kube-apiserver");
        Programs.RequireS3();

        var results = await Task.WhenAll(
            DaytwoProgram.Run("demo", "--once", "--offline"),
            DaytwoProgram.Run("demo", "--once", "--offline", "--embedded", "--directory"));

        foreach (var output in results.Select(r => r.Good()))
        {
            Assert.Contains(
                "a scheduled and a one-off backup were taken, stored and verified; a policy and a webhook refused what their rules forbid",
                output,
                StringComparison.Ordinal);
            Assert.Contains("before-the-upgrade", output, StringComparison.Ordinal);
            Assert.Contains(
                "deployments.apps \"web\" is forbidden: ValidatingAdmissionPolicy 'fixed-tags.rule.daytwo.dev'",
                output,
                StringComparison.Ordinal);
            Assert.Contains(
                "admission webhook \"validate-fail.webhooks.daytwo.dev\" denied the request: AdmissionRule 'memory-limits' denied request",
                output,
                StringComparison.Ordinal);
            Assert.False(Directory.Exists(Folder(output)), $"{Folder(output)} is left");
        }
    }

    [Fact]
    public async Task Printed_commands_delete_a_namespace_with_a_secret_and_get_it_back()
    {
        Programs.Require("kube-controller-manager");
        Programs.Require("kubectl");
        using var demo = DaytwoProgram.Start(DaytwoProgram.Executable, new Dictionary<string, string>(), "demo", "--offline");
        try
        {
            var lines = new List<string>();
            while (lines is not [.., { } last, ""] || !last.Contains("kubectl get secret", StringComparison.Ordinal))
            {
                lines.Add(
                    await demo.StandardOutput.ReadLineAsync(TestContext.Current.CancellationToken) ?? throw new EndOfStreamException());
            }

            var commands = lines.SkipWhile(line => !line.StartsWith("Delete a namespace", StringComparison.Ordinal)).Skip(1);
            var script = string.Join('\n', commands.Prepend(lines.Single(line => line.StartsWith("  . /", StringComparison.Ordinal))));
            var output = (await DaytwoProgram.Run("bash", new Dictionary<string, string>(), null, "-e", "-c", script)).Good();

            Assert.Matches("(?s)namespace \"shop\" deleted.*secrets/db: created.*\ns3cret\n$", output);
        }
        finally
        {
            await DaytwoProgram.Run("bash", new Dictionary<string, string>(), null, "-c", $"kill {demo.Id}");
            await demo.WaitForExitAsync(CancellationToken.None);
        }
    }

    private static string Folder(string output)
    {
        var line = output.Split('\n').Single(l => l.TrimStart().StartsWith(". /", StringComparison.Ordinal));
        return Path.GetDirectoryName(line.Trim()[2..])!;
    }
}
