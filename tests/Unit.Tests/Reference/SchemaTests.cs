using System.Text.Json.Nodes;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Proof;
using Daytwo.Cli.Proof.Files;
using Daytwo.Cli.Proof.Suites;
using Daytwo.Kubernetes.Yaml;
using NJsonSchema;

namespace Daytwo.Unit.Tests.Reference;

/// <summary>An independent validator with our schemas marks what Daytwo and the API refuse, and nothing that they accept.</summary>
public sealed class SchemaTests
{
    [Fact]
    public void Every_field_has_a_description() => Assert.Empty(
        from file in Directory.GetFiles(Repository.Path("schemas"))
        from schema in Maps(JsonNode.Parse(File.ReadAllText(file)))
        from field in schema["properties"] as JsonObject ?? []
        where string.IsNullOrEmpty((string?)field.Value!["description"])
        select $"{Path.GetFileName(file)}: {field.Value!.GetPath()}");

    [Fact]
    public async Task Samples_are_valid_and_a_misspelt_field_is_marked_where_the_API_does_not_know_it()
    {
        var samples = Documents("config/samples").Concat(Documents("config/rules"))
            .Where(sample => (string?)sample["apiVersion"] == "daytwo.dev/v1alpha1").ToLookup(sample => (string)sample["kind"]!);
        Assert.True(samples.Count >= 6);
        foreach (var kind in samples)
        {
            var schema = await Schema(kind.Key.ToLowerInvariant());
            Assert.All(kind, sample => Assert.Empty(schema.Validate(sample.ToJsonString())));
            Assert.All(kind.SelectMany(sample => Misspelt(sample["spec"]!)), text =>
            {
                var isUnknown = KnownKinds.Api.Read(JsonNode.Parse(text)!.AsObject()).Unknown.Count > 0;
                Assert.Equal(isUnknown, schema.Validate(text).Count > 0);
            });
        }
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("versions:\nimages: {pause: }\nadopted:", true)]
    [InlineData("flags: {kube-apiserver: {v: 2, profiling: false, event-ttl: 2h}, etcd: }", true)]
    [InlineData("flags: {etcd: [a]}", false)]
    [InlineData("flags: {etcd: {a: 1.10}}", false)]
    [InlineData("adopted: maybe", false)]
    [InlineData("etcd: [{name: e0}]", false)]
    public async Task Schema_and_reader_agree_on_values_in_a_spec(string lines, bool isValid)
    {
        var text = YamlReader.ReadAll(SpecSample.Ec2Text + lines, "spec")[0].ToJsonString();

        Assert.Equal((isValid, isValid), (IsSpec(text), (await Schema("cluster")).Validate(text).Count == 0));
    }

    [Fact]
    public async Task Schema_and_reader_agree_on_misspelt_fields_in_a_spec()
    {
        var schema = await Schema("cluster");
        string[] specs = [.. Misspelt(YamlReader.ReadAll(SpecSample.Ec2Text, "spec")[0])];

        Assert.True(specs.Length > 30);
        Assert.All(specs, text => Assert.Equal(IsSpec(text), schema.Validate(text).Count == 0));
    }

    [Fact]
    public async Task Suites_of_the_rule_library_are_valid()
    {
        var schema = await Schema("rule-suite");
        JsonNode[] suites = [.. Documents("config/rules/tests")];

        Assert.NotEmpty(suites);
        Assert.All(suites, suite => Assert.Empty(schema.Validate(suite.ToJsonString())));
    }

    [Theory]
    [InlineData("{object: {apiVersion: v1, kind: Pod}}")]
    [InlineData("{object: {apiVersion: v1, kind: Pod}, expect: refuse}")]
    [InlineData("{object: {apiVersion: v1, kind: Pod}, expect: deny, mesage: a}")]
    [InlineData("{object: {apiVersion: v1, kind: Pod}, expect: deny, operation: PATCH}")]
    [InlineData("{object: {apiVersion: v1}, expect: deny}")]
    [InlineData("{expect: deny}")]
    public async Task Case_that_cannot_be_run_is_marked(string item)
    {
        Assert.NotEmpty(Refusal(Suite(item)));
        Assert.NotEmpty((await Schema("rule-suite")).Validate(Suite(item)));
    }

    [Fact]
    public async Task Schema_of_suites_has_the_fields_that_a_case_may_have()
    {
        var fields = (await Schema("rule-suite")).Properties["cases"].Item!.Properties.Keys;

        Assert.EndsWith("a case has " + string.Join(", ", fields), Refusal(Suite("{zzzzzzzz: 1}")), StringComparison.Ordinal);
    }

    private static string Suite(string item) =>
        YamlReader.ReadAll($"rules: ['{Repository.Path("config/rules/no_latest_tag.yaml")}']\ncases: [{item}]", "suite")[0].ToJsonString();

    private static string Refusal(string suite)
    {
        using var input = new MemoryStream(System.Text.Encoding.UTF8.GetBytes(suite));
        return Assert.Throws<ProofException>(() => SuiteRunner.RunAll(["-"], input, DateTimeOffset.UnixEpoch)).Message;
    }

    private static bool IsSpec(string text)
    {
        try
        {
            SpecReader.Read(text, "spec");
            return true;
        }
        catch (BootstrapException)
        {
            return false;
        }
    }

    private static Task<JsonSchema> Schema(string name) =>
        JsonSchema.FromFileAsync(Repository.Path("schemas", name + ".schema.json"), TestContext.Current.CancellationToken);

    private static IEnumerable<JsonNode> Documents(string folder) =>
        Directory.GetFiles(Repository.Path(folder), "*.yaml").SelectMany(file => YamlReader.ReadAll(File.ReadAllText(file), file));

    /// <summary>The whole document, once for each field in the given part, with the last letter of that field doubled.</summary>
    private static IEnumerable<string> Misspelt(JsonNode part)
    {
        foreach (var map in Maps(part).ToArray())
        {
            foreach (var (name, value) in map.ToArray())
            {
                var wrong = name + name[^1];
                map.Remove(name);
                map[wrong] = value;
                yield return part.Root.ToJsonString();
                map.Remove(wrong);
                map[name] = value;
            }
        }
    }

    private static IEnumerable<JsonObject> Maps(JsonNode? node) => node switch
    {
        JsonObject map => map.SelectMany(field => Maps(field.Value)).Prepend(map),
        JsonArray list => list.SelectMany(Maps),
        _ => [],
    };
}
