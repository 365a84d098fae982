using System.Globalization;
using System.Text.Json.Nodes;
using Daytwo.Objects.History;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;

namespace Daytwo.Unit.Tests.Objects.History;

public sealed class ObjectChangesTests
{
    private static readonly ObjectKey Web = new("apps", "deployments", "shop", "web");

    [Fact]
    public void Life_is_told_from_all_snapshots_once()
    {
        var (created, scaled, asked, deleted) = (
            State(3, 1, isNew: true), State(5, 2), State(8, 2, terminating: true), new ObjectState(9, null, null));
        Assert.Equal(
            "3 Created, 5 Changed spec.replicas, 8 Terminating metadata.deletionTimestamp, 9 Deleted",
            Told([created, scaled, asked, scaled, asked, deleted]));
    }

    [Fact]
    public void What_compaction_has_taken_is_not_made_up() =>
        Assert.Equal("5 Stored, 20 Gone", Told([State(5, 2), new ObjectState(20, null, null) { IsLatest = true }]));

    [Fact]
    public void Object_made_again_under_its_name_has_two_lives() =>
        Assert.Equal("3 Created, 4 Deleted, 7 Created", Told([State(3, 1, isNew: true), new ObjectState(4, null, null), State(7, 1, isNew: true)]));

    [Theory]
    [InlineData("10:00:07", "10:00:07")]
    [InlineData("09:00:00", "10:00:05")]
    public void Time_is_that_of_the_object_unless_the_leases_contradict_it(string own, string expected)
    {
        var json = new JsonObject
        {
            ["metadata"] = new JsonObject { ["managedFields"] = new JsonArray(new JsonObject { ["time"] = $"2026-01-02T{own}Z" }) },
        };
        var state = new ObjectState(4, new SavedObject(Web, 4, json, null) { IsNew = false }, Time("10:00:05"));
        Assert.Equal(Time(expected), ObjectChanges.Of(Web, [state]).Single().At);
    }

    [Fact]
    public void Clock_shows_the_last_renewal_up_to_a_revision()
    {
        var clock = new RevisionClock([new(10, () => "2026-01-02T10:00:00Z"), new(20, () => null), new(30, () => "2026-01-02T10:00:20Z")]);
        Assert.Null(clock.At(9));
        Assert.Equal(Time("10:00:00"), clock.At(25));
        Assert.Equal(Time("10:00:20"), clock.At(30));
    }

    private static DateTimeOffset Time(string time) => DateTimeOffset.Parse($"2026-01-02T{time}Z", CultureInfo.InvariantCulture);

    private static ObjectState State(long revision, int replicas, bool isNew = false, bool terminating = false)
    {
        var json = new JsonObject { ["metadata"] = new JsonObject(), ["spec"] = new JsonObject { ["replicas"] = replicas } };
        if (terminating)
        {
            json["metadata"]!["deletionTimestamp"] = "2026-01-02T03:04:05Z";
        }

        return new ObjectState(revision, new SavedObject(Web, revision, json, null) { IsNew = isNew }, null);
    }

    private static string Told(ObjectState[] states) => string.Join(
        ", ",
        ObjectChanges.Of(Web, states).Select(change =>
            $"{change.Revision} {change.Kind} {string.Join(' ', change.Fields.Select(field => field.Path))}".Trim()));
}
