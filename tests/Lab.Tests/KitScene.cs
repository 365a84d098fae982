using System.Text.RegularExpressions;

namespace Daytwo.Lab.Tests;

/// <summary>The owner of an adopted cluster makes a kit, loses machines, and follows the runbook word by word.</summary>
internal sealed partial class KitScene(string lab, ReaderDesk desk)
{
    public const string Setup =
        "daytwo backup setup --spec cluster.yaml --store s3://backups/prod --kit kit --s3-region lab --s3-endpoint http://10.240.0.5:7070 --s3-path-style";

    public const string Flag = "--max-requests-inflight=417";

    private const string Notice = "would not survive";

    private string _token = "";

    /// <summary>The commands of the runbook.</summary>
    public string[] Steps => [.. Commands().Matches(File.ReadAllText(desk.Folder + "kit/runbook.md")).Select(step => step.Groups[1].Value)];

    public async Task MakeKit()
    {
        Assert.Contains("the restore test passed", await Good(Setup), StringComparison.Ordinal);
        await AwaitSurvival();
    }

    public Task AwaitSurvival() => Until("daytwo status", status => !status.Contains(Notice, StringComparison.Ordinal));

    /// <summary>Returns when the store has a copy with which the changed service has run.</summary>
    public async Task Edit(string machine, Func<Task> change)
    {
        var report = $"kubectl get host {machine} -o 'jsonpath={{.status.sealedFiles.hasRun}} {{.status.sealedFiles.sealedAt}}'";
        var before = await Good(report);
        await change();
        await Until(report, copy => copy != before && copy.StartsWith("true", StringComparison.Ordinal));
        await AwaitSurvival();
    }

    /// <summary>Leaves a Secret and a token in the last snapshot. Only the kit and the store remain.</summary>
    public async Task BackUp()
    {
        _token = (await Good("kubectl create token default")).Trim();
        await Good("kubectl create secret generic saved --from-literal=a=b; daytwo backup now; rm cluster.yaml");
    }

    /// <param name="machines">By the lab's names.</param>
    public async Task Wipe(params string[] machines)
    {
        foreach (var machine in machines)
        {
            (await DaytwoProgram.Run("lab", "cut-power", "--name", lab, machine)).Good();
            var disk = $"/var/lib/daytwo-lab/{lab}/machines/{machine}";
            (await DaytwoProgram.Run("sh", new Dictionary<string, string>(), null, "-ec", $"! mountpoint -q {disk}/root || umount {disk}/root")).Good();
            Directory.Delete(disk, recursive: true);
        }

        (await DaytwoProgram.Run("lab", "up", "--name", lab, "--bare")).Good();
    }

    /// <summary>A reader answers the questions with yes.</summary>
    public Task<string> Follow(string step) => Good($"cd kit; {step}{(step.StartsWith("daytwo", StringComparison.Ordinal) ? " --yes" : "")}");

    /// <summary>Follows the steps for the loss of all machines, and checks the cluster with the old kubeconfig.</summary>
    public async Task BringBack()
    {
        foreach (var step in Steps[^3..])
        {
            await Follow(step);
        }

        Assert.Equal("Yg==", await Good("kubectl get secret saved -o jsonpath={.data.a}"));
        var review = $$"""{"apiVersion": "authentication.k8s.io/v1", "kind": "TokenReview", "spec": {"token": "{{_token}}"} }""";
        await File.WriteAllTextAsync(desk.Folder + "review.json", review);
        Assert.Equal("true", await Good("kubectl create -f review.json -o jsonpath={.status.authenticated}"));
        await AwaitSurvival();
        await Good("kubectl wait --for=condition=Ready node --all --timeout=2m");
    }

    public async Task<string> Good(string commands) => (await desk.Run(commands)).Good();

    private Task<string> Until(string commands, Func<string, bool> isDone) =>
        TestLab.Until(() => desk.Run(commands), isDone, TimeSpan.FromMinutes(4));

    [GeneratedRegex(@"```sh\n +(.*)\n")]
    private static partial Regex Commands();
}
