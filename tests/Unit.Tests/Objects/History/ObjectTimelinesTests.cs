using System.Globalization;
using System.Text.Json.Nodes;
using Daytwo.Objects.History;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;

namespace Daytwo.Unit.Tests.Objects.History;

/// <summary>Snapshots are parted by <c>|</c>, the oldest first. A state is <c>VALUE@REVISION</c>; its first letter is its uid.</summary>
public sealed class ObjectTimelinesTests
{
    private static readonly ObjectKey Price = new("", "configmaps", "shop", "price");

    [Theory]
    [InlineData("a1@5 a2@9 | a2@9 a3@20", "Stored a1, Changed a2, Changed a3")]
    [InlineData("a1@5 | a3@20", "Stored a1, Changed a3")]
    [InlineData("a1@5 | | b1@30", "Stored a1, Gone, Created b1")]
    [InlineData("a1@5 | b1@30", "Stored a1, Gone, Created b1")]
    [InlineData("a1@5 a2@66 | a1@5 a3@7", "Stored a1, Changed a2, Restored a1, Changed a3")]
    [InlineData("a1@5 a2@66 | a1@5", "Stored a1, Changed a2, Restored a1")]
    [InlineData("a2@66 | a3@66", "Stored a2, Restored a3")]
    public void Changes_are_in_the_order_of_snapshots_also_after_a_restore(string snapshots, string expected)
    {
        var timelines = new ObjectTimelines();
        var values = new Dictionary<long, string>();
        foreach (var snapshot in snapshots.Split('|').AsEnumerable().Reverse())
        {
            ObjectState[] states = [.. snapshot.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(State)];
            timelines.Add(first: 10, null, new() { [Price] = states }, null);
        }

        var told = timelines.Changes(withStatus: false).Select(change => $"{change.Kind} {Value(change)}".Trim());

        Assert.Equal(expected, string.Join(", ", told));

        string? Value(ObjectChange change) => change.Kind == ChangeKind.Gone
            ? null
            : (string?)change.Fields.SingleOrDefault()?.After ?? values[change.Revision];

        ObjectState State(string text)
        {
            var (value, revision) = (text.Split('@')[0], long.Parse(text.Split('@')[1], CultureInfo.InvariantCulture));
            values[revision] = value;
            var json = new JsonObject { ["metadata"] = new JsonObject { ["uid"] = value[..1] }, ["value"] = value };
            return new ObjectState(revision, new SavedObject(Price, revision, json, null) { IsNew = false }, null);
        }
    }
}
