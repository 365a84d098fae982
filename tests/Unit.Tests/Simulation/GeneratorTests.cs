using System.Text.Json.Nodes;
using Daytwo.Simulation;
using Daytwo.Simulation.Judges;
using Daytwo.Simulation.Kubernetes;
using Daytwo.Simulation.Stories;

namespace Daytwo.Unit.Tests.Simulation;

public sealed class GeneratorTests
{
    private static readonly Story[] Drawn = [.. Enumerable.Range(1, 5000).Select(Generator.Draw)];

    [Theory]
    [InlineData("EtcdBackup")]
    [InlineData("NodeUpgrade")]
    [InlineData("CertRotation")]
    [InlineData("Host")]
    [InlineData("NodePool")]
    [InlineData("AdmissionRule")]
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
    public void Each_seed_has_thirty_steps_and_reads_back_from_its_text() => Assert.All(Drawn[..500], story =>
    {
        Assert.True(story.Steps.Count >= 30);
        Assert.Equal(story.ToString(), Story.Parse(story.ToString()).ToString());
    });

    [Theory]
    [InlineData("+5m power-off w0 20", "a step begins with its pause")]
    [InlineData("+0s poweroff w0 20", "'poweroff' is not one of")]
    [InlineData("+0s power-off w0", "write 'power-off MACHINE SECONDS'")]
    [InlineData("+0s crash-agent w9 3", "'w9' is not one of lb, c0, w0")]
    [InlineData("+0s stop w0 kublet 20", "'kublet' is not one of")]
    [InlineData("+0s store-loses all", "write 'store-loses newest' or")]
    [InlineData("+0s scale 2", "this step needs 'pool=yes'")]
    [InlineData("+0s kill 3 daytwo rebot w0", "daytwo does not know 'rebot'")]
    [InlineData("+0s daytwo reboot POOLED", "'POOLED' is not one of")]
    [InlineData("+0s apply NodeUpgrad next {}", "'NodeUpgrad' is not one of")]
    [InlineData("+0s apply NodeUpgrade next version: v1", "'version: v1' is no JSON object")]
    [InlineData("""+0s patch NodeUpgrade next {"drain":{"timout":"1m"}}""", "the spec of a NodeUpgrade has no field 'drain.timout'")]
    public void Mistyped_step_is_refused(string step, string reason)
    {
        var refusal = Assert.Throws<FormatException>(() => Story.Parse($"cluster chance=1 balancer=lb controllers=c0 workers=w0\n\n{step}"));

        Assert.StartsWith($"line 3: {reason}", refusal.Message, StringComparison.Ordinal);
    }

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
            var rule = needed.All(text => tried.Steps.Any(step => step.Text == text)) ? Rule.QuorumStays : Rule.BudgetHolds;
            string[] lines = [.. tried.Steps.Select(step => $"00:00 step: {step.Text}")];
            return Task.FromResult(new Outcome(new Finding(rule, ""), TimeSpan.Zero, lines));
        }
    }
}
