using System.Text.Json.Nodes;
using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Stories;

namespace Daytwo.Simulation.Tests;

public sealed class GeneratorTests
{
    private static readonly Story[] Drawn = [.. Enumerable.Range(1, 1000).Select(Generator.Draw)];

    [Theory]
    [InlineData("EtcdBackup")]
    [InlineData("NodeUpgrade")]
    [InlineData("CertRotation")]
    [InlineData("Host")]
    [InlineData("NodePool")]
    public void Each_field_of_a_definition_is_edited_by_some_seed(string kind)
    {
        var edits = Drawn.SelectMany(story => story.Steps)
            .Select(step => step.Text.Split(' ', 4))
            .Where(words => words[0] == "patch" && words[1] == kind)
            .Select(words => JsonNode.Parse(words[3]))
            .ToArray();

        Assert.NotEmpty(SpecEdits.Fields(kind));
        Assert.All(SpecEdits.Fields(kind), field => Assert.Contains(edits, edit => edit.At(field.Path) is not null));
    }

    [Fact]
    public void Each_seed_has_thirty_steps_and_reads_back_from_its_text() => Assert.All(Drawn, story =>
    {
        Assert.True(story.Steps.Count >= 30);
        Assert.Equal(story.Steps, Story.Parse(story.ToString()).Steps);
        Assert.Equal(story.Shape.Machines, Story.Parse(story.ToString()).Shape.Machines);
    });

    [Theory]
    [InlineData(0, 29)]
    [InlineData(7, 8)]
    [InlineData(3, 21)]
    public async Task Story_is_cut_down_to_the_steps_that_its_finding_needs(int first, int second)
    {
        var story = Drawn[0] with { Steps = [.. Enumerable.Range(0, 30).Select(index => new Step(1, $"step-{index}"))] };
        string[] needed = [$"step-{first}", $"step-{second}"];
        var shrinker = new Shrinker(story, await Play(story), Play);

        await shrinker.Run();

        Assert.Equal(needed, shrinker.Story.Steps.Select(step => step.Text));
        Assert.Equal(second - first, shrinker.Story.Steps[1].Pause);

        Task<Outcome> Play(Story tried)
        {
            var rule = needed.All(text => tried.Steps.Any(step => step.Text == text)) ? "both" : "another";
            string[] lines = [.. tried.Steps.Select(step => $"00:00 step: {step.Text}")];
            return Task.FromResult(new Outcome(new Finding(rule, ""), TimeSpan.Zero, lines));
        }
    }
}
