using System.Text.RegularExpressions;
using Daytwo.Cluster.Tests.Cli;

namespace Daytwo.Lab.Tests;

/// <summary>The disasters of docs/restore.md, with the commands as they stand there.</summary>
[Trait("lane", "second")]
public sealed partial class DisasterTests(RestoreLab lab) : IClassFixture<RestoreLab>
{
    private string _identity = "";

    [Fact, Trait("tier", "long")]
    public async Task Commands_on_the_page_bring_back_the_cluster_after_each_disaster()
    {
        await lab.RequireUp();
        // Only this one leads from here to the balancer. 'cluster apply' leaves it as it is, because it looks for one by the cluster's
        // name.
        File.CreateSymbolicLink(lab.File("prod.kubeconfig"), lab.File("kubeconfig"));
        File.CreateSymbolicLink(lab.File(lab.Name + ".kubeconfig"), lab.File("kubeconfig"));
        (await lab.Kubectl("create", "secret", "generic", "kept", "--from-literal=a=b")).Good();

        await lab.Lose("c1");
        await Follow("One machine is lost");
        await Works();

        await lab.Lose("c1", "c2");
        await Follow("Most control plane machines are lost, and one has its data");
        await Works();

        await lab.TakeBackup();
        await Task.WhenAll(new[] { "c0", "c1", "c2" }.Select(machine => lab.Ssh(machine, "systemctl stop etcd && rm -r /var/lib/etcd/*")));
        await Follow("All data is lost");
        await Works();

        await Follow("Store the keys outside");
        _identity = (await lab.Daytwo("cluster", "keys", "identity", "--kubeconfig", lab.File("kubeconfig"))).Good().Trim();
        await lab.Lose("lb", "c0", "c1", "c2", "w0", "w1");
        await Follow("All machines are lost");
        // New workers have no images here, so nothing more than this.
        await IsKept();
    }

    /// <summary>Runs the commands below a heading one after the other, and answers yes.</summary>
    private async Task Follow(string heading)
    {
        foreach (var command in Commands(heading))
        {
            if (command.StartsWith("daytwo cluster ", StringComparison.Ordinal))
            {
                // By now there are new machines in the place of those that were lost.
                (await lab.Lab("up", "--bare")).Good();
            }

            // Only the store is another one, and the page cannot know the keys.
            var line = command.Replace("s3://etcd-backups/prod", "file:backups", StringComparison.Ordinal).Replace("sha256:…", _identity, StringComparison.Ordinal);
            var done = await DaytwoProgram.Run(
                "sh",
                new Dictionary<string, string>(),
                "yes\n",
                "-c",
                $"daytwo() {{ {DaytwoProgram.Executable} \"$@\"; }}; cd {lab.File("")} && {line}");
            Assert.True(done.Code == 0, $"{command}\n{done.Output}{done.Error}");
        }
    }

    private static string[] Commands(string heading)
    {
        var page = File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "restore.md"));
        var section = page.Split("\n### ").Single(section => section.StartsWith(heading + "\n", StringComparison.Ordinal)).Split("\n## ")[0];
        string[] commands = [.. Command().Matches(section).Select(line => line.Value)];
        Assert.NotEmpty(commands);
        return commands;
    }

    private async Task Works()
    {
        await IsKept();
        await TestLab.Until(() => lab.Lab("verify"), _ => true, TimeSpan.FromMinutes(4));
    }

    private async Task IsKept() => Assert.Equal(
        "Yg==", await TestLab.Until(() => lab.Kubectl("get", "secret", "kept", "-o", "jsonpath={.data.a}"), _ => true, TimeSpan.FromMinutes(1)));

    [GeneratedRegex("^daytwo .*$", RegexOptions.Multiline)]
    private static partial Regex Command();
}
