using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Daytwo.Lab.Tests;

/// <summary>The simulation is worth something only while it does what real machines do.</summary>
[Trait("tier", "long")]
public sealed partial class AgreementTests(AgreementTests.OwnLab lab) : IClassFixture<AgreementTests.OwnLab>
{
    [Theory]
    [InlineData("etcd stopped", "stop c1 etcd")]
    [InlineData("containerd frozen", "freeze w1 containerd")]
    [InlineData("controller cut off from its peers", "split c0")]
    [InlineData("agent frozen", "freeze w0 daytwo-agent")]
    [InlineData("haproxy stopped", "stop lb haproxy")]
    public async Task Status_has_the_same_first_line(string name, string step)
    {
        var accident = AccidentTests.Table[name];
        var status = accident.TakesApiDown ? "daytwo status --ssh" : "daytwo status";

        var real = await new AccidentTrial(lab).Run(accident);

        var simulated = (await Simulate($"+0s {step} 120", $"+60s {status}")).First(line => line.Contains($" {status}: "))
            .Split(": ", 2)[1];
        Assert.Equal(Moment().Replace(real, "TIME"), Moment().Replace(simulated, "TIME"));
    }

    [Theory]
    [InlineData("NodeUpgrade", """{"reboot":"Always"}""", "condition=Complete")]
    [InlineData("CertRotation", """{"renewIssuedBefore":"NOW"}""", "jsonpath={.status.due}=0")]
    public async Task Machines_get_the_same_tasks_in_the_same_order(string kind, string spec, string end)
    {
        var real = await new AccidentTrial(lab).OutputOf(
            $$"""
            kubectl get hosttasks --watch-only --output-watch-events \
              -o jsonpath='{.type} {.object.metadata.name}: gets the task {.object.spec}{"\n"}' > tasks &
            trap "kill $!" EXIT
            sleep 2
            echo '{"apiVersion": "daytwo.dev/v1alpha1", "kind": "{{kind}}", "metadata": {"name": "next"}, "spec": {{spec}} }' \
              | sed "s/NOW/$(date -u +%FT%TZ)/" | kubectl create -f -
            sleep 20
            kubectl wait '--for={{end}}' --timeout=8m {{kind}}/next
            kubectl delete {{kind}}/next
            grep ^ADDED tasks
            """);

        // The restore test of the simulation's first day ends meanwhile.
        var simulated = Tasks(await Simulate($"+60s apply {kind} next {spec}"));
        Assert.NotEmpty(simulated);
        Assert.Equal(string.Join('\n', Tasks(real.Split('\n'))), string.Join('\n', simulated));
    }

    /// <returns>The lines from the first step on.</returns>
    private static async Task<string[]> Simulate(params string[] steps)
    {
        var folder = Directory.CreateTempSubdirectory();
        var story = Path.Combine(folder.FullName, "lab.story");
        await File.WriteAllLinesAsync(story, ["cluster chance=1 balancer=lb controllers=c0,c1,c2 workers=w0,w1", .. steps]);
        var program = Path.Combine(Repository.Root, "tests/Simulation/bin/Release/net11.0/Daytwo.Simulation");
        var played = await DaytwoProgram.Run(program, new Dictionary<string, string>(), null, story, "--verbose", "--no-shrink");
        folder.Delete(recursive: true);
        return [.. played.Good().Split('\n').SkipWhile(line => !line.Contains(" step: "))];
    }

    /// <summary>Each as its machine and its kind, such as "w0 system Test".</summary>
    private static string[] Tasks(IEnumerable<string> lines) =>
    [
        .. from line in lines
           let found = TaskLine().Match(line)
           where found.Success
           from order in JsonNode.Parse(found.Groups["spec"].Value)!.AsObject().OrderBy(field => field.Key, StringComparer.Ordinal)
           where order.Key is not ("restoreEpoch" or "lease" or "holder")
           select $"{found.Groups["machine"]} {order.Key} {(order.Value as JsonObject)?["step"]}",
    ];

    [GeneratedRegex(@"(?<machine>\w+): gets the task (?<spec>.*)")]
    private static partial Regex TaskLine();

    [GeneratedRegex(@"\d{4}-\d\d-\d\d \d\d:\d\d:\d\dZ")]
    private static partial Regex Moment();

    public sealed class OwnLab() : TestLab("sim");
}
