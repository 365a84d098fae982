using Daytwo.Cli.Output;
using Daytwo.Cli.Status;
using Daytwo.Crds;
using Daytwo.Status;
using Daytwo.Status.Dashboard;
using Daytwo.Status.Dashboard.Redacting;

namespace Daytwo.Unit.Tests.Cli.Status;

/// <summary>
/// A file of testdata holds stories, each of a comment, the changes to a <see cref="StoryCluster"/>, and behind '|' what
/// <c>daytwo status</c> says: up to its overview, or all of it after the line 'whole'.
/// </summary>
public sealed class StatusStoryTests
{
    private static readonly StoryFiles Files = new("Cli/Status/testdata");

    private static readonly string[] Reasons = ["Stopped", "Crashing", "Frozen", "Starting", "Unhealthy"];

    public static TheoryData<string> Stories() => Files.Names();

    [Theory, MemberData(nameof(Stories))]
    public void Status_says(string name) => Files.Check(name, stories => string.Join('\n', stories.Split("\n\n").Select(Tell)));

    [Fact]
    public void Any_mix_of_accidents_names_each_once_and_no_healthy_machine_also_when_redacted()
    {
        var random = new Random(47);
        for (var round = 0; round < 2000; round++)
        {
            var accidents = Enumerable.Range(0, random.Next(1, 5)).Select(_ => Accident(random));
            string[] lines = [.. accidents.DistinctBy(line => (line[..2], line.Split(' ')[1]))];
            var silent = lines.Where(line => line.Contains(" heard ", StringComparison.Ordinal)).Select(line => line[..2]).ToArray();
            var cluster = new StoryCluster();
            Array.ForEach(lines, cluster.Apply);

            var report = StatusReport.Of(cluster.Objects, StoryCluster.Now);

            var story = string.Join("; ", lines);
            // What a machine said before it fell silent is no evidence.
            var expected = lines.Count(line => !silent.Contains(line[..2]) || line.Split(' ')[1] is "heard" or "node");
            Assert.True(!report.Good && report.Concerns.Count == expected && report.Concerns[0].Cause is null, story);
            Assert.True(report.Concerns.All(concern => lines.Any(line => line.StartsWith(concern.Name, StringComparison.Ordinal))), story);
            var redacted = Redaction.Of(new PageInput("prod", cluster.Objects, Listed<EtcdSnapshot>.Nothing, StoryCluster.Now));
            Assert.Equal(Shape(report), Shape(StatusReport.Of(redacted.Objects, StoryCluster.Now)));
        }

        static string[] Shape(StatusReport report) => [.. report.Concerns.Select(found => $"{found.Reason} {found.Part} {found.Cause is null}")];
    }

    private static string Accident(Random random)
    {
        var machine = StoryCluster.Machines[random.Next(StoryCluster.Machines.Length)];
        string[] programs = machine[0] switch
        {
            'c' => ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"],
            'w' => ["containerd", "kubelet", "kube-proxy"],
            _ => ["haproxy"],
        };
        return random.Next(8) switch
        {
            0 => $"{machine} heard 2m",
            1 => $"{machine} system DiskFull in /",
            2 when machine[0] == 'w' => $"{machine} node NotReady",
            _ => $"{machine} {programs[random.Next(programs.Length)]} {Reasons[random.Next(Reasons.Length)]}",
        };
    }

    private static string Tell(string story)
    {
        string[] given = [.. story.Split('\n', StringSplitOptions.RemoveEmptyEntries).Where(line => line[0] != '|')];
        var cluster = new StoryCluster();
        foreach (var line in given.Where(line => line[0] != '#' && line != "whole"))
        {
            cluster.Apply(line);
        }

        using var text = new StringWriter();
        new StatusText(text, new Ink(false), StatusReport.Of(cluster.Objects, StoryCluster.Now), StoryCluster.Now).Write();
        var said = text.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .TakeWhile(line => given.Contains("whole") || line.Split(' ')[0] is not ("BACKUP" or "PART"));
        return string.Concat(given.Concat(said.Select(line => "| " + line)).Select(line => line + "\n"));
    }
}
