using System.Text.Json.Nodes;
using Daytwo.Objects.History;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Recovery;

namespace Daytwo.Objects.Tests.Recovery;

public sealed class RecoveryMomentTests
{
    private static readonly ObjectKey Shop = new("", "namespaces", null, "shop");

    [Theory]
    [InlineData("alive at 5", 20)]
    [InlineData("alive at 5, terminating at 15, gone at 18", 14)]
    [InlineData("alive at 5, terminating at 15, terminating at 16", 14)]
    [InlineData("alive at 5, gone at 18", 17)]
    [InlineData("alive at 5, gone at 11", 10)]
    [InlineData("alive at 5, gone at 10", null)]
    [InlineData("alive at 5, terminating at 9", null)]
    [InlineData("terminating at 9, gone at 12", null)]
    [InlineData("alive at 5, gone at 12, alive at 16", 20)]
    [InlineData("", null)]
    public void Moment_is_just_before_the_deletion_was_asked_for_while_everything_is_readable(string life, int? expected) =>
        Assert.Equal(expected, RecoveryMoment.Of([.. life.Split(", ", StringSplitOptions.RemoveEmptyEntries).Select(State)], first: 10, last: 20));

    private static ObjectState State(string text)
    {
        var words = text.Split(' ');
        var metadata = words[0] == "terminating" ? new JsonObject { ["deletionTimestamp"] = "2026-01-02T03:04:05Z" } : [];
        var revision = long.Parse(words[^1], null);
        return new ObjectState(
            revision,
            words[0] == "gone" ? null : new SavedObject(Shop, revision, new JsonObject { ["metadata"] = metadata }, null) { IsNew = false },
            null);
    }
}
