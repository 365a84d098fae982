using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes.Yaml;
using Daytwo.LocalCloud.Faults;

namespace Daytwo.Unit.Tests.Operator.Repairs;

/// <summary>
/// A file of testdata holds stories about a <see cref="RepairWorld"/>. Behind '|' stands what happened during a wait, and what the Hosts
/// say at its end. The pod db-0 begins on the first worker.
/// </summary>
public sealed partial class RepairStoryTests
{
    private static readonly StoryFiles Files = new("Operator/Repairs/testdata");

    public static TheoryData<string> Stories() => Files.Names();

    [Theory, MemberData(nameof(Stories))]
    public void Worker_is_treated_as_the_story_says(string name) =>
        Files.Check(name, stories => string.Join('\n', stories.Split("\n\n").Select(Tell)));

    private static string Tell(string story)
    {
        var (world, told) = (new RepairWorld(), new List<string>());
        foreach (var line in story.Split('\n', StringSplitOptions.RemoveEmptyEntries).Where(line => line[0] != '|'))
        {
            told.Add(line);
            // Nothing in the world waits for real time.
            Apply(world, line.Split(' ')).GetAwaiter().GetResult();
            told.AddRange(world.Happened.Select(happened => "| " + Incidental().Replace(happened, "")));
            world.Happened.Clear();
        }

        return string.Concat(told.Select(line => line + "\n"));
    }

    private static async Task Apply(RepairWorld world, string[] words)
    {
        switch (words)
        {
            case ["#", ..]:
                break;
            case ["workers", .. var names]:
                await world.Add(names);
                await world.Pass(TimeSpan.FromMinutes(1));
                break;
            case ["wait", var time]:
                await world.Pass(Spec([$"{{after: {time}}}"]).After!.Value);
                world.Happened.AddRange(
                    from worker in world.Workers where worker.Repair?.Message is not null select $"{worker.Name}: {worker.Repair!.Message}");
                break;
            case ["pool", "repair", .. var yaml]:
                world.Pool = world.Pool with { Spec = new() { Repair = Spec(yaml) } };
                break;
            case ["pool", "paused"]:
                world.Pool = world.Pool with { Spec = world.Pool.Spec with { Paused = true } };
                break;
            case ["pool", "has", "lost", "ten"]:
                var lost = Enumerable.Repeat(new FailedWorker { At = world.Now }, 10);
                world.Pool = world.Pool with { Status = new() { Failures = [.. lost] } };
                break;
            case ["balancer", "has", "no", "agent"]:
                world.BalancerHasAgent = false;
                break;
            case ["balancer", var state]:
                world.BalancerWorks = state == "up";
                break;
            case ["budget", var answer]:
                world.BudgetRefuses = answer == "refuses";
                break;
            case ["canary", var name]:
                var upgrade = new NodeUpgrade { Metadata = new() { Name = "next" }, Spec = new() { Canary = new() { Hosts = [name] } } };
                world.Upgrades.Add(upgrade with { Status = new() { StartedAt = world.Now } });
                break;
            case ["restored"]:
                world.IsRestored = true;
                break;
            case ["ec2", "forbids", var action]:
                world.Ec2Faults.Add(action, new Fault.Refused("UnauthorizedOperation", "no", HttpStatusCode.Forbidden));
                break;
            default:
                Change(world, world.Workers.Single(worker => worker.Name == words[0]), words[1..]);
                break;
        }
    }

    private static void Change(RepairWorld world, ModelWorker worker, string[] words)
    {
        switch (words)
        {
            case ["repair", .. var yaml]:
                worker.Spec = new() { Repair = Spec(yaml) };
                break;
            case ["paused"]:
                worker.Spec = worker.Spec with { Paused = true };
                break;
            case ["cordoned" or "uncordoned"]:
                worker.IsCordoned = words[0] == "cordoned";
                break;
            case ["fenced"]:
                (worker.IsOff, worker.IsFenced) = (true, true);
                break;
            case ["claim", "deleted"]:
                world.DeleteClaim(worker);
                break;
            case ["was", "told", "to", "reboot"]:
                worker.Task = new() { Metadata = new() { CreationTimestamp = world.Now }, Spec = new() { Reboot = new() } };
                break;
            default:
                worker.Ailment = Enum.Parse<Ailment>(words.Single());
                break;
        }
    }

    private static RepairSpec Spec(string[] yaml) =>
        YamlReader.ReadAll(string.Join(' ', yaml), "the story").Single().Deserialize(CrdsJson.Default.RepairSpec)!;

    [GeneratedRegex(@" 2027-01-0\d| i-[0-9a-f]+")]
    private static partial Regex Incidental();
}
