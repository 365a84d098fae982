using System.Collections.Concurrent;
using Daytwo.Simulation;
using Daytwo.Simulation.Judges;
using Daytwo.Simulation.Stories;

namespace Daytwo.Unit.Tests.Simulation;

public sealed class SweepTests
{
    private static readonly Operation Upgrade = Operation.All.Single(operation => operation.Name == "upgrade");

    /// <summary>The simulation has one thread, so each processor gets a process.</summary>
    [Fact]
    [Trait("tier", "long")]
    public Task No_accident_at_any_step_of_an_operation_breaks_a_rule()
    {
        var left = new ConcurrentQueue<Operation>(Operation.All.OrderByDescending(operation => operation.Seconds));
        return Task.WhenAll(Enumerable.Range(0, Environment.ProcessorCount).Select(async _ =>
        {
            while (left.TryDequeue(out var operation))
            {
                await Simulator.RequirePassed("--sweep", operation.Name);
            }
        }));
    }

    [Fact]
    public async Task Crash_and_power_cut_hit_each_effect_once_on_a_cluster_that_has_it()
    {
        string[] common =
        [
            "w0/daytwo-operator-1f sends POST hosttasks", "w0/daytwo-operator-1f has sent POST hosttasks",
            "c0/daytwo-agent runs systemctl restart etcd", "c1/daytwo-agent runs systemctl restart etcd",
            "c1/daytwo-agent has sent PATCH status", "c1/daytwo-agent has sent PATCH status",
        ];

        var stories = await Sweep.Of(Upgrade, story => Played(story.Shape.IsKubeadms ? [.. common, "c0/daytwo-agent waits"] : common));

        var hits = stories.Select(one => (one.Story.Shape, Words: one.Story.Steps[0].Text.Split(' '))).ToArray();
        Assert.Equal(["1", "2", "5", "6"], StepsHitBy("crash").Select(step => step == "3" ? "2" : step));
        Assert.Equal(4, StepsHitBy("power-off").Count());
        Assert.Single(hits, hit => Sweep.InTurn.Contains(hit.Words[2]));
        Assert.All(hits.Where(hit => hit.Words[1] == "6"), hit => Assert.True(hit.Shape.IsKubeadms));

        IEnumerable<string> StepsHitBy(string accident) => hits.Where(hit => hit.Words[2] == accident).Select(hit => hit.Words[1]);
    }

    [Fact]
    public async Task Request_of_a_command_gets_no_power_cut_but_its_order_to_a_machine_does()
    {
        NotedStep[] steps = [new("daytwo has sent PUT nodes", IsOnMachine: false), new("daytwo orders reboot of c0", IsOnMachine: true)];

        var stories = await Sweep.Of(Upgrade, _ => Played(steps));

        var hits = stories.Select(one => one.Story.Steps[0].Text.Split(' ')).Where(words => Sweep.Always.Contains(words[2]));
        Assert.Equal(["0 crash", "1 crash", "1 power-off"], hits.Select(words => $"{words[1]} {words[2]}"));
    }

    [Fact]
    public async Task Operation_that_fails_without_an_accident_is_played_once_more_and_so_reported()
    {
        var stories = await Sweep.Of(Upgrade, _ => Task.FromResult(new Outcome(new Finding(Rule.WorkEnds, ""), TimeSpan.Zero, [])));

        Assert.Equal($"at-step {int.MaxValue} crash", Assert.Single(stories).Story.Steps[0].Text);
    }

    [Fact]
    public void Story_of_each_operation_reads_back_from_its_text() => Assert.All(
        Operation.All.Select(operation => $"{operation.On(operation.Clusters[0], 3, "crash")}"),
        text => Assert.Equal(text, $"{Story.Parse(text)}"));

    private static Task<Outcome> Played(string[] steps) => Played([.. steps.Select(step => new NotedStep(step, IsOnMachine: true))]);

    private static Task<Outcome> Played(NotedStep[] steps) => Task.FromResult(new Outcome(null, TimeSpan.Zero, []) { Steps = steps });
}
