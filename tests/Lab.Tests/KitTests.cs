using System.Text.RegularExpressions;
using static Daytwo.Lab.Tests.HandBuiltLab;

namespace Daytwo.Lab.Tests;

/// <summary>A cluster that was built by hand loses machines, and has only its kit and its store.</summary>
[Collection(TestLab.OfTheirOwn)]
public sealed partial class KitTests
{
    private const string Setup =
        "daytwo backup setup --spec cluster.yaml --store s3://backups/prod --kit kit --s3-region lab --s3-endpoint http://10.240.0.5:7070 --s3-path-style";

    private const string Flag = "--max-requests-inflight=417";

    private static readonly string[] Controllers = ["c0", "c1", "c2"];

    private ReaderDesk _desk = null!;

    [Fact, Trait("tier", "long")]
    public async Task Runbook_replaces_one_machine_without_losing_a_write_and_then_brings_back_all()
    {
        await Build("https", Controllers);
        _desk = new ReaderDesk(Name, await Ssh("c0", "cat pki/admin.kubeconfig"));
        await Good("daytwo cluster adopt --ssh root@10.240.0.5,10.240.0.10,10.240.0.11,10.240.0.12,10.240.0.20 > cluster.yaml");
        await Good("echo 'mirror: /srv/releases' >> cluster.yaml; daytwo install --spec cluster.yaml");
        Assert.Contains("would not survive", (await _desk.Run("daytwo status")).Output, StringComparison.Ordinal);
        Assert.Contains("the restore test passed", await Good(Setup), StringComparison.Ordinal);
        Assert.Contains("the kit kit is current", await Good(Setup), StringComparison.Ordinal);
        await Until("daytwo status", status => !status.Contains("would not survive", StringComparison.Ordinal));
        var steps = Commands().Matches(await File.ReadAllTextAsync(_desk.Folder + "kit/runbook.md")).Select(step => step.Groups[1].Value).ToArray();

        await ReplaceOne(steps[0]);
        await EditFlag();
        var token = (await Good("kubectl create token default")).Trim();
        await Good("kubectl create secret generic saved --from-literal=a=b; daytwo backup now; rm cluster.yaml");
        await Wipe(Controllers);
        foreach (var step in steps[1..])
        {
            await Follow(step);
        }

        Assert.Equal("Yg==", await Good("kubectl get secret saved -o jsonpath={.data.a}"));
        var review = $$"""{"apiVersion": "authentication.k8s.io/v1", "kind": "TokenReview", "spec": {"token": "{{token}}"} }""";
        await File.WriteAllTextAsync(_desk.Folder + "review.json", review);
        Assert.Equal("true", await Good("kubectl create -f review.json -o jsonpath={.status.authenticated}"));
        Assert.Contains(Flag, await Ssh("c2", "cat /proc/$(systemctl show -P MainPID kube-apiserver)/cmdline"), StringComparison.Ordinal);
        await Until("daytwo status", status => !status.Contains("would not survive", StringComparison.Ordinal));
        await Good("kubectl wait --for=condition=Ready node/w0");
        await TestLab.Down(Name);
    }

    private static async Task Wipe(params string[] machines)
    {
        foreach (var machine in machines)
        {
            (await DaytwoProgram.Run("lab", "cut-power", "--name", Name, machine)).Good();
            var disk = $"{Folder}machines/{machine}";
            (await DaytwoProgram.Run("sh", new Dictionary<string, string>(), null, "-ec", $"! mountpoint -q {disk}/root || umount {disk}/root")).Good();
            Directory.Delete(disk, recursive: true);
        }

        (await DaytwoProgram.Run("lab", "up", "--name", Name, "--bare")).Good();
    }

    private async Task ReplaceOne(string step)
    {
        var refused = await _desk.Run($"cd kit; {step} --yes");
        Assert.Contains("only an empty machine is rebuilt", refused.Output, StringComparison.Ordinal);

        await using var writes = new NumberedWrites(Folder + "kubeconfig");
        await Wipe("c1");
        await Follow(step);
        await writes.AssertAllAreThere();
        await Good("daytwo cluster check restore --spec cluster.yaml");
    }

    /// <summary>Returns when the store has a copy with which the changed service has run.</summary>
    private async Task EditFlag()
    {
        const string Copy = "kubectl get host c2 -o 'jsonpath={.status.sealedFiles.hasRun} {.status.sealedFiles.sealedAt}'";
        var before = await Good(Copy);
        await Ssh(
            "c2",
            $"sed -i -E '/^ExecStart=/s#kube-apiserver#& {Flag}#' $(systemctl show -P FragmentPath kube-apiserver) "
            + "&& systemctl daemon-reload && systemctl restart kube-apiserver");
        var after = await Until(Copy, copy => copy != before && copy.StartsWith("true", StringComparison.Ordinal));
        var name = "machine-files/c2/" + string.Concat(after[5..].ToLowerInvariant().Where(char.IsLetterOrDigit));
        await Until("kubectl get etcdbackup prod -o jsonpath={.status.machines.files}", files => files.Contains(name, StringComparison.Ordinal));
    }

    /// <summary>A reader answers the questions with yes.</summary>
    private Task<string> Follow(string step) => Good($"cd kit; {step}{(step.StartsWith("daytwo", StringComparison.Ordinal) ? " --yes" : "")}");

    private async Task<string> Good(string commands) => (await _desk.Run(commands)).Good();

    private Task<string> Until(string commands, Func<string, bool> isDone) =>
        TestLab.Until(() => _desk.Run(commands), isDone, TimeSpan.FromMinutes(4));

    [GeneratedRegex(@"```sh\n +(.*)\n")]
    private static partial Regex Commands();
}
