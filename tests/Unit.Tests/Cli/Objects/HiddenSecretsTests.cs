using System.Text.Json.Nodes;
using Daytwo.Embedded;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Manifests;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Objects;

/// <summary>What <c>backup objects</c> prints of Secrets.</summary>
public sealed class HiddenSecretsTests : IDisposable
{
    private const string Value = "aHVudGVyMg==";

    private readonly SavedFile _file = new(
        ("secrets/default/login", Saved("login", $$""", "data": {"password": "{{Value}}"}""")),
        ("secrets/default/empty", Saved("empty", "")));

    public void Dispose() => _file.Dispose();

    [Theory]
    [InlineData("-o yaml"), InlineData("-o json"), InlineData("all -o yaml"), InlineData("-l a!=b -o json --show-managed-fields")]
    public async Task Values_and_annotations_are_printed_only_when_asked_for(string words)
    {
        var (hidden, shown) = (await Run(words), await Run(words + " --show-secrets"));

        Assert.DoesNotContain(Value, hidden.Output, StringComparison.Ordinal);
        Assert.Contains("password", hidden.Output, StringComparison.Ordinal);
        Assert.Contains("--show-secrets", hidden.Error, StringComparison.Ordinal);
        Assert.Contains(Value, shown.Output, StringComparison.Ordinal);
        Assert.Equal((0, 0, ""), (hidden.Code, shown.Code, shown.Error));
    }

    [Theory]
    [InlineData("secret/login"), InlineData("secrets"), InlineData("ns,secrets")]
    public async Task Secrets_that_are_asked_for_by_name_or_type_are_whole(string words) =>
        Assert.Contains($"password: {Value}", (await Run(words + " -o yaml")).Output, StringComparison.Ordinal);

    [Theory]
    [InlineData("login"), InlineData("empty")]
    public async Task API_refuses_a_Secret_whose_values_are_hidden(string name)
    {
        using var api = new EmbeddedApi(new EmbeddedApiOptions());
        var writer = new ManifestWriter(new KubernetesClient(new EmbeddedApiTransport(api)), [Secret.Resource.Type], "t");

        await Assert.ThrowsAnyAsync<Exception>(() => Apply(""));
        await Apply(" --show-secrets");

        async Task Apply(string option)
        {
            var printed = JsonNode.Parse((await Run($"-o json{option}")).Output)!["items"]!.AsArray()
                .Single(item => (string?)item!["metadata"]!["name"] == name)!;
            printed["metadata"]!.AsObject().Remove("resourceVersion");
            await writer.Apply(printed.ToJsonString(), name, default);
        }
    }

    private static string Saved(string name, string data) => $$"""
        {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "{{name}}", "namespace": "default", "annotations": {"a": "{{Value}}"} }
        {{data}} }
        """;

    private Task<Ran> Run(string words) =>
        DaytwoProgram.Run(["backup", "objects", "--file", _file.Path, "-n", "default", .. words.Split(' ')]);
}
