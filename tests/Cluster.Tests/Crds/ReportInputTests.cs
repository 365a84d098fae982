using System.Text.Json.Nodes;

namespace Daytwo.Cluster.Tests.Crds;

/// <summary>The apiserver itself limits what agents report: the operator and every viewer hold all of it in memory.</summary>
public sealed class ReportInputTests(InstalledKinds kinds)
{
    private const string Own = "/apis/daytwo.dev/v1alpha1/";

    [Theory]
    [InlineData("Host", """{"restoreEpoch": 253402300800}""", "status.restoreEpoch")]
    [InlineData("Host", """{"restoreEpoch": -1}""", "status.restoreEpoch")]
    [InlineData("Host", """{"operatingSystem": "LONG"}""", "status.operatingSystem")]
    [InlineData("Host", """{"programs": [{"name": "kubelet", "fixed": "LONG"}]}""", "status.programs[0].fixed")]
    [InlineData("HostTask", """{"message": "LONG"}""", "status.message")]
    public async Task Report_beyond_a_limit_is_refused_by_the_name_of_its_field(string kind, string status, string field)
    {
        var api = await kinds.Get();
        var (name, path) = ($"report-{Guid.NewGuid():n}", $"{Own}{kind.ToLowerInvariant()}s/");
        var spec = kind == "Host" ? "{}" : """{"restart": {"unit": "kubelet.service"}}""";
        var json = $$"""{"apiVersion": "daytwo.dev/v1alpha1", "kind": "{{kind}}", "metadata": {"name": "{{name}}"}, "spec": {{spec}} }""";
        Assert.True((await api.Create(JsonNode.Parse(json)!, dryRun: false)).Accepted);
        var reported = status.Replace("LONG", new string('x', 40_000), StringComparison.Ordinal);
        var patch = new JsonObject { ["status"] = JsonNode.Parse(reported) };

        var answer = await api.Send(HttpMethod.Patch, $"{path}{name}/status", patch, "application/merge-patch+json");

        await api.Send(HttpMethod.Delete, path + name, null, "application/json");
        Assert.Equal(422, answer.Code);
        Assert.Contains(field, answer.Fields);
    }

    /// <summary>A new field then needs a limit, too.</summary>
    [Theory]
    [InlineData("hosts")]
    [InlineData("hosttasks")]
    public async Task Every_text_list_and_map_of_a_status_has_a_limit(string plural)
    {
        var path = $"/apis/apiextensions.k8s.io/v1/customresourcedefinitions/{plural}.daytwo.dev";
        var definition = (await (await kinds.Get()).Send(HttpMethod.Get, path, null, "application/json")).Body;

        Assert.Empty(Unlimited("status", definition["spec"]!["versions"]![0]!["schema"]!["openAPIV3Schema"]!["properties"]!["status"]!));
    }

    private static IEnumerable<string> Unlimited(string path, JsonNode schema)
    {
        var limit = (string?)schema["type"] switch
        {
            "string" when schema["enum"] is null => "maxLength",
            "array" => "maxItems",
            "object" when schema["properties"] is null => "maxProperties",
            _ => null,
        };
        IEnumerable<string> found = limit is not null && schema[limit] is null ? [path] : [];
        if ((schema["items"] ?? schema["additionalProperties"]) is { } item)
        {
            found = found.Concat(Unlimited(path + "[]", item));
        }

        // Dates are read into a number, however long they are.
        return found.Concat((schema["properties"]?.AsObject() ?? [])
            .Where(field => (string?)field.Value!["format"] != "date-time")
            .SelectMany(field => Unlimited($"{path}.{field.Key}", field.Value!)));
    }
}
