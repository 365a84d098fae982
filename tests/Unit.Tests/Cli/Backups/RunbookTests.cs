using Daytwo.AgentApi.Joining;
using Daytwo.AgentApi.Keys;
using Daytwo.Cli.Backups;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Tests.Support.Sweeping;
using Daytwo.Unit.Tests.Cli.Clusters.StandIns;

namespace Daytwo.Unit.Tests.Cli.Backups;

/// <summary>The runbook's commands for keys and machines. Those that need a real etcd are run by Cluster.Tests.</summary>
[Collection(RefusalSweep.Alone)]
public sealed class RunbookTests
{
    private const string Identity = "daytwo cluster keys identity";

    [Theory]
    [InlineData("controller", "--name controller --initial-advertise-peer-urls http://127.0.0.1:2380")]
    [InlineData("x\n```\nreboot", "--name server --initial-advertise-peer-urls http://127.0.0.1:2380")]
    public void Member_has_the_name_and_address_of_its_flags_if_those_are_plain(string name, string expected)
    {
        var flags = new Dictionary<string, string> { ["name"] = name, ["initial-advertise-peer-urls"] = "http://127.0.0.1:2380" };
        var host = new Host { Status = new() { Programs = [new HostProgram { Name = "etcd", Flags = flags }] } };
        var backup = new EtcdBackup { Spec = new() { Store = new() { Filesystem = new() { Directory = "/backups" } } } };
        var member = RunbookMember.Of(new RecordedMachine("server", "10.240.0.10"), host);
        using var page = new StringWriter();

        new Runbook(backup, "cluster.yaml", Scene.Start) { Members = [member] }.WriteByHand(page);

        Assert.Contains(expected, page.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public Task Commands_give_new_machines_the_keys_of_the_lost_ones() => Scene.Play(async cluster =>
    {
        var store = Directory.CreateDirectory(cluster.PathOf("store")).FullName;
        var backup = new EtcdBackup { Spec = new() { Store = new() { Filesystem = new() { Directory = store } } } };
        using var page = new StringWriter();
        new Runbook(backup, cluster.SpecFile, Scene.Start).Write(page);
        var lines = page.ToString().Replace(" recovery.p", " " + cluster.PathOf("recovery.p"), StringComparison.Ordinal).Split('\n');
        var before = Keys("c0");
        await Run(Line("keys new-recovery-key"));
        await Run(Line("keys backup"));
        foreach (var machine in StandInCluster.Spec.Machines)
        {
            cluster.Lose(machine.Name);
        }

        var identity = await Run($"{Identity} LOGIN");
        await Run(Line("--keys").Replace($"\"$({Identity})\"", identity, StringComparison.Ordinal) + " LOGIN");

        Assert.All(before, Assert.NotEmpty);
        Assert.All(StandInCluster.Spec.Controllers, controller => Assert.Equal(before, Keys(controller.Name)));

        string[] Keys(string machine) =>
            [cluster[machine].Files.Read(KeyPaths.ClusterAuthority)!, cluster[machine].Files.Read(KeyPaths.EncryptionConfiguration)!];

        string Line(string part) => Assert.Single(lines, line => line.Contains(part, StringComparison.Ordinal));

        async Task<string> Run(string line)
        {
            var ran = await cluster.Run(line["daytwo ".Length..]);
            Assert.True(ran.Code == 0, $"{line}\n{ran.Error}");
            return ran.Output.Trim();
        }
    });
}
