using Daytwo.Operator.AdmissionRules.Effects;

namespace Daytwo.Unit.Tests.Operator.AdmissionRules;

public sealed class DraftTests
{
    [Theory, InlineData(1, 2, 1), InlineData(2, 1, 1), InlineData(1, null, 1), InlineData(null, 1, 1), InlineData(null, null, null)]
    public void Earliest_time_wakes(int? first, int? second, int? wakes)
    {
        var draft = new RuleWorld().Draft();

        draft.WakeAt(draft.Wall + first * TimeSpan.FromSeconds(1));
        draft.WakeAt(draft.Wall + second * TimeSpan.FromSeconds(1));

        Assert.Equal(wakes, (draft.Finish().WakeAt - draft.Wall)?.Seconds);
    }

    [Fact]
    public void First_effect_is_the_one_that_is_done()
    {
        var draft = new RuleWorld().Draft();

        draft.Do(new Effect.ProveWebhooks());
        draft.Do(new Effect.Prove([]));

        Assert.IsType<Effect.ProveWebhooks>(draft.Finish().Effect);
    }

    [Theory, InlineData(1024, 'x'), InlineData(1025, '…')]
    public void Message_has_at_most_1024_characters(int length, char last)
    {
        var draft = new RuleWorld().Draft();

        draft.Set("Ready", false, "Long", new string('x', length));

        Assert.Equal(new string('x', 1023) + last, draft.Find("Ready")!.Message);
    }
}
