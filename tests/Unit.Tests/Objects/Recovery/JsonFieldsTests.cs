using Daytwo.Objects.Recovery;
using static Daytwo.Unit.Tests.Objects.Recovery.Given;

namespace Daytwo.Unit.Tests.Objects.Recovery;

public sealed class JsonFieldsTests
{
    [Theory]
    [InlineData("word", "word", false, null)]
    [InlineData("'true'", "true", false, null)]
    [InlineData("'12'", "12", false, null)]
    [InlineData("true", "", true, null)]
    [InlineData("false", "", false, null)]
    [InlineData("-12", "", false, -12L)]
    [InlineData("1.5", "", false, null)]
    [InlineData("[1]", "", false, null)]
    [InlineData("null", "", false, null)]
    public void Field_of_another_type_reads_as_absent(string value, string text, bool flag, long? number)
    {
        var parent = Yaml($"{{a: {value}}}");

        Assert.Equal((text, flag, number), (parent.Text("a"), parent.Flag("a"), parent.Number("a")));
        Assert.Null(parent.Map("a"));
        Assert.Empty(parent.Items("a"));
    }

    [Fact]
    public void Texts_are_found_at_any_depth() => Assert.Equal(["p", "q", "r"], Yaml("{a: p, b: [q, 1, {c: r}], d: null}").AllTexts());

    [Theory]
    [InlineData("{}", "{m: {new: x}}")]
    [InlineData("{m: {old: x}}", "{m: {old: x, new: x}}")]
    [InlineData("{m: text}", "{m: {new: x}}")]
    public void Map_is_added_only_where_there_is_none(string before, string after)
    {
        var parent = Yaml(before)!.AsObject();

        parent.MapToFill("m")["new"] = "x";

        AssertJson(after, parent);
    }

    [Theory]
    [InlineData("[{a: 1, b: 1}, {a: 1}]", true)]
    [InlineData("[{a: 1}, {}]", true)]
    [InlineData("[{}, {b: 1}]", true)]
    [InlineData("[{}, {}]", false)]
    public void Fields_are_dropped_from_every_map(string maps, bool hadAny)
    {
        var parent = Yaml($"{{maps: {maps}}}");

        Assert.Equal(hadAny, parent.Items("maps").DropFromEach("a", "b"));
        AssertJson("{maps: [{}, {}]}", parent);
    }

    [Theory]
    [InlineData("Pod", "spec")]
    [InlineData("ReplicationController Job Deployment ReplicaSet StatefulSet DaemonSet", "spec.template.spec")]
    [InlineData("ControllerRevision", "data.spec.template.spec")]
    [InlineData("CronJob", "spec.jobTemplate.spec.template.spec")]
    [InlineData("Service example.com/v1/Pod example.com/v1/Deployment", null)]
    public void Only_kinds_of_kubernetes_have_a_known_spec_of_pods(string kinds, string? path) =>
        Assert.All(kinds.Split(' '), kind => Assert.Equal(path, Saved(kind + " a").PodSpecPath()));
}
