using System.Text.Json.Nodes;
using Daytwo.Admission.Mutating;
using static Daytwo.Unit.Tests.Admission.Mutating.InlineMutation;

namespace Daytwo.Unit.Tests.Admission.Mutating;

public sealed class JsonDifferenceTests
{
    private const int MaxPathCharacters = 1 << 20;

    [Theory]
    [InlineData("a: {b: [1, null]}", "a: {b: [1, null]}", "")]
    [InlineData("a: {b: 1, c: 1}", "a: {b: 1, c: 2}", "{op: replace, path: /a/c, value: 2}")]
    [InlineData("a: 1", "a: null", "{op: replace, path: /a, value: null}")]
    [InlineData("a: {}", "a: []", "{op: replace, path: /a, value: []}")]
    [InlineData("a: []", "a: {}", "{op: replace, path: /a, value: {}}")]
    [InlineData("a: null, b: 1", "b: 1, c: null", "{op: remove, path: /a}, {op: add, path: /c, value: null}")]
    [InlineData("", "'a/~1': 1, b: 2", "{op: add, path: /a~1~01, value: 1}, {op: add, path: /b, value: 2}")]
    [InlineData("a: [1, {b: 1}]", "a: [1, {b: 2}]", "{op: replace, path: /a/1/b, value: 2}")]
    [InlineData("a: [1, 2, 3]", "a: [1]", "{op: remove, path: /a/2}, {op: remove, path: /a/1}")]
    [InlineData("a: [1]", "a: [1, 2, 3]", "{op: add, path: /a/-, value: 2}, {op: add, path: /a/-, value: 3}")]
    public void Patch_touches_only_what_differs(string before, string after, string operations) =>
        PolicyCase.Same(Json($"patch: [{operations}]")["patch"], JsonDifference.Of(Json(before), Json(after)));

    [Theory]
    [InlineData(MaxPathCharacters, "/0")]
    [InlineData(MaxPathCharacters + 1, "")]
    public void Whole_field_is_replaced_when_the_paths_pass_their_limit(int characters, string below)
    {
        var key = new string('k', characters - "//0".Length);

        var patch = JsonDifference.Of(new JsonObject { [key] = new JsonArray(1) }, new JsonObject { [key] = new JsonArray(2) });

        Assert.Equal($"/{key}{below}", (string?)Assert.Single(patch)!["path"]);
    }

    [Fact]
    public void Patch_of_whole_fields_is_complete_however_long_their_names_are()
    {
        var (before, after) = (Json("map: {a: 1}, list: [1], same: {a: 1}"), Json("map: {a: 2}, list: [2], same: {a: 1}"));
        before.Insert(0, new string('k', MaxPathCharacters), 1);

        var patch = JsonDifference.Of(before, after);

        Assert.Equal("remove", (string?)patch[0]!["op"]);
        patch.RemoveAt(0);
        PolicyCase.Same(Json("patch: [{op: replace, path: /map, value: {a: 2}}, {op: replace, path: /list, value: [2]}]")["patch"], patch);
    }
}
