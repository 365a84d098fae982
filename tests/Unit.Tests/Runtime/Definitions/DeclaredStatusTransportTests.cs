using System.Text;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Transport;
using Daytwo.Runtime.Definitions;
using Daytwo.Runtime.Events;
using Daytwo.Runtime.Rules;

namespace Daytwo.Unit.Tests.Runtime.Definitions;

public sealed class DeclaredStatusTransportTests
{
    private const string Path = "/apis/example.com/v1/things/a/status?fieldManager=test&force=true";

    private const string Thing = """
        {"apiVersion":"example.com/v1","kind":"Thing","metadata":{"name":"a","uid":"1"},"status":
        """;

    private readonly Recorder _events = new();

    [Theory]
    [InlineData(
        "failed to create typed patch object (/a; example.com/v1, Kind=Thing): .status.plan: field not declared in schema",
        """{"count":1,"plan":{"x":1}}""", """{"count":1}""")]
    [InlineData(
        "failed to create typed patch object (/a; example.com/v1, Kind=Thing): errors:\n  .status.run.step: field not declared in schema\n"
            + "  .status.plan: field not declared in schema",
        """{"plan":1,"run":{"id":"b","step":"c"}}""", """{"run":{"id":"b"}}""")]
    [InlineData(
        "failed to create typed patch object (/a; example.com/v1, Kind=Thing): "
            + ".status.conditions[type=\"Is: ready\"].new: field not declared in schema",
        """{"conditions":[{"type":"Is: ready","new":1},{"type":"B","new":2}]}""", """{"conditions":[{"type":"Is: ready"},{"type":"B"}]}""")]
    public async Task Status_goes_without_the_fields_that_the_definition_lacks(string refusal, string status, string stored)
    {
        using var log = new RecordedLog();
        var api = new CannedApi(request =>
            Encoding.UTF8.GetString(request.Body.Span) == Thing + stored + "}" ? (200, "{}") : Refusal(refusal));
        Assert.Equal((200, "{}"), await Send(new DeclaredStatusTransport(api, log, _events), Path, status));
        Assert.Equal(2, api.Requests.Count);
    }

    [Fact]
    public async Task Event_tells_each_time_and_the_log_once()
    {
        using var log = new RecordedLog();
        var api = new CannedApi(request => Encoding.UTF8.GetString(request.Body.Span).Contains("plan", StringComparison.Ordinal)
            ? Refusal("x: .status.plan: field not declared in schema")
            : (200, "{}"));
        var transport = new DeclaredStatusTransport(api, log, _events);
        await Send(transport, Path, """{"plan":1}""");
        await Send(transport, Path, """{"plan":2}""");
        const string text = "The CustomResourceDefinition of Thing is older than this binary: the status goes without .status.plan. "
            + "Apply the definitions of this version: daytwo crds | kubectl apply --server-side --force-conflicts -f -";
        Assert.Equal("Warning: " + text, Assert.Single(log.Lines));
        Assert.Equal([("a", text), ("a", text)], _events.Seen);
    }

    [Theory]
    [InlineData(Path, "etcdserver: no space")]
    [InlineData(Path, "x: .status.unsent: field not declared in schema")]
    [InlineData("/apis/example.com/v1/things/a?fieldManager=test", "x: .status.plan: field not declared in schema")]
    public async Task Other_refusals_pass_unchanged(string path, string refusal)
    {
        using var log = new RecordedLog();
        var api = new CannedApi(_ => Refusal(refusal));
        Assert.Equal(Refusal(refusal), await Send(new DeclaredStatusTransport(api, log, _events), path, """{"plan":1}"""));
        Assert.Single(api.Requests);
        Assert.Empty(log.Lines);
    }

    private static (int Status, string Json) Refusal(string message) =>
        (500, $$"""{"kind":"Status","status":"Failure","message":"{{message.Replace("\"", "\\\"").Replace("\n", "\\n")}}","code":500}""");

    private static async Task<(int Status, string Body)> Send(DeclaredStatusTransport transport, string path, string status)
    {
        var request = new ApiRequest(HttpMethod.Patch, path)
        {
            ContentType = "application/apply-patch+yaml",
            Body = Encoding.UTF8.GetBytes(Thing + status + "}"),
        };
        await using var response = await transport.Send(request, CancellationToken.None);
        using var reader = new StreamReader(response.Body);
        return (response.StatusCode, await reader.ReadToEndAsync());
    }

    private sealed class Recorder : IEventRecorder
    {
        public List<(string? Name, string Note)> Seen { get; } = [];

        public void Record(ObjectReference regarding, Notice notice) => Seen.Add((regarding.Name, notice.Note));
    }
}
